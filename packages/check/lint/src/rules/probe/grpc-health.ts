import { routingRequirementIds } from "@leaderlab/check-model";
import { adviseResponds } from "../advice.ts";
import type { CheckRule } from "../rule.ts";
import { shouldPass } from "./wrong-states.ts";

const unimplementedExitCodes: ReadonlyMap<string, number> = new Map([
  ["grpc_health_probe", 3],
  ["grpcurl", 76],
]);

/** PROBE011: lnd does not serve grpc.health.v1. */
export const grpcHealth: CheckRule = {
  id: "PROBE011",
  family: "probe",
  impact: { consequence: "no-recovery" },
  title: "lnd has no grpc.health.v1",
  reason:
    "Kubernetes' grpc probes, grpc_health_probe and the gRPC checks of proxies all call grpc.health.v1.Health/Check. lnd does not serve it and returns UNIMPLEMENTED in every state.",
  advice: (probe) =>
    probe.picksLeader
      ? `Use an exec probe: ${probe.commands.ready}. Or run \`leaderlab proxy\` next to lnd, which serves it.`
      : adviseResponds(probe),
  example: {
    wrong: "grpc: {port: 10009}",
    right: 'exec: {command: ["/bin/sh", "-c", "timeout 4 lncli state | grep -q SERVER_ACTIVE"]}',
  },
  explainsState: shouldPass,
  // Every server is down, so any requirement can fail.
  explainsRequirements: routingRequirementIds,
  check: {
    *probe({ probe }) {
      if (probe.parsed.probe.action.kind === "grpc") {
        yield {
          message:
            "a grpc probe calls grpc.health.v1.Health, which lnd does not serve: it fails in every state",
          position: probe.parsed.fields.get("grpc.port") ?? probe.position,
        };
        return;
      }
      // The call may go to another server, such as `leaderlab proxy`, which does have the service.
      const unimplementedCall = probe.script
        ?.getRun("SERVER_ACTIVE")
        ?.programs.find(({ name, exitCode }) => unimplementedExitCodes.get(name) === exitCode);
      const command = probe.commands.find(({ name }) => name === unimplementedCall?.name);
      if (command === undefined) return;
      yield {
        message: `${command.name} calls grpc.health.v1.Health, which lnd does not serve: it fails in every state`,
        position: probe.locate(command),
      };
    },
    *pool({ pool: { check }, isLoadBalanced }) {
      if (!isLoadBalanced || check.kind !== "grpc") return;
      yield {
        message: "the check calls grpc.health.v1, which lnd does not have: every server is down",
        position: check.position,
      };
    },
  },
};
