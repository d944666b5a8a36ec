import type { Linted, LintSettings, RuleId } from "@leaderlab/check-model";

/** Options for `judgeFile` and `proposeFixes`. */
export interface LintFileSettings extends LintSettings {
  /** The file's format, such as `kubernetes`. Default: detected from its name and content. */
  readonly kind?: string | undefined;
  /** The rules whose findings `proposeFixes` leaves alone. Default: none. */
  readonly ignore?: readonly RuleId[] | undefined;
}

/** The lint results for a file, and the format that it was read as. */
export interface LintedFile extends Linted {
  readonly kind: string;
  /** Whether `settings.role` was given, and applied to the file or to a script embedded in it. */
  readonly hasRole?: boolean;
}

export type FileResults = Omit<LintedFile, "findings">;
