import type { Position, ProxiedPool } from "@leaderlab/check-model";
import { formatSeconds } from "@leaderlab/clock";
import { type SerialChecks, takenOutMs } from "@leaderlab/lnd-timing";

/** How a proxy repeats its health checks. */
export interface CheckSchedule extends SerialChecks {
  /** Whether the next check starts even if the last one has not ended. */
  readonly overlaps?: boolean;
  /** Where the schedule is configured. Undefined if the proxy's defaults apply. */
  readonly position?: Position | undefined;
}

/** Calculates how long an unresponsive server can keep getting traffic, and the formula to show. */
export function computeDetection(
  schedule: CheckSchedule,
): Pick<ProxiedPool, "detectMs" | "detectFormula" | "detectPosition"> {
  const { intervalMs, timeoutMs, failures, overlaps = false, position } = schedule;
  const interval = `interval ${formatSeconds(intervalMs)}`;
  const timeout = `timeout ${formatSeconds(timeoutMs)}`;
  return {
    detectMs: overlaps ? intervalMs * failures + timeoutMs : takenOutMs(schedule),
    detectFormula: overlaps
      ? `${failures} × ${interval} + ${timeout}`
      : `${failures} × (${interval} + ${timeout})`,
    ...(position !== undefined && { detectPosition: position }),
  };
}
