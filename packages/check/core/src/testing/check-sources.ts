import { checkTogether } from "../check/check-files.ts";
import type { CheckSettings } from "../check/check-settings.ts";
import { Silencer } from "../check/silence/silencer.ts";
import type { CheckReport } from "../model/check-report.ts";
import type { SourceText } from "../model/files/source-text.ts";

/** Checks texts together, as `checkPaths` checks files, but reads nothing from the disk. */
export async function checkSources(
  sources: readonly SourceText[],
  settings: CheckSettings,
  filesBeside?: (file: string) => CheckSettings["readFile"],
  foldersBeside?: (file: string) => CheckSettings["listFiles"],
): Promise<readonly CheckReport[]> {
  const silencer = new Silencer(sources, settings);
  const track = (file: string) => silencer.track(file, filesBeside?.(file) ?? settings.readFile);
  return silencer.apply(await checkTogether(sources, settings, track, foldersBeside));
}
