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

/** A rule that a probe or a configuration breaks. */
export interface Finding {
  readonly rule: RuleId;
  readonly severity: Severity;
  /** What is wrong here, as one sentence. */
  readonly message: string;
  /** The part it is about, for example `StatefulSet lnd, container lnd, readinessProbe`. */
  readonly subject: string;
  /** Where in the file; undefined for what did not come from one. */
  readonly position?: Position;
  /** What to write instead, as one sentence. */
  readonly advice: string;
  /** Fixes the finding, if that is possible without knowing more. */
  readonly edits?: readonly Edit[];
}

/** Something that was not understood and is therefore not checked: an unknown field, a directive. */
export interface Notice {
  readonly message: string;
  readonly position?: Position;
}
