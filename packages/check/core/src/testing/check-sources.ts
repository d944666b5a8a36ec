import { type CheckSettings, Silencer } from "@leaderlab/check-lint";
import type { CheckReport, SourceText } from "@leaderlab/check-model";
import { checkTogether } from "../pipeline/check-files.ts";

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
