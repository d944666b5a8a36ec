import type { Probe } from "@leaderlab/check-model";
import { parseDurationMs } from "@leaderlab/check-shell";
import { formatSeconds } from "@leaderlab/clock";
import type { CheckRule, RuleMatch } from "../rule.ts";
import { shouldPass } from "./wrong-states.ts";

/** PROBE009: a probe sleeps, or was measured to run, for longer than its timeout. */
export const sleepsTooLong: CheckRule = {
  id: "PROBE009",
  family: "probe",
  impact: {
    consequence: "no-recovery",
    uncertainty: { condition: "the probe takes that long on a healthy node in production" },
  },
  title: "a timeout that is shorter than the probe takes",
  reason:
    "A probe that does not finish within timeoutSeconds (1 by default; 30 in compose) has failed. One that only just finishes in time on a quiet machine fails on a busy one, and the node alternates between ready and not ready.",
  advice:
    "Set timeoutSeconds well above the 99th percentile of the probe's duration, and do not sleep in the probe.",
  example: {
    wrong: "sleep 2; lncli state | grep -q SERVER_ACTIVE   # timeoutSeconds: 1",
    right: "timeout 4 lncli state | grep -q SERVER_ACTIVE   # timeoutSeconds: 5",
  },
  explainsTiming: true,
  explainsState: (row) => shouldPass(row) && row.runs.some(({ outcome }) => outcome === "timeout"),
  check: {
    *probe({ probe }) {
      if (probe.limitMs === undefined || probe.block === undefined) return;
      const { limitMs } = probe;
      for (const command of probe.commands) {
        const sleepMs = command.name === "sleep" ? parseDurationMs(command.args[0]) : undefined;
        if (sleepMs === undefined || sleepMs < limitMs) continue;
        yield {
          message: `it sleeps for ${formatSeconds(sleepMs)}, but times out after ${formatSeconds(limitMs)}`,
          impact:
            probe.verdict("SERVER_ACTIVE") === "no" ? { consequence: "no-recovery" } : undefined,
          position: probe.locate(command),
        };
        return;
      }
    },
    timing: ({ timed, durationsMs }) => checkDurations(timed, durationsMs),
  },
};

/** Fewer runs than this say too little about the 99th percentile. */
const minRuns = 5;

/** Compares the 99th percentile of a probe's durations with its timeout. */
export function* checkDurations(
  { role, timings, position }: Probe,
  durationsMs: readonly number[],
): Iterable<RuleMatch> {
  if (role === "waiter" || durationsMs.length < minRuns) return;
  const sorted = durationsMs.toSorted((a, b) => a - b);
  const p99 = sorted[Math.ceil(sorted.length * 0.99) - 1] ?? 0;
  if (p99 <= timings.timeoutMs) return;
  yield {
    message: `the slowest of ${sorted.length} runs took ${Math.round(p99)} ms, but the timeout is ${timings.timeoutMs} ms`,
    position,
  };
}
