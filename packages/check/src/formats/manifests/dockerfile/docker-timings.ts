import type { ProbeTimings } from "../../../model/deployment/probe.ts";

/** Docker's own timings of a healthcheck. */
export const dockerTimings: ProbeTimings = {
  initialDelayMs: 0,
  periodMs: 30_000,
  timeoutMs: 30_000,
  successThreshold: 1,
  failureThreshold: 3,
};

/** The start period, if there is one: failures in it do not count. */
export function graceOf(ms: number): Pick<ProbeTimings, "graceMs"> {
  return ms === 0 ? {} : { graceMs: ms };
}
