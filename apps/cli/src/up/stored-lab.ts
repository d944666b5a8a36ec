import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Clock } from "@leaderlab/clock";
import { DatabaseError, LabStore } from "@leaderlab/lnd-sim";
import { LabFolder } from "../lab-folder/lab-folder.ts";
import type { LabInfo } from "../lab-folder/lab-info.ts";
import { type LabManifest, readManifest, writeManifest } from "../lab-folder/lab-manifest.ts";
import { LabFolderError, type LabPaths } from "../lab-folder/lab-paths.ts";
import { removeUnfitCertificates, shareMacaroons } from "../lab-folder/node-files.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { choosePorts } from "./lab-ports.ts";
import { listCertificateHosts } from "./listen-hosts.ts";
import { checkLndFlags } from "./lnd-flags.ts";
import { listPortRanges, mergeStoredOptions, withPorts } from "./stored-options.ts";
import type { UpOptions } from "./up-options.ts";

/** A lab folder that is locked and open, ready for its nodes to start. */
export interface StoredLab {
  /** The command line's options, completed with the stored ones. */
  readonly options: UpOptions;
  readonly paths: LabPaths;
  readonly store: LabStore;
  /** Whether the nodes still have to be funded and their channels opened. */
  readonly isNew: boolean;
  /** Saves the settings and writes the connection files, once the lab is running. */
  publish(info: LabInfo): Promise<void>;
  /** Returns a message for the user if a write has failed. */
  explainFailure(): string | undefined;
  /** Closes the database and unlocks the folder. */
  close(): Promise<void>;
}

/** The dependencies of `openStoredLab`. */
export interface StoredLabDeps {
  readonly terminal: Pick<Terminal, "clock" | "random">;
  /** The lab's clock. */
  readonly clock: Clock;
  /** Reports something that the user should know, but that does not stop the lab. */
  readonly warn: (message: string) => void;
}

/**
 * Opens or creates the lab in `dir`. Rejects with a LabFolderError or an InputError. Nothing is
 * deleted until the flags and ports have been checked.
 */
export async function openStoredLab(
  dir: string,
  given: UpOptions,
  deps: StoredLabDeps,
): Promise<StoredLab> {
  const folder = await LabFolder.claim(dir, deps.terminal.clock);
  try {
    const { paths } = folder;
    const previous = given.isFresh ? undefined : readManifest(paths);
    const stored = previous?.isComplete ? previous : undefined;
    const { options, settings } = mergeStoredOptions(given, stored);
    const { tls } = checkLndFlags(options, paths.nodes);
    const ports = await choosePorts(listPortRanges(options), {
      givenFlags: given.givenFlags,
      stored: stored?.ports ?? {},
      random: deps.terminal.random,
    });
    const manifest = { ...stored, ...settings, ports, isComplete: true };
    if (stored === undefined) startOver(folder, manifest, deps);
    const store = await openStore(folder, stored !== undefined, deps);
    const nodeNames = Array.from({ length: options.nodes }, (_, index) => `lnd-${index + 1}`);
    const toLndDirs = (names: readonly string[]) => names.map((name) => join(paths.nodes, name));
    const missingHosts = removeUnfitCertificates(toLndDirs([...nodeNames, ...settings.peers]), [
      ...listCertificateHosts(options),
      ...tls.extraDomains,
      ...tls.extraIps,
    ]);
    if (missingHosts.length > 0) {
      deps.warn(
        `renewing the TLS certificates to add ${missingHosts.join(", ")}. Clients need the new tls.cert.`,
      );
    }
    return {
      options: withPorts(options, ports),
      paths,
      store,
      isNew: stored === undefined,
      async publish(info) {
        await store.save();
        shareMacaroons(toLndDirs(nodeNames));
        writeManifest(paths, manifest);
        folder.writeConnectionFiles(info);
      },
      explainFailure: () => store.failure && explainWriteFailure(store.failure),
      close: () => store.close().finally(() => folder.release()),
    };
  } catch (error) {
    folder.release();
    throw error;
  }
}

function explainWriteFailure(error: Error): string | undefined {
  if (error instanceof LabFolderError) return `stopped, because ${error.message}`;
  if (!(error instanceof DatabaseError)) return undefined;
  return `stopped, because the lab cannot be saved: ${error.message}. Nothing that was acknowledged is lost. Free some disk space, then start the lab again.`;
}

/** Empties the folder. The manifest marks the lab as incomplete, so that a crash repeats this. */
function startOver(folder: LabFolder, manifest: LabManifest, { warn }: StoredLabDeps): void {
  // Deleting first makes room on a full disk.
  folder.clear();
  writeManifest(folder.paths, { ...manifest, isComplete: false });
  if (!folder.writeGitignore()) {
    warn(`${folder.paths.gitignore} already exists. Add .env, lab.json, nodes/ and state/ to it.`);
  }
}

async function openStore(
  folder: LabFolder,
  mustExist: boolean,
  { clock, terminal }: StoredLabDeps,
): Promise<LabStore> {
  const { database } = folder.paths;
  const advice = "Restore it from a backup, or pass --fresh to delete the lab and start over.";
  if (mustExist && !existsSync(database))
    throw new LabFolderError(`${database} is missing. ${advice}`);
  try {
    const beforeWrite = () => folder.checkOwnership();
    return await LabStore.open(database, { clock, realClock: terminal.clock, beforeWrite });
  } catch (error) {
    if (!(error instanceof DatabaseError)) throw error;
    const { cause } = error;
    const isDamaged = cause instanceof Error && cause.name === "CorruptLogError";
    const message = isDamaged
      ? `${database} is damaged: ${cause.message}. ${advice}`
      : error.message;
    throw new LabFolderError(message, { cause: error });
  }
}
