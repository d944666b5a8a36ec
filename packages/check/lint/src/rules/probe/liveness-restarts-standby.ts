import type { CheckRule } from "../rule.ts";
import { failsBeforeServing } from "./wrong-states.ts";

/** PROBE006: a standby is healthy for as long as it waits. */
export const livenessRestartsStandby: CheckRule = {
  id: "PROBE006",
  family: "probe",
  impact: { consequence: "no-recovery" },
  title: "a liveness probe that restarts a standby",
  reason:
    "A standby waits in WAITING_TO_START for as long as the leader runs, and is healthy. A liveness probe that fails there puts it in a restart loop. Each restart sends it to the back of the election queue, and its old key blocks the nodes behind it until the lease expires.",
  advice: ({ commands }) =>
    `Let the liveness probe check only whether lnd responds: ${commands.responds}.`,
  example: {
    wrong: "livenessProbe: lncli state | grep -q SERVER_ACTIVE",
    right: "livenessProbe: timeout 4 lncli state >/dev/null",
  },
  explainsState: failsBeforeServing,
  check: {
    *probe({ probe, standbys, startup }) {
      if (standbys === "none") return;
      // Kubernetes runs it only after the startup probe has passed.
      if (startup?.verdict("WAITING_TO_START") === "no") return;
      if (probe.role !== "liveness" || probe.verdict("WAITING_TO_START") !== "no") return;
      // A probe that fails in every state is reported by PROBE020 instead.
      if (probe.parsed.probe.action.kind !== "exec" && probe.verdict("SERVER_ACTIVE") === "no")
        return;
      const { failureThreshold, periodMs, initialDelayMs } = probe.parsed.probe.timings;
      const seconds = Math.round((initialDelayMs + failureThreshold * periodMs) / 1000);
      yield {
        message: `it fails while a node waits for its election: every standby is restarted in a loop, about ${seconds} s after each start`,
        position: probe.locate(
          probe.commands.find(({ name }) => /grep$|^lncli$|^curl$/.test(name)),
        ),
      };
    },
  },
};
