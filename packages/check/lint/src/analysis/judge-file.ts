import type { SourceText } from "@leaderlab/check-model";
import { is } from "@leaderlab/options";
import { analyzeFile, toLintedFile } from "./analyze-file.ts";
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
