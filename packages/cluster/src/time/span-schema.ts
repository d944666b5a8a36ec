import * as z from "zod";
import { parseSpan } from "./parse-span.ts";

/** Formats the error for a missing or invalid value. */
function formatExpected(expected: string, input: unknown): string {
  if (input === undefined) return `is missing; it takes ${expected}`;
  return `takes ${expected}, not ${JSON.stringify(input)}`;
}

const spanError = ({ input }: { readonly input?: unknown }) => {
  const example = /^\d{1,9}$/.test(String(input)) ? `${input}s` : "5s";
  return formatExpected(`a duration such as ${example}, 500ms or 1m30s`, input);
};

/** A duration such as `1m30s`. */
export const spanSchema = z
  .string({ error: spanError })
  .regex(/^(\d+(\.\d+)?(ms|s|m|h))+$/, { error: spanError });
/** The shortest allowed period. A periodic action without a pause would starve everything else. */
export const shortestPeriodMs = 10;

/** A duration that is used as a period. */
export const periodSchema = spanSchema.refine(
  (span) => (parseSpan(span) ?? 0) >= shortestPeriodMs,
  { error: `takes ${shortestPeriodMs}ms or longer` },
);
/** A pair of durations: the minimum and the maximum. */
export const spanRange = z.tuple([spanSchema, spanSchema], {
  error: ({ input }) =>
    formatExpected("the shortest and the longest time, such as [0s, 5s]", input),
});
