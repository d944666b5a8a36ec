import type { Clock } from "@leaderlab/clock";
import { type ClusterState, initialState, nextState } from "./state/cluster-state.ts";
import { CauseTracker } from "./timeline-causes.ts";
import type { EventBody, EventPosition, TimelineEvent } from "./timeline-event.ts";

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/**
 * The ordered log of everything that happened in a cluster. The page, the CLI and the checks all
 * read from it.
 */
export interface Timeline {
  readonly events: readonly TimelineEvent[];
  /** The cluster's state before the oldest retained event. */
  readonly before: ClusterState;
  append(body: EventBody): TimelineEvent;
  /** Calls `listener` for each future event. Returns a function that unsubscribes. */
  onEvent(listener: (event: TimelineEvent) => void): () => void;
}

/** The number of events to retain. Older ones are dropped. */
const maxEvents = 10_000;
/** Old events are dropped in batches of this size, because each removal shifts the whole array. */
const dropBatchSize = 1000;

/** Creates an empty timeline that starts at `startMs` on the clock. */
export function createTimeline(clock: Clock, startMs = clock.now()): Timeline {
  const events: TimelineEvent[] = [];
  const listeners = new Set<(event: TimelineEvent) => void>();
  const pendingEvents: TimelineEvent[] = [];
  const causes = new CauseTracker();
  let seq = 0;
  let before = initialState();
  /**
   * Delivers events in order. An event appended by a listener is queued until all listeners have
   * seen the current one.
   */
  const deliver = (event: TimelineEvent) => {
    if (pendingEvents.push(event) > 1) return;
    const errors: unknown[] = [];
    for (let next = pendingEvents[0]; next !== undefined; next = pendingEvents[0]) {
      for (const listener of listeners) {
        // Catch listener errors, so that the other listeners still receive every event.
        try {
          listener(next);
        } catch (error) {
          errors.push(error);
        }
      }
      pendingEvents.shift();
    }
    if (errors.length > 0) throw errors[0];
  };
  const dropOldEvents = () => {
    const excess = events.length - maxEvents;
    if (excess > 0) before = events.splice(0, excess).reduce(nextState, before);
  };
  return {
    get events() {
      dropOldEvents();
      return events;
    },
    get before() {
      dropOldEvents();
      return before;
    },
    append(body) {
      seq += 1;
      const event: EventBody & Mutable<EventPosition> = {
        ...body,
        seq,
        atMs: clock.now() - startMs,
        unixMs: clock.unixNow(),
      };
      const cause = causes.next(event);
      if (cause !== undefined) event.cause = cause;
      events.push(event);
      if (events.length >= maxEvents + dropBatchSize) dropOldEvents();
      deliver(event);
      return event;
    },
    onEvent(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}
