import type { TimelineEvent } from "../timeline-event.ts";
import { type ClusterState, initialState, nextState } from "./cluster-state.ts";
import { countFirst } from "./count-first.ts";

/** The interval between stored states. States in between are computed on demand. */
const eventsPerCheckpoint = 200;

/**
 * Gives random access to a cluster's state along its timeline. A lookup replays at most
 * `eventsPerCheckpoint` events, however long the timeline is.
 */
export class StateHistory {
  readonly #events: TimelineEvent[] = [];
  readonly #checkpoints: ClusterState[];
  #last: ClusterState;

  /**
   * `start` is the state before the first event. Pass node names instead to begin with those nodes
   * stopped.
   */
  constructor(
    events: Iterable<TimelineEvent> = [],
    start: ClusterState | readonly string[] = initialState(),
  ) {
    this.#last = "nodes" in start ? start : initialState(start);
    this.#checkpoints = [this.#last];
    for (const event of events) this.add(event);
  }

  get events(): readonly TimelineEvent[] {
    return this.#events;
  }

  /** The state after all events. */
  get last(): ClusterState {
    return this.#last;
  }

  /** Adds the next event. */
  add(event: TimelineEvent): void {
    this.#events.push(event);
    this.#last = nextState(this.#last, event);
    if (this.#events.length % eventsPerCheckpoint === 0) this.#checkpoints.push(this.#last);
  }

  /** Returns the number of events at or before `atMs`. */
  countUntil(atMs: number): number {
    return countFirst(this.#events, (event) => event.atMs <= atMs);
  }

  /** Returns the state after the first `count` events. */
  after(count: number): ClusterState {
    if (count >= this.#events.length) return this.#last;
    const index = Math.floor(count / eventsPerCheckpoint);
    const rest = this.#events.slice(index * eventsPerCheckpoint, count);
    return rest.reduce(nextState, this.#checkpoints[index] as ClusterState);
  }

  /** Returns the state at `atMs`. */
  at(atMs: number): ClusterState {
    return this.after(this.countUntil(atMs));
  }
}
