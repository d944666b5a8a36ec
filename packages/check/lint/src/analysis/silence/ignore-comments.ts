import {
  type Finding,
  type Notice,
  type Position,
  Redactor,
  type RuleId,
  type SourceText,
} from "@leaderlab/check-model";
import { nearRules, ruleIdOf } from "../../rules/near-rules.ts";

/** One rule of a `leaderlab-ignore RULE: reason` comment. */
export interface IgnoreComment {
  readonly rule: RuleId;
  readonly reason: string;
  readonly position: Position;
  readonly lines: readonly [first: number, last: number];
}

/** A message about an ignore comment that is malformed or unused. */
export type CommentNotice = Notice & { readonly position: Position };

/** The comments of some files, and an error for each one that is malformed. */
export interface IgnoreComments {
  readonly comments: readonly IgnoreComment[];
  readonly errors: readonly CommentNotice[];
}

/**
 * Matches a `leaderlab-ignore` comment. It also matches other linters' spellings, such as
 * `leaderlab disable=`, so that they get an error instead of having no effect.
 */
const directivePattern =
  /(?:^|[\s{])(?:[#;]|\/[/*])[ \t]*(leaderlab(?:[-_]|:? {0,3})(?:ignore|disable))(?=[-=:]|\s+[a-z]+\d|\s*$|(?<=-\w+)\s)/di;
const commentStart = /^\s*(?:[#;]|\/[/*]|\{\{-?\s*\/\*)/;
const maxReasonLength = 200;
const maxCommentsPerFile = 1000;

/** Reads the comments that silence findings. The syntax is the same in every format. */
export function readIgnoreComments(sources: readonly SourceText[]): IgnoreComments {
  const matches = sources.flatMap(({ file, text }) => {
    if (!/leaderlab.{0,4}(?:ignore|disable)/i.test(text)) return [];
    const lines = text.split("\n").map((line) => line.trimEnd());
    return lines
      .flatMap((line, index) => (directivePattern.test(line) ? [index] : []))
      .slice(0, maxCommentsPerFile)
      .flatMap((index) => readComment(file, lines, index));
  });
  // A reason may quote a secret of any of the files.
  const redactor = new Redactor();
  if (matches.length > 0) for (const source of sources) redactor.learn(source);
  const redact = (reason: string) => redactor.redact(reason).slice(0, maxReasonLength);
  return {
    comments: matches.flatMap((item) =>
      "reason" in item ? { ...item, reason: redact(item.reason) } : [],
    ),
    errors: matches.filter((item) => "message" in item),
  };
}

function readComment(
  file: string,
  lines: readonly string[],
  index: number,
): readonly (IgnoreComment | CommentNotice)[] {
  const text = lines[index] ?? "";
  const [start, end] = directivePattern.exec(text)?.indices?.[1] ?? [0, 0];
  const line = index + 1;
  const position = { file, line, column: start + 1, endLine: line, endColumn: text.length + 1 };
  const [rest = ""] = text.slice(end).split("*/");
  const [list = "", ...reasonParts] = rest.split(":");
  const reason = reasonParts.join(":").trim();
  const names = list.split(/[\s,]+/).filter(Boolean);
  const example = /\b[a-z]+\d{3}\b/i.exec(rest)?.[0] ?? "";
  const fail = (problem: string) => [
    {
      position,
      message: `${problem}; write "leaderlab-ignore ${ruleIdOf(example) ?? "RULE"}: why this is fine"`,
    },
  ];
  if (text.slice(start, end) !== "leaderlab-ignore" || /^[-=:]/.test(rest))
    return fail("this comment silences nothing as it is spelled");
  const unknown = names.find((name) => /^[a-z]{1,10}\d{1,4}$/i.test(name) && !ruleIdOf(name));
  if (unknown !== undefined) return fail(describeUnknownRule(unknown));
  const rules = names.flatMap((name) => ruleIdOf(name) ?? []);
  if (rules.length === 0) return fail("this comment names no rule");
  if (reason === "" || rules.length < names.length)
    return fail("this comment needs a colon and a reason after the rule");
  const covered = findCoveredLines(lines, index);
  return [...new Set(rules)].map((rule) => ({ rule, reason, position, lines: covered }));
}

function describeUnknownRule(name: string): string {
  const near = nearRules(name);
  const hint = near.length === 1 ? `did you mean ${near[0]}?` : "leaderlab explain lists them";
  return `there is no rule ${name} (${hint})`;
}

/**
 * A comment applies to its own line or, if it stands alone, to the next one. It also covers
 * continuation lines, which cannot have comments: those after a backslash or in a YAML block
 * scalar.
 */
function findCoveredLines(lines: readonly string[], index: number): IgnoreComment["lines"] {
  let first = index;
  while (commentStart.test(lines[first] ?? "")) first++;
  const head = lines[first] ?? "";
  let last = first;
  // A block scalar starts with a line such as `key: |` or `- >-`.
  if (/(?:^\s*-|:)\s+[|>][-+\d]{0,2}(?:\s+#.*)?$/.test(head)) {
    const indent = head.search(/[^\s-]/) - (/^[\s-]*[|>]/.test(head) ? 2 : 0);
    const isInside = (line?: string) => line === "" || (line?.search(/\S/) ?? -1) > indent;
    while (isInside(lines[last + 1])) last++;
  }
  while (lines[last]?.endsWith("\\") === true) last++;
  return [index + 1, last + 1];
}

export function silences(
  { rule, position, lines: [first, last] }: IgnoreComment,
  { rule: findingRule, position: at }: Finding,
): boolean {
  if (findingRule !== rule || at === undefined || at.line < first || at.line > last) return false;
  return normalizePath(at.file) === normalizePath(position.file);
}

/** Resolves `.` and `..`, so that a file has one name however a project refers to it. */
export function normalizePath(path: string): string {
  const parts: string[] = [];
  for (const part of path.split(/[/\\]+/)) {
    if (part === ".." && (parts.at(-1) ?? "..") !== "..") parts.pop();
    else if (part !== ".") parts.push(part);
  }
  return parts.join("/");
}
