import { is } from "@leaderlab/options";
import type { SourceText } from "../model/files/source-text.ts";
import { toFinding } from "../rules/to-finding.ts";
import { type AnalyzedFile, analyzeFile } from "./analyze-file.ts";
import { validateSource } from "./check-settings.ts";
import type { LintedFile, LintFileSettings } from "./linted-file.ts";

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
  validateSource(source, "judgeFile: the first argument");
  is.object(settings, "judgeFile: the settings");
  return toLintedFile(await analyzeFile(source, settings));
}

/** Formats the violations of an analyzed file as findings. */
export function toLintedFile(analyzed: AnalyzedFile): LintedFile {
  const { facts: _facts, violations, embedded, ...results } = analyzed;
  return { ...results, findings: [...violations.map(toFinding), ...embedded] };
}
