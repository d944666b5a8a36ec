import type { HeldState } from "./held-state.ts";
import type { RequirementId } from "./requirement.ts";
import type { Severity } from "./rule.ts";
import type { RuleId } from "./rule-id.ts";

/** A range in a file. Lines and columns count from 1; the end is exclusive. */
export interface Position {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly endLine: number;
  readonly endColumn: number;
}

/** A range in a file and the text that replaces it. */
export interface Edit {
  readonly position: Position;
  readonly text: string;
}

/** A rule violation in a probe or configuration. */
export interface Finding {
  readonly rule: RuleId;
  readonly severity: Severity;
  /** What is wrong, as one sentence. */
  readonly message: string;
  /** The part it is about, for example `StatefulSet lnd, container lnd, readinessProbe`. */
  readonly subject: string;
  /** Undefined if the subject did not come from a file. */
  readonly position?: Position;
  /** What to write instead, as one sentence. */
  readonly advice: string;
  /**
   * For a warning: the fact that the files do not show, and on which the harm depends. The report is
   * then inconclusive. A warning without one is advice on traffic that the user may not have.
   */
  readonly condition?: string;
  /** The states in which `message` says that the probe's result is wrong, if it names any. */
  readonly states?: readonly HeldState[];
  /** The requirement of a scenario whose failure `message` describes, if a run led to the finding. */
  readonly requirement?: RequirementId;
  /** Edits that fix the finding, if the file has enough information for that. */
  readonly edits?: readonly Edit[];
}

/** A finding that a comment or the `ignore` setting has silenced. */
export interface SilencedFinding extends Omit<Finding, "edits"> {
  /** The reason that the comment gives. Undefined if the whole rule is ignored. */
  readonly reason?: string;
}

/** A note about something that was not checked, such as an unknown field or directive. */
export interface Notice {
  readonly message: string;
  readonly position?: Position;
  /** Whether this part would have made the check inconclusive, had the check not failed. */
  readonly isUnjudged?: boolean;
  /** @internal The ID of a proxy that was not run. A later run of that proxy removes the notice. */
  readonly proxy?: string;
  /**
   * The rule that could not be evaluated for this part. The check does not pass unless an ignore
   * comment for that rule covers the position.
   */
  readonly rule?: RuleId;
}

/** Returns whether two findings report the same rule at the same place. */
export function isSameFinding(a: Finding, b: Finding): boolean {
  const locate = ({ position, subject }: Finding) =>
    position ? `${position.file}:${position.line}:${position.column}` : subject;
  return a.rule === b.rule && a.severity === b.severity && locate(a) === locate(b);
}

export function isSamePosition(a: Position | undefined, b: Position | undefined): boolean {
  return a?.file === b?.file && a?.line === b?.line && a?.column === b?.column;
}

export function isSameEdit(a: Edit, b: Edit): boolean {
  const [from, to] = [a.position, b.position];
  const hasSameEnd = from.endLine === to.endLine && from.endColumn === to.endColumn;
  return a.text === b.text && isSamePosition(from, to) && hasSameEnd;
}

export function startsWithin({ file, line, column }: Position, range: Position): boolean {
  const isAfterStart = line > range.line || (line === range.line && column >= range.column);
  const isBeforeEnd = line < range.endLine || (line === range.endLine && column < range.endColumn);
  return file === range.file && isAfterStart && isBeforeEnd;
}
