import { formatDuration } from "@leaderlab/check-model";
import { lndClients } from "@leaderlab/check-shell";
import { adviseResponds } from "../advice.ts";
import type { CheckRule } from "../rule.ts";
import { failsBeforeServing } from "./wrong-states.ts";

/** PROBE023: a restart neither unlocks a wallet nor finishes a migration. */
export const restartsLockedNode: CheckRule = {
  id: "PROBE023",
  family: "probe",
  impact: {
    consequence: "no-recovery",
    uncertainty: { condition: "unlocking or migrating takes longer than that" },
  },
  title: "a liveness probe that restarts a single node before it serves",
  reason:
    "A node does not serve while it migrates its database or waits for its wallet password. A liveness probe that fails then restarts it, and the node begins again, locked.",
  advice: adviseResponds,
  example: {
    wrong: "livenessProbe: lncli getinfo",
    right: "livenessProbe: timeout 4 lncli state >/dev/null",
  },
  explainsState: failsBeforeServing,
  check: {
    *probe({ probe, startup }) {
      // Kubernetes runs it only after the startup probe has passed.
      if (startup?.verdict("WAITING_TO_START") === "no") return;
      if (!probe.isSingleNode || probe.role !== "liveness") return;
      if (probe.verdict("SERVER_ACTIVE") !== "yes") return;
      if (probe.verdict("LOCKED") !== "no" && probe.verdict("migrating") !== "no") return;
      const { failureThreshold, periodMs, initialDelayMs } = probe.parsed.probe.timings;
      const activity =
        probe.verdict("LOCKED") === "no"
          ? "waits for its wallet password"
          : "migrates its database";
      yield {
        message: `it restarts a node that ${activity} for more than ${formatDuration(initialDelayMs + failureThreshold * periodMs)}`,
        position: probe.locate(probe.commands.find(({ name }) => lndClients.has(name))),
      };
    },
  },
};
