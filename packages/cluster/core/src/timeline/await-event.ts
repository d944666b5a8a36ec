import { checkOptions, is, type OptionTable } from "@leaderlab/options";
import type { Timeline } from "./timeline.ts";
import type { TimelineEvent } from "./timeline-event.ts";

/** Options for `awaitEvent`. */
export interface AwaitEventOptions {
  /** Only events after this sequence number match. Default: 0, which includes all past events. */
  readonly afterSeq?: number;
  /** Cancels the wait. The promise then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

const timelineRule = is.objectWith("a timeline, such as cluster.timeline", "onEvent");
const optionTable: OptionTable<AwaitEventOptions> = { afterSeq: is.number, signal: is.signal };

/**
 * Resolves with the first matching event, past or future. Without a signal, it waits indefinitely.
 */
export function awaitEvent(
  timeline: Timeline,
  predicate: (event: TimelineEvent) => boolean,
  options: AwaitEventOptions = {},
): Promise<TimelineEvent> {
  timelineRule(timeline, "awaitEvent: the first argument");
  is.callback(predicate, "awaitEvent: the predicate");
  const { afterSeq = 0, signal } = checkOptions("awaitEvent", options, optionTable);
  // Sequence numbers have no gaps, so the index of the first event to check can be computed.
  const firstSeq = timeline.events[0]?.seq ?? 0;
  const pastEvent = timeline.events.slice(Math.max(0, afterSeq + 1 - firstSeq)).find(predicate);
  if (pastEvent !== undefined) return Promise.resolve(pastEvent);
  return new Promise((resolve, reject) => {
    if (signal?.aborted) return reject(signal.reason as Error);
    const cleanUp = () => {
      unsubscribe();
      signal?.removeEventListener("abort", abort);
    };
    const abort = () => {
      cleanUp();
      reject(signal?.reason as Error);
    };
    const unsubscribe = timeline.onEvent((event) => {
      if (!predicate(event)) return;
      cleanUp();
      resolve(event);
    });
    signal?.addEventListener("abort", abort, { once: true });
  });
}
