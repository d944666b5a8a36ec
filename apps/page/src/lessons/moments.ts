import { parseDuration } from "@leaderlab/clock";
import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import { matches } from "@leaderlab/experiments/scenarios";
import type { Lesson } from "./lesson.ts";
import type { ShownParts } from "./shown-parts.ts";

/** A numbered step of an explanation, at its time in the run. */
export interface Moment {
  /** When playback waits, which may be a little later, so that the effects can be seen. */
  readonly atMs: number;
  /** When its event began. Its label and its marker show this time. */
  readonly beganMs: number;
  readonly title: string;
  /** The sentence, in which `**` marks what goes wrong. Empty if the title says it all. */
  readonly text: string;
  readonly shows?: ShownParts;
}

/** A lesson's explanation, tied to a run. */
export interface Explanation {
  readonly moments: readonly Moment[];
  /** The time at which the verdict pauses the run. */
  readonly verdictMs: number;
  /** How the answer adds up, such as `1.2 s election + 7.1 s lease = 8.3 s`. */
  readonly sum: string | undefined;
}

/**
 * Finds a lesson's moments in a run. Each is the first matching event from the previous moment on.
 * Throws if the run lacks one.
 */
export function explainRun(
  { moments: specs }: Pick<Lesson, "moments">,
  events: readonly TimelineEvent[],
  stopMs: number,
): Explanation {
  let seq = 0;
  let previousMs = 0;
  const moments = specs.map(({ at, after, title, text, shows }) => {
    if (at !== undefined) {
      const event = events.find((candidate) => candidate.seq > seq && matches(candidate, at));
      if (event === undefined) throw new Error(`The run has no event for “${title}”.`);
      ({ seq, atMs: previousMs } = event);
    }
    const eventMs = previousMs;
    previousMs += parseDuration(after ?? "0s") ?? 0;
    return {
      atMs: previousMs,
      beganMs: at ? eventMs : previousMs,
      title,
      text,
      ...(shows && { shows }),
    };
  });
  const timeOf = (index: number) => moments[index]?.atMs ?? stopMs;
  const marked = specs.findIndex(({ verdict }) => verdict !== undefined);
  const index = marked < 0 ? specs.length - 1 : marked;
  const isMidway = specs[index]?.verdict === "midway";
  // Subtract rounded times, so that the parts match the displayed times and always add up.
  const tenths = (position: number) =>
    Math.round(((moments[position]?.beganMs ?? stopMs) - stopMs) / 100);
  const parts = specs.flatMap(({ took }, position) =>
    took === undefined ? [] : { took, tenths: tenths(position) - tenths(position - 1) },
  );
  const format = (count: number) => `${(count / 10).toFixed(1)} s`;
  const total = parts.reduce((sum, part) => sum + part.tenths, 0);
  const terms = parts.map((part) => `${format(part.tenths)} ${part.took}`);
  return {
    moments,
    verdictMs: isMidway ? (timeOf(index) + timeOf(index + 1)) / 2 : timeOf(index),
    sum: parts.length > 1 ? `${terms.join(" + ")} = ${format(total)}` : undefined,
  };
}
