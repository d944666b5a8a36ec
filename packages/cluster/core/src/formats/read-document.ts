import { findOddIndent, findOddSeparator, formatInput, nearest } from "@leaderlab/text";
import {
  type CST,
  type Document,
  isMap,
  isNode,
  LineCounter,
  Parser,
  parseDocument,
  visit,
} from "yaml";
import * as z from "zod";

/**
 * An invalid scenario or network file. Each problem in the message starts with a position, such as
 * `mine.yaml:3:5:`.
 */
export class ScenarioError extends Error {
  override readonly name = "ScenarioError";
}

/** The maximum number of errors reported per file. */
const maxProblems = 10;

/** The size limit for a scenario file. A file with a thousand steps is about a tenth of this. */
export const maxScenarioBytes = 1024 * 1024;
/** The maximum nesting depth; valid scenarios have six levels. */
const maxDepth = 50;
/**
 * The maximum number of YAML nodes. A thousand steps and a thousand expectations use about a third
 * of this.
 */
const maxNodes = 50_000;

/** The names that other formats have for a step's `after`. */
const timeFields = ["at", "time", "delay", "sleep"];
const timeAdvice =
  "steps run in order; to wait after the previous one, write `{ after: 5s, kill: lnd-1 }`";

/**
 * Parses YAML and validates it against `schema`. `name` is the file name to use in error messages.
 * Throws a ScenarioError with the position of every error.
 */
export function readYaml<Content>(schema: z.ZodType<Content>, text: string, name: string): Content {
  return readDocument(schema, text, { name });
}

/** Like `readYaml`, but shows `example` if the file is empty or is not a mapping. */
export function readDocument<Content>(
  schema: z.ZodType<Content>,
  text: string,
  { name, example }: { readonly name: string; readonly example?: string },
): Content {
  if (text.length > maxScenarioBytes) fail([`${name}:1:1: the file exceeds the limit of 1 MiB`]);
  const limitError = checkLimits(text);
  if (limitError !== undefined) fail([`${name}:1:1: ${limitError}`]);
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { lineCounter, prettyErrors: false });
  const formatPosition = (offset: number) => {
    const { line, col } = lineCounter.linePos(offset);
    return `${name}:${line}:${col}`;
  };
  const odd = findOddWhitespace(document, text);
  if (odd !== undefined) fail([`${formatPosition(odd.offset)}: ${odd.message}`]);
  if (document.errors.length > 0) {
    fail(
      document.errors.map(
        ({ pos, message }) => `${formatPosition(pos[0])}: ${omitSource(message)}`,
      ),
    );
  }
  const value = toValue(document, name);
  if (example !== undefined && !isMap(document.contents)) {
    const shape = Array.isArray(value) ? "a list" : "a single value";
    const problem = value === null ? "is empty" : `is ${shape}, but needs named fields`;
    fail([`${name}:1:1: the file ${problem}. Start from this:\n\n${example}`]);
  }
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  const locate = (path: readonly PropertyKey[]): string => {
    for (let length = path.length; length >= 0; length--) {
      const found = document.getIn(path.slice(0, length) as (string | number)[], true);
      if (isNode(found) && found.range != null) return formatPosition(found.range[0]);
    }
    return formatPosition(0);
  };
  return fail(
    parsed.error.issues
      .slice(0, maxProblems)
      .flatMap((issue) => closestIssues(issue))
      .map((issue) => {
        const path = issue.path.map(String).join(".");
        return `${locate(issue.path)}: ${path === "" ? "" : `${path}: `}${formatIssue(issue, schema, document)}`;
      }),
  );
}

/** Finds a character that looks like a space, and has caused a syntax error or changed a value. */
function findOddWhitespace(document: Document.Parsed, text: string) {
  const [error] = document.errors;
  let found = error && findOddIndent(text, error.pos[0]);
  visit(document, {
    Scalar(_key, { type, range }) {
      if (type === "PLAIN" && range) found ??= findOddSeparator(text, range[0], range[1]);
    },
  });
  return found;
}

