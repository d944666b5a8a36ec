import { parseGrep } from "../../harness/scripts/programs/grep.ts";
import type { CheckRule } from "../rule.ts";

/** PROBE005: a pattern for LOCKED that also matches UNLOCKED, although the author did not write UNLOCKED. */
export const unanchoredLocked: CheckRule = {
  id: "PROBE005",
  family: "probe",
  severity: "error",
  title: "an unanchored LOCKED also matches UNLOCKED",
  reason:
    "UNLOCKED ends with LOCKED, so a search for LOCKED finds both. A script that unlocks the wallet when it sees LOCKED then also tries to unlock an open one.",
  advice: "Search for the whole word: grep -w LOCKED, or anchor the pattern.",
  example: {
    wrong:
      "until lncli state | grep -q LOCKED; do sleep 1; done; lncli unlock --stdin </run/secrets/wallet",
    right:
      "until lncli state | grep -qw LOCKED; do sleep 1; done; lncli unlock --stdin </run/secrets/wallet",
  },
  explainsState: ({ state }) => state === "UNLOCKED",
  check: {
    *probe({ probe, standbys }) {
      if (standbys === "ready") return;
      // These probes may pass in every state of a leader, so matching UNLOCKED is no mistake.
      const mayPassUnlocked =
        probe.settings.contract === "leader" ||
        probe.role === "liveness" ||
        probe.role === "startup";
      const passesWhenOpen =
        probe.verdict("UNLOCKED") === "yes" && probe.verdict("SERVER_ACTIVE") === "yes";
      if (mayPassUnlocked && passesWhenOpen && !probe.unlocksWallet) return;
      const matchingGrepRuns = (probe.script?.getRun("UNLOCKED")?.programs ?? []).filter(
        ({ name, exitCode }) => /grep$/.test(name) && exitCode === 0,
      );
      for (const command of probe.commands) {
        const call = /grep$/.test(command.name) ? parseGrep(command.name, command.args) : undefined;
        if (call === undefined || !/(?<!UN)LOCKED/.test(call.pattern)) continue;
        if (/UNLOCKED/.test(call.pattern)) continue;
        if (!matchingGrepRuns.some((run) => run.args.some((arg) => arg.endsWith(call.pattern))))
          continue;
        yield {
          message: `the pattern ${JSON.stringify(call.pattern)} also matches UNLOCKED, in which the wallet is open already`,
          // Unlocking a wallet that is already unlocked fails harmlessly.
          ...(probe.unlocksWallet && { severity: "warning" as const }),
          position: probe.positionOf(command),
        };
      }
    },
  },
};
