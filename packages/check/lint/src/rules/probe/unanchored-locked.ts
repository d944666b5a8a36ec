import { parseGrep } from "@leaderlab/check-shell";
import type { CheckRule } from "../rule.ts";

/** PROBE005: a pattern for LOCKED that also matches UNLOCKED, although the author did not write UNLOCKED. */
export const unanchoredLocked: CheckRule = {
  id: "PROBE005",
  family: "probe",
  impact: { consequence: "delay" },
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
  isFixedAsNote: true,
  check: {
    *probe({ probe, standbys }) {
      if (standbys === "ready") return;
      // A probe that accepts every state of a leader loses nothing by matching UNLOCKED.
      const passesWhenOpen =
        probe.verdict("UNLOCKED") === "yes" && probe.verdict("SERVER_ACTIVE") === "yes";
      if (passesWhenOpen && !probe.unlocksWallet) return;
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
          states: ["UNLOCKED"],
          position: probe.locate(command),
        };
      }
    },
  },
};