/** Removes the source text that the yaml library appends to a message, which may be a password. */
function omitSource(message: string): string {
  return message.replace(/(?<=[\w)]): .*$/s, "");
}

/** Converts the document to a plain value. The yaml library rejects alias bombs here. */
function toValue(document: Document.Parsed, name: string): unknown {
  try {
    return document.toJS();
  } catch (error) {
    return fail([`${name}:1:1: ${omitSource((error as Error).message)}`]);
  }
}

/**
 * Returns an error message if the text exceeds the node count or depth limit. It inspects only the
 * syntax tree, because building values from an oversized document could exhaust time or stack.
 */
function checkLimits(text: string): string | undefined {
  let nodes = 0;
  const stack: { readonly token: CST.Token; readonly depth: number }[] = [];
  for (const token of new Parser().parse(text)) stack.push({ token, depth: 0 });
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    const { token, depth } = next;
    nodes += 1;
    if (nodes > maxNodes) return `it has more than ${maxNodes} keys and values`;
    if (depth > maxDepth) return `it is nested more than ${maxDepth} levels deep`;
    const items = "items" in token ? token.items.flatMap(({ key, value }) => [key, value]) : [];
    for (const child of token.type === "document" ? [token.value] : items) {
      if (child != null) stack.push({ token: child, depth: depth + 1 });
    }
  }
  return undefined;
}

function fail(problems: readonly string[]): never {
  throw new ScenarioError(problems.slice(0, maxProblems).join("\n"));
}

type Issue = z.core.$ZodIssue;

/** For a failed union, returns the errors of the alternative that matched best. */
function closestIssues(issue: Issue): readonly Issue[] {
  if (issue.code !== "invalid_union" || issue.errors.length === 0) return [issue];
  const nearest = issue.errors.toSorted((a, b) => scoreMismatch(a) - scoreMismatch(b))[0] ?? [];
  return nearest.map((child) => ({ ...child, path: [...issue.path, ...child.path] }));
}

/**
 * Scores a mismatch. Missing and unknown fields weigh more than wrong values, since they suggest
 * that another alternative was intended.
 */
function scoreMismatch(issues: readonly Issue[]): number {
  return issues.reduce((sum, issue) => {
    if (issue.code === "unrecognized_keys") return sum + 10 * issue.keys.length;
    return sum + (issue.path.length <= 1 ? 5 : 1);
  }, 0);
}

function formatIssue(issue: Issue, schema: z.ZodType, document: Document): string {
  if (issue.code !== "unrecognized_keys") {
    return issue.message
      .replace(/^Invalid input: expected \w+, received undefined$/, "is missing")
      .replace(/^Invalid input: (expected \w+), received (\w+)$/, "$1, not $2");
  }
  const knownFields = fieldsAt(z.toJSONSchema(schema, { io: "input" }), issue.path);
  const fields = issue.keys.map((key) => {
    if (timeFields.includes(key) && knownFields.includes("after")) return `${key} (${timeAdvice})`;
    const suggestion = nearest(key, knownFields);
    if (suggestion !== undefined) return `${key} (did you mean ${suggestion}?)`;
    // A key without a value may be the end of a password that has a comma.
    const hasValue = document.getIn([...issue.path, key]) !== undefined;
    return hasValue ? formatInput(key) : "without a value";
  });
  return `unknown field ${fields.join(", ")}`;
}

/** Returns the field names that the schema allows at `path`. */
function fieldsAt(schema: z.core.JSONSchema._JSONSchema, path: Issue["path"]): readonly string[] {
  if (typeof schema === "boolean") return [];
  if (schema.anyOf !== undefined)
    return schema.anyOf.flatMap((alternative) => fieldsAt(alternative, path));
  const [first, ...rest] = path;
  if (first === undefined) return Object.keys(schema.properties ?? {});
  const child = typeof first === "number" ? schema.items : schema.properties?.[String(first)];
  return child === undefined || Array.isArray(child) ? [] : fieldsAt(child, rest);
}
