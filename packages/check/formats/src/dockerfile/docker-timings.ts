import type { ProbeTimings } from "@leaderlab/check-model";

export const dockerTimings: ProbeTimings = {
  initialDelayMs: 0,
  periodMs: 30_000,
  timeoutMs: 30_000,
  successThreshold: 1,
  failureThreshold: 3,
};

/** Converts Docker's start period, during which failures do not count, to a timings field. */
export function toStartPeriod(ms: number): Pick<ProbeTimings, "graceMs"> {
  return ms === 0 ? {} : { graceMs: ms };
}
