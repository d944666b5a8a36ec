import { parseDuration } from "@leaderlab/clock";
import * as z from "zod";

/** Formats the error for a missing or invalid value. */
function formatExpected(expected: string, input: unknown): string {
  if (input === undefined) return `is missing; it takes ${expected}`;
  return `takes ${expected}, not ${JSON.stringify(input)}`;
}

const durationError = ({ input }: { readonly input?: unknown }) => {
  const example = /^\d{1,9}$/.test(String(input)) ? `${input}s` : "5s";
  return formatExpected(`a duration such as ${example}, 500ms or 1m30s`, input);
};

/** The schema of a time span, which is a duration string such as `1m30s`. */
export const spanSchema = z
  .string({ error: durationError })
  .regex(/^(\d+(\.\d+)?(ms|s|m|h))+$/, { error: durationError });
/** The shortest allowed period. A zero period would starve all other timers. */
export const shortestPeriodMs = 10;

/** A duration that is used as a period. */
export const periodSchema = spanSchema.refine(
  (span) => (parseDuration(span) ?? 0) >= shortestPeriodMs,
  { error: `takes ${shortestPeriodMs}ms or longer` },
);
/** A pair of durations: the minimum and the maximum. */
export const durationRangeSchema = z.tuple([spanSchema, spanSchema], {
  error: ({ input }) =>
    formatExpected("the shortest and the longest time, such as [0s, 5s]", input),
});
