import { LinkedAbortController } from "@leaderlab/clock";
import { untilAborted } from "@leaderlab/rpc";

/**
 * Like `untilAborted`, but all waits on a signal share one listener. Node warns of a leak when a
 * signal has more than ten.
 */
export function waitForAbort(signal: AbortSignal): Promise<void> {
  return untilAborted(new LinkedAbortController(signal).signal);
}
