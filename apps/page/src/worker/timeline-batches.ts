import { parseTimeline, type TimelineEvent } from "@leaderlab/cluster-core/state";
import { type ComparisonReport, isReport, parseReport } from "@leaderlab/experiments/comparison";
import { type RaceReport, readRaceReport } from "../scene/race-report.ts";
import { getSafeguards, type Safeguards } from "../view/safeguards.ts";

/** A summary of a parsed timeline file. */
export interface TimelineSummary {
  readonly count: number;
  /** The time of its last event. */
  readonly endMs: number;
  /** The lease TTL, if the file records it. */
  readonly ttlMs: number | undefined;
  /** Set if the file records them. */
  readonly safeguards?: Safeguards;
  /** Set if the file is the recording of a race. */
  readonly race?: RaceReport;
  /** Set if the file is the report of `scenario run --compare`, which holds its own events. */
  readonly comparison?: ComparisonReport;
}

/** The page can process this many events at once without a visible pause. */
const batchSize = 1000;

/** Holds a parsed timeline file and hands out its events in batches. */
export class TimelineBatches {
  #events: readonly TimelineEvent[] = [];

  /** Parses a file and keeps its events for `batchFrom`. Throws TimelineFileError. */
  read(text: string, name: string): TimelineSummary {
    if (isReport(text, name))
      return { count: 0, endMs: 0, ttlMs: undefined, comparison: parseReport(text, name) };
    const { events, header } = parseTimeline(text, name);
    this.#events = events;
    const { sessionTtlSeconds, ttlSeconds, fence, watchdog, handover } = header.options ?? {};
    const race = readRaceReport(header.race, events);
    const ttl = sessionTtlSeconds ?? ttlSeconds;
    return {
      count: events.length,
      endMs: events.at(-1)?.atMs ?? 0,
      ttlMs: typeof ttl === "number" ? ttl * 1000 : undefined,
      ...(typeof fence === "boolean" && {
        safeguards: getSafeguards({
          fence,
          watchdog: watchdog === true,
          handover: handover === true,
        }),
      }),
      ...(race && { race }),
    };
  }

  /** Returns the next batch of events from the last file read. */
  batchFrom(from: number): readonly TimelineEvent[] {
    return this.#events.slice(from, from + batchSize);
  }
}
