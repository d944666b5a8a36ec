import {
  listOmissions,
  parseTimeline,
  type TimelineEvent,
  type TimelineHeader,
} from "@leaderlab/cluster-core/state";
import { type ComparisonReport, isReport, parseReport } from "@leaderlab/experiments/comparison";
import { type RaceReport, readRaceReport } from "../scene/race-report.ts";
import type { Run, RunPosition } from "../view/run.ts";
import { getSafeguards } from "../view/safeguards.ts";

/** A summary of a parsed timeline file. */
export interface TimelineSummary extends Omit<Run, "events">, RunPosition {
  readonly count: number;
  /** What the file lacks. */
  readonly omitted: readonly string[];
  /** Set if the file is the recording of a race. */
  readonly race?: RaceReport;
  /** Set if the file is the report of `scenario run --compare`, which holds its own events. */
  readonly comparison?: ComparisonReport;
}

/** The page can process this many events at once without a visible pause. */
const batchSize = 1000;

/** The TTL that is assumed if a file does not record one. */
export const defaultTtlMs = 60_000;

/** Holds a parsed timeline file and hands out its events in batches. */
export class TimelineBatches {
  #events: readonly TimelineEvent[] = [];

  /** Parses a file and keeps its events for `batchFrom`. Throws TimelineFileError. */
  read(text: string, name: string): TimelineSummary {
    if (isReport(text, name)) return { ...summarize({}, []), comparison: parseReport(text, name) };
    const { events, header } = parseTimeline(text, name);
    this.#events = events;
    return summarize(header, events);
  }

  /** Returns the next batch of events from the last file read. */
  batchFrom(from: number): readonly TimelineEvent[] {
    return this.#events.slice(from, from + batchSize);
  }
}

function summarize(
  header: Partial<TimelineHeader>,
  events: readonly TimelineEvent[],
): TimelineSummary {
  const { sessionTtlSeconds, ttlSeconds, fence, watchdog, handover } = header.options ?? {};
  const race = readRaceReport(header.race, events);
  const ttl = sessionTtlSeconds ?? ttlSeconds;
  const lastMs = events.at(-1)?.atMs ?? 0;
  const readTime = (ms: unknown) => (Number.isFinite(ms) ? Number(ms) : undefined);
  const savedMs = readTime(header.position?.presentMs);
  // A lab's shutdown is no outage, so playback ends before it.
  const endMs = savedMs === undefined ? (findShutdownMs(events) ?? lastMs) : lastMs;
  const presentMs = savedMs ?? endMs;
  return {
    count: events.length,
    nowMs: Math.max(endMs, presentMs),
    presentMs,
    cursorMs: readTime(header.position?.cursorMs) ?? presentMs,
    ttlMs: typeof ttl === "number" ? ttl * 1000 : defaultTtlMs,
    safeguards:
      typeof fence === "boolean"
        ? getSafeguards({ fence, watchdog: watchdog === true, handover: handover === true })
        : undefined,
    // A long run may have dropped its earliest events, including `etcdStarted`.
    isStandalone:
      race === undefined &&
      events[0]?.seq === 1 &&
      !events.some(({ kind }) => kind === "etcdStarted" || kind === "campaigning"),
    omitted: listOmissions(header, events),
    ...(race && { race }),
  };
}

/** A lab that shuts down stops all of its nodes within this time. */
const shutdownSpreadMs = 1000;

/** Returns the last moment before a lab shut down, if that is how a recording ends. */
function findShutdownMs(events: readonly TimelineEvent[]): number | undefined {
  const stops = events.filter(({ kind }) => kind === "stopping");
  const lastStopMs = stops.at(-1)?.atMs ?? 0;
  const first = stops.find(({ atMs }) => atMs >= lastStopMs - shutdownSpreadMs);
  const running = new Set<string>();
  for (const event of events) {
    if (event.kind === "nodeStarted") running.add(event.node);
    else if (event.kind === "exited" || event.kind === "killed") running.delete(event.node);
  }
  const lastExitMs = events.findLast(({ kind }) => kind === "exited")?.atMs ?? 0;
  const goesOn = running.size > 0 || (events.at(-1)?.atMs ?? 0) > lastExitMs + shutdownSpreadMs;
  return first === undefined || goesOn ? undefined : first.atMs - 0.001;
}
