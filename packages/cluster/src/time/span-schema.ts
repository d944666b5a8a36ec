import * as z from "zod";
import { parseSpan } from "./parse-span.ts";

/** An error's text: what is missing, or what stands there instead. */
function wants(what: string, input: unknown): string {
  if (input === undefined) return `is missing; it takes ${what}`;
  return `takes ${what}, not ${JSON.stringify(input)}`;
}

const spanError = ({ input }: { readonly input?: unknown }) => {
  const example = /^\d{1,9}$/.test(String(input)) ? `${input}s` : "5s";
  return wants(`a duration such as ${example}, 500ms or 1m30s`, input);
};

/** A duration such as `1m30s`. */
export const spanSchema = z
  .string({ error: spanError })
  .regex(/^(\d+(\.\d+)?(ms|s|m|h))+$/, { error: spanError });
/** What happens again and again needs a pause, or nothing else would happen. */
export const shortestPeriodMs = 10;

/** How often something happens. */
export const periodSchema = spanSchema.refine(
  (span) => (parseSpan(span) ?? 0) >= shortestPeriodMs,
  { error: `takes ${shortestPeriodMs}ms or longer` },
);
/** The shortest and the longest time. */
export const spanRange = z.tuple([spanSchema, spanSchema], {
  error: ({ input }) => wants("the shortest and the longest time, such as [0s, 5s]", input),
});
