import type { Clock } from "@leaderlab/clock";
import { type ClusterState, initialState, nextState } from "./state/cluster-state.ts";
import { Causes } from "./timeline-causes.ts";
import type { EventBody, EventPlace, TimelineEvent } from "./timeline-event.ts";

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/** Everything that happened, in one order. What shows or checks the cluster reads only this. */
export interface Timeline {
  readonly events: readonly TimelineEvent[];
  /** The cluster before the oldest event that is still there. */
  readonly before: ClusterState;
  append(happening: EventBody): TimelineEvent;
  /** Calls back for each later event; the returned function ends that. */
  onEvent(listener: (event: TimelineEvent) => void): () => void;
}

/** The oldest events are dropped beyond this many. */
const maxEvents = 10_000;
/** How many are dropped at once, while nobody looks: each time, all others move. */
const droppedAtOnce = 1000;

/** An empty timeline that begins now. */
export function createTimeline(clock: Clock): Timeline {
  const startMs = clock.now();
  const events: TimelineEvent[] = [];
  const listeners = new Set<(event: TimelineEvent) => void>();
  const undelivered: TimelineEvent[] = [];
  const causes = new Causes();
  let seq = 0;
  let before = initialState();
  /** One at a time: every listener gets an event that another listener appends after the one that caused it. */
  const deliver = (event: TimelineEvent) => {
    if (undelivered.push(event) > 1) return;
    for (let next = undelivered[0]; next !== undefined; next = undelivered[0]) {
      for (const listener of listeners) listener(next);
      undelivered.shift();
    }
  };
  const drop = () => {
    const excess = events.length - maxEvents;
    if (excess > 0) before = events.splice(0, excess).reduce(nextState, before);
  };
  return {
    get events() {
      drop();
      return events;
    },
    get before() {
      drop();
      return before;
    },
    append(happening) {
      seq += 1;
      const event: EventBody & Mutable<EventPlace> = {
        ...happening,
        seq,
        atMs: clock.now() - startMs,
        unixMs: clock.unixNow(),
      };
      const cause = causes.next(event);
      if (cause !== undefined) event.cause = cause;
      events.push(event);
      if (events.length >= maxEvents + droppedAtOnce) drop();
      deliver(event);
      return event;
    },
    onEvent(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}
