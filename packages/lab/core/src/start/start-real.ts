/** Prepares a lab on real lnd: its folder, and the programs that run before its nodes. */
import type { Clock } from "@leaderlab/clock";
import type { RealLab } from "@leaderlab/real-lnd";
import { toFolderError } from "../folder/folder-problem.ts";
import { LabFolder } from "../folder/lab-folder.ts";
import { hasRealLab, hasStoredLab, isLabRunning } from "../folder/lab-info.ts";
import { getLabPaths } from "../folder/lab-paths.ts";
import { OptionError, UnsupportedError } from "../messages/lab-error.ts";
import type { LabSettings } from "../options/lab-settings.ts";
import { checkRealFlags, checkRealVersion } from "../options/real-options.ts";

/** Rejects an attempt to reopen a real lab, or to open a simulated lab's folder with real lnd. */
export async function refuseReopening({ dir, real, isFresh }: LabSettings): Promise<void> {
  if (dir === undefined) return;
  const paths = getLabPaths(dir);
  if (real !== undefined && hasStoredLab(paths)) {
    throw new UnsupportedError(
      (spell) =>
        `${paths.dir} holds a simulated lab, which real lnd cannot open. Choose another ${spell("dir")}.`,
    );
  }
  // A running lab is reported later, when locking its folder fails.
  if (isFresh || hasStoredLab(paths) || !hasRealLab(paths)) return;
  if (await isLabRunning(dir).catch(() => false)) return;
  throw new UnsupportedError(
    (spell) =>
      `the lab in ${paths.dir} ran on real lnd, whose data is deleted when it stops. Start a new one with ${spell("fresh", true)}.`,
  );
}

/** Locks the folder for a real lab's connection files and logs. The nodes' data is never in it. */
export async function claimRealFolder(dir: string, clock: Clock): Promise<LabFolder> {
  const folder = await LabFolder.claim(dir, clock).catch((error) => {
    throw toFolderError(error, getLabPaths(dir).dir) ?? error;
  });
  folder.removeEnvFile();
  folder.writeGitignore();
  return folder;
}

/** Finds the programs in `programs`, and starts btcd. Rejects with an OptionError if one is unsuitable. */
export async function startRealPrograms(
  programs: string,
  { given, lndFlags, feeRate = 1, replaysByCreation = false }: LabSettings,
  { folder, clock }: { readonly folder: string; readonly clock: Clock },
): Promise<RealLab> {
  checkRealFlags(lndFlags);
  const { RealLab } = await import("@leaderlab/real-lnd");
  return RealLab.start({
    ...{ programs, folder, clock, feeRate, prefersNativeSql: replaysByCreation },
    checkVersion: ({ version }) => checkRealVersion(given.lndVersion, version),
  });
}

/** Converts the error of a real program that is missing, or has not started. */
export function explainRealError(error: unknown): OptionError | undefined {
  const isReal = error instanceof Error && error.name === "RealRunError";
  return isReal ? new OptionError(error.message, { cause: error }) : undefined;
}
