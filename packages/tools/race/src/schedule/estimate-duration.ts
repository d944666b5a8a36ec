import type { PlannedFault } from "../model/race-fault.ts";
import { getSettleMs } from "./fault-context.ts";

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

/** Estimates the time from a fault until the wait for the next one starts. */
function estimateFault({ kind, lastsMs }: PlannedFault, ttlMs: number): number {
  switch (kind) {
    case "kill":
    case "killOthers":
      return ttlMs;
    case "slow":
    case "killStandby":
      return 0;
    case "memberAway":
    case "etcdAway":
    case "reset":
      return ttlMs / 2 + 1500;
    case "terminate":
    case "revoke":
    case "deleteKey":
      return ttlMs / 2 + 1000;
    default:
      return lastsMs + getSettleMs(kind, ttlMs) / 2;
  }
}
