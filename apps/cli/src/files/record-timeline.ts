import type { Clock } from "@leaderlab/clock";
import {
  type Cluster,
  type Timeline,
  timelineEventLine,
  writeTimeline,
} from "@leaderlab/cluster-core";
import { FileReplacement, GrowingFile, isStream, StreamWriter } from "@leaderlab/files";

/**
 * Checks that a timeline can be written to `path`, without changing the file. Returns an error
 * message if not.
 */
export function checkTimelineFile(path: string): string | undefined {
  try {
    if (!isStream(path)) new FileReplacement(path).discard();
    return undefined;
  } catch (error) {
    return `--timeline: ${(error as Error).message}`;
  }
}

/** Returns the settings of a cluster that its events do not reveal, for a timeline's header. */
export function getTimelineOptions(cluster: Pick<Cluster, "snapshot">) {
  const { sessionTtlSeconds, safeguards } = cluster.snapshot();
  return { sessionTtlSeconds, ...safeguards };
}

/** Options for `recordTimeline`. */
export interface RecordTimelineOptions {
  readonly path: string;
  readonly clock: Clock;
  /** The settings that the events do not reveal, for the header. */
  readonly options?: Readonly<Record<string, unknown>>;
  onProblem(problem: string): void;
}

/**
 * Writes a header and all past events to a file, then appends each new event synchronously, so that
 * a crash loses none. A pipe is written only as fast as it is read. If a write fails or the file is
 * replaced, `onProblem` is called once and the recording ends after the last complete event.
 */
export function recordTimeline(
  timeline: Pick<Timeline, "events" | "onEvent">,
  { path, clock, options, onProblem }: RecordTimelineOptions,
): void {
  let hasFailed = false;
  const fail = (error?: Error) => {
    if (!hasFailed) onProblem(`the timeline is no longer recorded in ${path}: ${error?.message}`);
    hasFailed = true;
  };
  const attempt = (write: () => void) => {
    try {
      if (!hasFailed) write();
    } catch (error) {
      fail(error as Error);
    }
  };
  const backlog = writeTimeline(timeline.events, options && { options });
  if (isStream(path)) {
    const stream = new StreamWriter(path, clock, fail);
    stream.write(backlog);
    timeline.onEvent((event) => stream.write(timelineEventLine(event)));
    return;
  }
  attempt(() => {
    const file = new GrowingFile(path, backlog);
    timeline.onEvent((event) => attempt(() => file.append(timelineEventLine(event))));
  });
}
