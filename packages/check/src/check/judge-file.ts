import { is } from "@leaderlab/options";
import { fileKindOf, readsYaml } from "../formats/file-kinds.ts";
import type { Linted, LintSettings } from "../model/file-kind.ts";
import { SourceError } from "../model/files/source-error.ts";
import { assertSizeLimit, maxPlainChars } from "../model/files/source-limit.ts";
import type { SourceText } from "../model/files/source-text.ts";
import type { Finding } from "../model/finding.ts";
import type { RuleId } from "../model/rule-id.ts";
import type { Analysis } from "../results/analyze-deployment.ts";
import { analyzeDeployment } from "../results/analyze-deployment.ts";
import { toFinding } from "../rules/to-finding.ts";
import { sourceRule } from "./check-settings.ts";
import { embedsScript, lintEmbeddedFiles } from "./lint-embedded.ts";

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

/**
 * Parses and lints a file without running anything on this machine. Rejects with a SourceError if
 * its format is unknown or it cannot be parsed. An empty list of findings is a pass only if
 * `judged` is above 0 and `unjudged` is empty.
 *
 * @example
 * const { findings } = await judgeFile({ file: "probe.sh", text }, { contract: "serving" });
 */
export async function judgeFile(
  source: SourceText,
  settings: LintFileSettings,
): Promise<LintedFile> {
  sourceRule(source, "judgeFile: the first argument");
  is.object(settings, "judgeFile: the settings");
  const { facts: _facts, violations, embedded, ...results } = await analyzeFile(source, settings);
  return { ...results, findings: [...violations.map(toFinding), ...embedded] };
}

/** What is known about a file apart from its findings. */
export type FileResults = Omit<LintedFile, "findings">;

/** A file's results, before its own violations are formatted. */
export interface AnalyzedFile extends Analysis, FileResults {
  /** The findings in the files that it embeds. */
  readonly embedded: readonly Finding[];
}

/** Reads a file and those embedded in it, establishes the facts and runs the rules. */
export async function analyzeFile(
  source: SourceText,
  settings: LintFileSettings,
): Promise<AnalyzedFile> {
  const kind = fileKindOf(source, settings.kind);
  if (source.isUtf16 === true && !readsYaml(kind)) {
    throw new SourceError(
      `${source.file} is UTF-16, which no program reads as a ${kind.name} file: save it as UTF-8`,
    );
  }
  if (!readsYaml(kind)) assertSizeLimit(source, maxPlainChars);
  const hasRole =
    settings.role !== undefined &&
    (kind.name === "script" || (readsYaml(kind) && embedsScript(source)));
  const outer = await analyzeDeployment(kind.read(source, settings), settings);
  const analyzed = { kind: kind.name, ...outer, ...(hasRole && { hasRole }) };
  if (!readsYaml(kind)) return { ...analyzed, embedded: [] };
  const { findings, notices, judged } = await lintEmbeddedFiles(source, outer);
  return {
    ...analyzed,
    embedded: findings,
    notices: [...outer.notices, ...notices],
    judged: outer.judged + judged,
  };
}
