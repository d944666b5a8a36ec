import { suggestName } from "@leaderlab/options";
import { formatInput, quoteValue } from "@leaderlab/text";
import type { Request } from "express";
import * as z from "zod";
import { invalid } from "../../messages/refusals.ts";
import type { Fields } from "./read-body.ts";

/** The fields that a route takes. It has a body or a query, or neither. */
export interface InputSpec<Schema extends z.ZodObject = z.ZodObject> {
  /** The JSON body. A field's `error` completes "expected …". */
  readonly body?: Schema;
  /** The query parameters, which a client may also send in a JSON body. */
  readonly query?: Schema;
  /** Whether the handler validates the fields that `body` does not list. Default: they are refused. */
  readonly passesUnknownFields?: boolean;
  /** Whether null is invalid. By default, a field that is null counts as missing. */
  readonly refusesNull?: boolean;
}

/** A boolean, which may be spelled as in a query string. */
export const flag = z.preprocess(
  (value) => (value === "true" || value === "false" ? value === "true" : value),
  z.boolean("true or false"),
);

/** Makes a number's schema accept the digits of a query string too. */
export function fromDigits(schema: z.ZodNumber) {
  return z.preprocess(
    (value) => (typeof value === "string" && /^\d+$/.test(value) ? Number(value) : value),
    schema,
  );
}

const noFields = z.object({});

/** Returns a request's validated fields. Throws a CounterpartyError rather than ignore its body. */
export function readInput(spec: InputSpec, request: Request, body: Fields): Fields {
  const schema = spec.body ?? spec.query ?? noFields;
  const names = Object.keys(schema.shape);
  const { query, params } = request;
  // A field that repeats a parameter of the path is not lost.
  const inBody = Object.keys(body).filter((name) => body[name] !== params[name]);
  // A probe or a scraper may add parameters of its own to /health or /metrics.
  const inQuery = request.path.startsWith("/api/") ? Object.keys(query) : [];
  refuseUnknown([...(spec.passesUnknownFields ? [] : inBody), ...inQuery], names);
  const fields = { ...body };
  for (const name of names) {
    if (fields[name] === null && !spec.refusesNull) delete fields[name];
    if (query[name] === undefined) continue;
    if (fields[name] === undefined && spec.body !== undefined) {
      throw invalid(`${name} belongs in the JSON body, not in the query string`);
    }
    if (
      fields[name] !== undefined &&
      ![fields[name], JSON.stringify(fields[name])].includes(query[name])
    ) {
      throw invalid(`${name} differs between the query string and the body; pass it once`);
    }
    fields[name] ??= query[name];
  }
  const result = schema.safeParse(fields, { error: describeExpected, reportInput: true });
  if (result.success) return result.data;
  throw invalid(result.error.issues.map(formatIssue)[0] ?? "");
}

function refuseUnknown(given: readonly string[], names: readonly string[]): void {
  const unknown = given.find((name) => !names.includes(name));
  if (unknown === undefined) return;
  const unused = names.filter((name) => !given.includes(name));
  const meant = suggestName(unknown, unused);
  const hint = meant === undefined ? "" : ` (did you mean ${meant}?)`;
  throw invalid(
    `unknown field ${formatInput(unknown)}${hint}; expected ${names.join(", ") || "none"}`,
  );
}

function describeExpected(issue: z.core.$ZodRawIssue): string | undefined {
  if (issue.code === "invalid_value") return `one of ${issue.values.join(", ")}`;
  if (issue.code !== "invalid_type") return undefined;
  return `a ${issue.expected === "int" ? "whole number" : issue.expected}`;
}

function formatIssue({ path, input, message }: z.core.$ZodIssue): string {
  return `${path.join(".")} is ${quoteValue(input)}; expected ${message}`;
}
