import { isLndQuery, type ProbeResults } from "@leaderlab/check-facts";
import { internalPrograms } from "@leaderlab/check-shell";
import { adviseCheck } from "../advice.ts";
import type { CheckRule } from "../rule.ts";
import { blameIgnoredStatus } from "./ignored-status.ts";
import { passesInAllStates } from "./status-only.ts";
import { passesOnOpenPort } from "./wrong-states.ts";

const portCheckPrograms = new RegExp(`^(nc|ncat|netcat|telnet|${internalPrograms.connect})$`);
const processCheckPrograms = /^(pidof|pgrep|ps|systemctl|service)$/;

/** PROBE013: lnd's process runs and its ports are open long before it becomes the leader. */
export const passesWhileWaiting: CheckRule = {
  id: "PROBE013",
  family: "probe",
  impact: { consequence: "standby-traffic" },
  title: "an open port is treated as a leader",
  reason:
    "lnd opens its gRPC and REST ports within milliseconds of its start, and then waits for the election. A check of the port, of the process, or for WAITING_TO_START itself passes on every standby.",
  advice: adviseCheck,
  example: {
    wrong: "until nc -z localhost 10009; do sleep 1; done",
    right: "until lncli state | grep -q SERVER_ACTIVE; do sleep 1; done",
  },
  explainsState: passesOnOpenPort,
  check: {
    *probe(input) {
      const { probe, standbys } = input;
      if (standbys !== "waiting") return;
      if (!probe.gatesOnLeader || probe.verdict("WAITING_TO_START") !== "yes") return;
      // PROBE022 warns about a wait for files, which the script may only need to read.
      if (probe.wait?.waitsForFiles) return;
      // A loop that keeps trying to unlock the wallet is harmless on a standby.
      if (probe.unlocksWallet && probe.script?.isDaemon === true) return;
      const stateQuery = probe.commands.find((command) => isLndQuery(command, "state"));
      const { action } = probe.parsed.probe;
      if (probe.continuesAfterRetries) {
        const message = "it gives up after a few attempts, and then continues without a leader";
        const query = stateQuery ?? probe.commands.find((command) => isLndQuery(command, "info"));
        yield blameIgnoredStatus(input, {
          message,
          position: probe.locate(query, query?.pipeline),
        });
        return;
      }
      const isStatusOnly =
        stateQuery !== undefined || (action.kind === "http" && action.path.startsWith("/v1/state"));
      // PROBE002 reports a state query whose output is ignored.
      if (isStatusOnly && passesInAllStates(probe)) return;
      const command =
        stateQuery ??
        probe.commands.find(
          ({ name }) => portCheckPrograms.test(name) || processCheckPrograms.test(name),
        );
      yield blameIgnoredStatus(input, {
        message: `${describeCondition(probe)} while lnd waits for its election: this passes on every standby`,
        position:
          action.kind === "tcp"
            ? (probe.parsed.fields.get("tcpSocket.port") ?? probe.position)
            : probe.locate(command, command?.pipeline),
      });
    },
  },
};

function describeCondition({ parsed, commands }: ProbeResults): string {
  const { action } = parsed.probe;
  if (action.kind === "tcp" || commands.some(({ name }) => portCheckPrograms.test(name))) {
    return "the port is open";
  }
  return commands.some(({ name }) => processCheckPrograms.test(name))
    ? "the process is running"
    : "it succeeds";
}
