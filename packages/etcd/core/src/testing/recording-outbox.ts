import type { WatchEvent, WatchResponse } from "../common/responses.ts";
import type { Outbox } from "../watch/watch-stream.ts";

/** A consumer that stores every message and accepts a limited number before it must be emptied. */
export class RecordingOutbox implements Outbox {
  readonly responses: WatchResponse[] = [];
  /** How many messages it accepts before it must be emptied. */
  capacity: number;
  #taken = 0;

  constructor(capacity = Infinity) {
    this.capacity = capacity;
  }

  push(response: WatchResponse): boolean {
    this.responses.push(response);
    this.#taken += 1;
    return this.#taken < this.capacity;
  }

  /** Makes room again; the caller then calls `WatchStream.resume`. */
  empty(): void {
    this.#taken = 0;
  }

  /** The messages since the last call. */
  take(): WatchResponse[] {
    this.empty();
    return this.responses.splice(0);
  }

  /** The messages of a watcher that contain events. */
  eventResponses(watchId: bigint): WatchResponse[] {
    const own = this.responses.filter((response) => response.watchId === watchId);
    return own.filter((response) => response.events.length > 0);
  }

  /** The events of a watcher, in the order in which they arrived. */
  events(watchId: bigint): WatchEvent[] {
    return this.eventResponses(watchId).flatMap((response) => response.events);
  }
}
