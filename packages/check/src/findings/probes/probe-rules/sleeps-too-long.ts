import { formatSeconds } from "@leaderlab/clock";
import { parseDurationMs } from "../../../harness/scripts/programs/parse-flags.ts";
import type { ProbeRule } from "./probe-rule.ts";

/**
 * PROBE009, static part: a probe that sleeps for longer than its timeout. `timeoutFinding` covers
 * measured durations.
 */
export const sleepsTooLong: ProbeRule<"PROBE009"> = {
  id: "PROBE009",
  family: "probe",
  severity: "warning",
  title: "a timeout that is shorter than the probe takes",
  reason:
    "A probe that does not finish within timeoutSeconds (1 by default; 30 in compose) has failed. One that only just finishes in time on a quiet machine fails on a busy one, and the node alternates between ready and not ready.",
  advice:
    "Set timeoutSeconds well above the 99th percentile of the probe's duration, and do not sleep in the probe.",
  example: {
    wrong: "sleep 2; lncli state | grep -q SERVER_ACTIVE   # timeoutSeconds: 1",
    right: "lncli state | grep -q SERVER_ACTIVE   # timeoutSeconds: 5",
  },
  *check(probe) {
    if (probe.limitMs === undefined || probe.block === undefined) return;
    const { limitMs } = probe;
    for (const command of probe.commands) {
      const sleepMs = command.name === "sleep" ? parseDurationMs(command.args[0]) : undefined;
      if (sleepMs === undefined || sleepMs < limitMs) continue;
      yield {
        message: `it sleeps for ${formatSeconds(sleepMs)}, but times out after ${formatSeconds(limitMs)}`,
        position: probe.positionOf(command),
      };
      return;
    }
  },
};
