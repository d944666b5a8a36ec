import {
  describeListener,
  explainUnreachable,
  findListener,
  isWrongPort,
  type ListeningPorts,
  type PortMismatch,
} from "@leaderlab/check-model";
import { lndPorts } from "@leaderlab/check-shell";
import { pickCommand } from "../advice.ts";
import type { CheckRule } from "../rule.ts";
import { shouldPass } from "./wrong-states.ts";

/** Explains a connection to the wrong port, and suggests the one that was probably intended. */
function explainMissedPort(
  { port, listener }: PortMismatch,
  ports: ListeningPorts,
  lncliCheck: string | undefined,
) {
  const intended =
    listener ?? (port === lndPorts.rest ? "REST" : port === lndPorts.peers ? "peers" : "gRPC");
  const [correctPort] = ports[intended] ?? [];
  const portAdvice =
    lncliCheck !== undefined && listener === "gRPC"
      ? `Pass --rpcserver=localhost:${correctPort} to lncli: ${lncliCheck}.`
      : `Use port ${correctPort}.`;
  return {
    message: `it connects to port ${port}, but ${describeListener(intended, ports[intended] ?? [])}: it always fails`,
    advice: correctPort === undefined ? `Let lnd listen on port ${port}.` : portAdvice,
  };
}

const listenOptions = { gRPC: "rpclisten", REST: "restlisten", peers: "listen" } as const;

/** Explains a connection to the right port on localhost, which lnd has bound to another address. */
function explainMissedAddress({ port }: PortMismatch, ports: ListeningPorts) {
  const option = listenOptions[findListener(ports, port) ?? "gRPC"];
  return {
    message: `it connects to localhost:${port}, but ${option} binds that port to another address only: it always fails`,
    // Dialling the other address would also need a certificate that is valid for it.
    advice: `Add ${option}=localhost:${port} next to the existing ${option}.`,
  };
}

/** PROBE018: a probe connects to a port or an interface on which lnd does not listen. */
export const unreachableAddress: CheckRule = {
  id: "PROBE018",
  family: "probe",
  impact: { consequence: "no-recovery" },
  title: "a probe of an address on which lnd does not listen",
  reason:
    "httpGet, tcpSocket and grpc probes come from the kubelet, which connects to the pod's IP address. lnd listens on localhost by default, for gRPC and for REST, so such a probe always fails. So does any probe of a port other than those in rpclisten, restlisten and listen, such as lncli without --rpcserver after the gRPC port has moved, and a command that asks localhost while lnd listens only on the pod's address.",
  advice: (probe) => `Use an exec probe, which runs inside the container: ${pickCommand(probe)}.`,
  example: {
    wrong: "args: [--rpclisten=localhost:10009]; readinessProbe: {tcpSocket: {port: 10009}}",
    right:
      'readinessProbe: {exec: {command: [sh, -c, "timeout 4 lncli state | grep -q SERVER_ACTIVE"]}, timeoutSeconds: 5}',
  },
  explainsState: shouldPass,
  check: {
    *probe(input) {
      const { probe } = input;
      const { action } = probe.parsed.probe;
      const cause = explainUnreachable(probe.parsed);
      if (cause === "machine") {
        const message =
          "it connects to 127.0.0.1, which is the host and not the pod: it always fails";
        yield { message, position: probe.position };
        return;
      }
      const { missedPort, parsed, commands } = probe;
      if (missedPort && parsed.listening && probe.verdict("SERVER_ACTIVE") === "no") {
        const lncliCheck = commands.some(({ name }) => name === "lncli")
          ? pickCommand(input)
          : undefined;
        const explanation = isWrongPort(parsed.listening, missedPort)
          ? explainMissedPort(missedPort, parsed.listening, lncliCheck)
          : explainMissedAddress(missedPort, parsed.listening);
        yield { ...explanation, position: probe.position };
        return;
      }
      if (cause === undefined || action.kind === "exec") return;
      yield {
        message: `it connects to port ${action.port} of the pod's address, but lnd listens on localhost there: it always fails`,
        position: probe.position,
      };
    },
  },
};
