import type { Clock } from "@leaderlab/clock";
import { type Timeline, timelineEventLine, timelineHeaderLine } from "@leaderlab/cluster";
import { FileReplacement, GrowingFile, isStream, StreamWriter } from "@leaderlab/files";

/** Whether a timeline can be written there; changes nothing yet. Returns the error if not. */
export function checkTimelineFile(path: string): string | undefined {
  try {
    if (!isStream(path)) new FileReplacement(path).discard();
    return undefined;
  } catch (error) {
    return `--timeline: ${(error as Error).message}`;
  }
}

/** How a timeline is recorded. */
export interface TimelineRecording {
  readonly path: string;
  readonly clock: Clock;
  onProblem(problem: string): void;
}

/**
 * Replaces a file by a header and all past events, and appends each future event before anything follows from it, so
 * that a crash of this process loses none. A pipe gets the same as fast as it is read. When the file can no longer be
 * written, or another one has taken its place, that is reported once, and recording ends with the last complete event.
 */
export function recordTimeline(
  timeline: Pick<Timeline, "events" | "onEvent">,
  { path, clock, onProblem }: TimelineRecording,
): void {
  let isOver = false;
  const fail = (error?: Error) => {
    if (!isOver) onProblem(`the timeline is no longer recorded in ${path}: ${error?.message}`);
    isOver = true;
  };
  const attempt = (write: () => void) => {
    try {
      if (!isOver) write();
    } catch (error) {
      fail(error as Error);
    }
  };
  const begun = [timelineHeaderLine(), ...timeline.events.map(timelineEventLine)].join("");
  if (isStream(path)) {
    const stream = new StreamWriter(path, clock, fail);
    stream.write(begun);
    timeline.onEvent((event) => stream.write(timelineEventLine(event)));
    return;
  }
  attempt(() => {
    const file = new GrowingFile(path, begun);
    timeline.onEvent((event) => attempt(() => file.append(timelineEventLine(event))));
  });
}
