import type { Timeline } from "./timeline.ts";
import type { TimelineEvent } from "./timeline-event.ts";

/** Where to look for an event, and how long to wait for it. */
export interface AwaitEventOptions {
  /** Only considers events after this one; default 0: includes all past ones. */
  readonly afterSeq?: number;
  /** Ends the wait: the promise rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

/** The first matching event, past or future. Waits forever without a signal. */
export function awaitEvent(
  timeline: Timeline,
  isIt: (event: TimelineEvent) => boolean,
  { afterSeq = 0, signal }: AwaitEventOptions = {},
): Promise<TimelineEvent> {
  // Sequence numbers have no gaps, so the index of the first event to check can be computed.
  const firstSeq = timeline.events[0]?.seq ?? 0;
  const past = timeline.events.slice(Math.max(0, afterSeq + 1 - firstSeq)).find(isIt);
  if (past !== undefined) return Promise.resolve(past);
  return new Promise((resolve, reject) => {
    if (signal?.aborted) return reject(signal.reason as Error);
    const end = () => {
      stop();
      signal?.removeEventListener("abort", abort);
    };
    const abort = () => {
      end();
      reject(signal?.reason as Error);
    };
    const stop = timeline.onEvent((event) => {
      if (!isIt(event)) return;
      end();
      resolve(event);
    });
    signal?.addEventListener("abort", abort, { once: true });
  });
}
