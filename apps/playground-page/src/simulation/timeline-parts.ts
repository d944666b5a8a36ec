import { parseTimeline, type TimelineEvent } from "@leaderlab/cluster/state";

/** A timeline's file that was read, without its events. */
export interface ReadTimeline {
  readonly count: number;
  /** The time of its last event. */
  readonly endMs: number;
  /** How long its leases last, if the file says so. */
  readonly ttlMs: number | undefined;
}

/** A page takes this many events at once without a pause that anybody sees. */
const eventsPerPart = 1000;

/** A timeline's file that is handed over part by part. */
export class TimelineParts {
  #events: readonly TimelineEvent[] = [];

  /** Reads a file, and keeps its events for `partFrom`. Throws a TimelineFileError that says what is wrong. */
  read(text: string, name: string): ReadTimeline {
    const { events, header } = parseTimeline(text, name);
    this.#events = events;
    const { sessionTtlSeconds, ttlSeconds } = header.options ?? {};
    const ttl = sessionTtlSeconds ?? ttlSeconds;
    return {
      count: events.length,
      endMs: events.at(-1)?.atMs ?? 0,
      ttlMs: typeof ttl === "number" ? ttl * 1000 : undefined,
    };
  }

  /** The next events of the file that was read last. */
  partFrom(from: number): readonly TimelineEvent[] {
    return this.#events.slice(from, from + eventsPerPart);
  }
}
