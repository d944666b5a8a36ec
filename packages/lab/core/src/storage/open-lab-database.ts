import { existsSync } from "node:fs";
import type { Clock, Random } from "@leaderlab/clock";
import { DatabaseError } from "@leaderlab/lnd-node";
import { LabStore } from "@leaderlab/lnd-sim";
import { toFolderError } from "../folder/folder-problem.ts";
import type { LabFolder } from "../folder/lab-folder.ts";
import { type LabManifest, readManifest, readManifestRecord } from "../folder/lab-manifest.ts";
import { LabFolderError } from "../folder/lab-paths.ts";
import { recoverManifest } from "../folder/recover-manifest.ts";
import type { LabMessage } from "../messages/lab-message.ts";

/** The dependencies for opening a stored lab. */
export interface StoredLabDeps {
  /** The height at which a new chain starts. Default: 100. */
  readonly height?: number;
  /** A clock that is never paused. */
  readonly realClock: Clock;
  readonly random: Random;
  /** The lab's clock. */
  readonly clock: Clock;
  /** Reports something that the user should know, but that does not stop the lab. */
  readonly warn: (message: string) => void;
}

/** What a lab folder holds before a start. Both fields are undefined for a new folder. */
export interface ExistingLab {
  readonly store: LabStore | undefined;
  readonly manifest: LabManifest | undefined;
}

const withRestoreAdvice =
  (problem: string): LabMessage =>
  (spell) =>
    `${problem}. Restore it from a backup, or pass ${spell("fresh", true)} to delete the lab and start over.`;

/**
 * Opens the folder's database, if there is one, and finds the manifest. Rejects with a
 * LabFolderError if a lab's database is missing, damaged or too new.
 */
export async function openExistingLab(
  folder: LabFolder,
  deps: StoredLabDeps,
): Promise<ExistingLab> {
  const { paths } = folder;
  const copy = readManifest(paths);
  if (!existsSync(paths.database)) {
    const hasRemains = existsSync(paths.manifest) || existsSync(paths.nodes);
    const wasComplete = copy?.isComplete ?? (hasRemains && existsSync(paths.info));
    if (wasComplete) throw new LabFolderError(withRestoreAdvice(`${paths.database} is missing`));
    return { store: undefined, manifest: copy };
  }
  const store = await openStore(folder, deps).catch((error) => {
    // A lab whose first start did not finish holds nothing.
    if (copy?.isComplete !== false || existsSync(paths.info)) throw error;
    return undefined;
  });
  try {
    const manifest = (store && readManifestRecord(store, paths)) ?? copy;
    const wallets = (await store?.listDatabases()) ?? [];
    if (manifest !== undefined || wallets.length === 0) return { store, manifest };
    deps.warn(
      `${paths.manifest} is missing or damaged, and is rebuilt from the database. An earlier release kept settings such as the lnd version only there, so pass them again.`,
    );
    return { store, manifest: recoverManifest(paths, wallets) };
  } catch (error) {
    await store?.close();
    throw error;
  }
}

/** Like `openExistingLab`, for a lab that is about to be deleted: it returns whatever is readable. */
export async function openForRemoval(folder: LabFolder, deps: StoredLabDeps): Promise<ExistingLab> {
  const { paths } = folder;
  const store = existsSync(paths.database)
    ? await openStore(folder, deps).catch(() => undefined)
    : undefined;
  const attempt = (read: () => LabManifest | undefined) => {
    try {
      return read();
    } catch (error) {
      if (error instanceof LabFolderError) return undefined;
      throw error;
    }
  };
  const manifest =
    attempt(() => store && readManifestRecord(store, paths)) ??
    attempt(() => readManifest(paths)) ??
    recoverManifest(paths, (await store?.listDatabases()) ?? []);
  return { store, manifest };
}

/** Opens or creates the database. Rejects with a LabFolderError. */
export async function openStore(
  folder: LabFolder,
  { clock, realClock, height, warn: onNotice }: StoredLabDeps,
): Promise<LabStore> {
  const { database, dir } = folder.paths;
  try {
    const beforeWrite = () => folder.checkOwnership();
    return await LabStore.open(database, {
      clock,
      realClock,
      beforeWrite,
      height,
      onNotice,
    });
  } catch (error) {
    if (!(error instanceof DatabaseError)) throw error;
    const { cause } = error;
    const isDamaged = cause instanceof Error && cause.name === "CorruptLogError";
    const message = isDamaged
      ? withRestoreAdvice(`${database} is damaged: ${cause.message}`)
      : error.message;
    throw toFolderError(error, dir) ?? new LabFolderError(message, { cause: error });
  }
}
