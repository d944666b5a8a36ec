import type { z } from "zod";
import { FaultError } from "./common/fault-kind.ts";
import { type FaultSpec, faultKind, resolveFaultAlias } from "./fault-table.ts";

/**
 * Parses a fault from JSON. Throws a FaultError that names each invalid field and its allowed
 * values.
 */
export function parseFaultSpec(input: unknown): FaultSpec {
  if (typeof input !== "object" || input === null || Array.isArray(input)) {
    throw new FaultError(
      'a fault is an object, such as {"kind": "partition", "link": "lnd-1:etcd"}',
    );
  }
  const { kind } = input as { readonly kind?: unknown };
  const { schema } = faultKind(kind);
  const parsed = schema.safeParse(resolveFaultAlias(input));
  if (parsed.success) return parsed.data as FaultSpec;
  const shape = (schema as z.ZodObject).shape as Readonly<Record<string, z.ZodType>>;
  const problems = parsed.error.issues.map((issue) => formatIssue(issue, input, shape));
  throw new FaultError(`${String(kind)}: ${problems.join("; ")}`);
}

type Issue = z.core.$ZodIssue;
type Shape = Readonly<Record<string, z.ZodType>>;

function formatIssue(issue: Issue, input: object, shape: Shape): string {
  if (issue.code === "unrecognized_keys") {
    const fields = Object.keys(shape).join(", ");
    return `unknown field ${issue.keys.join(", ")}; the fields are ${fields}`;
  }
  const field = issue.path.map(String).join(".");
  const value = (input as Readonly<Record<string, unknown>>)[field];
  const description = shape[field]?.description;
  const actual = value === undefined ? "is missing" : `is ${JSON.stringify(value)}`;
  return `${field} ${actual}; ${describeExpected(issue)}${description === undefined ? "" : ` (${description})`}`;
}

/** Describes the allowed values of a field. */
function describeExpected(issue: Issue): string {
  switch (issue.code) {
    case "invalid_type":
      return `expected a ${issue.expected === "int" ? "whole number" : issue.expected}`;
    case "invalid_value":
      return `expected one of ${issue.values.map(String).join(", ")}`;
    case "too_small":
      return `expected ${issue.inclusive ? "at least" : "more than"} ${issue.minimum}${unitSuffix(issue)}`;
    case "too_big":
      return `expected ${issue.inclusive ? "at most" : "less than"} ${issue.maximum}${unitSuffix(issue)}`;
    default:
      return issue.message;
  }
}

function unitSuffix({ origin }: { readonly origin: string }): string {
  return origin === "string" ? " characters" : "";
}
