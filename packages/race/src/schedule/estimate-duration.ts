import type { PlannedFault } from "../model/race-fault.ts";

/** Estimates how long these faults take from the first one's wait to the end of the race, if the program is correct. */
export function estimateDuration(
  faults: readonly PlannedFault[],
  { ttlMs, takeoverMs }: { readonly ttlMs: number; readonly takeoverMs: number },
): number {
  return faults.reduce(
    (sum, fault) => sum + fault.afterMs + estimateFault(fault, ttlMs),
    takeoverMs,
  );
}

/** Estimates the time from a fault until the next one can start. Some faults last longer, but overlap the next one. */
function estimateFault({ kind, lastsMs }: PlannedFault, ttlMs: number): number {
  switch (kind) {
    case "cut":
    case "kill":
      return ttlMs;
    case "slow":
    case "memberAway":
    case "terminate":
    case "etcdAway":
      return 0;
    case "reset":
    case "revoke":
    case "deleteKey":
      return ttlMs / 2 + 1000;
    case "outage":
    case "errors":
      return lastsMs + ttlMs / 3;
    default:
      return lastsMs + 1000;
  }
}
