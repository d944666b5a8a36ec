import { join } from "node:path";
import type { Clock, Timer } from "@leaderlab/clock";
import { DatabaseError } from "@leaderlab/lnd-node";
import { clusterName, type LabStore } from "@leaderlab/lnd-sim";
import { PortClaims } from "@leaderlab/rpc/ports";
import { findFileProblem, toFolderError } from "../folder/folder-problem.ts";
import { LabFolder } from "../folder/lab-folder.ts";
import type { LabInfo } from "../folder/lab-info.ts";
import { type LabManifest, setManifestRecord, writeManifest } from "../folder/lab-manifest.ts";
import { getLabPaths, LabFolderError, type LabPaths } from "../folder/lab-paths.ts";
import { NodeFiles } from "../folder/node-files.ts";
import type { LabMessage } from "../messages/lab-message.ts";
import type { LabSettings } from "../options/lab-settings.ts";
import { listCertificateHosts } from "../options/listen-hosts.ts";
import { checkLndFlags } from "../options/lnd-flags.ts";
import { choosePorts, type PortRange } from "./lab-ports.ts";
import {
  type ExistingLab,
  openExistingLab,
  openForRemoval,
  openStore,
  type StoredLabDeps,
} from "./open-lab-database.ts";
import { listNames, listPortRanges, mergeStoredOptions, withPorts } from "./stored-options.ts";

/** How often a running lab checks that its folder is still there. */
const watchIntervalMs = 1000;

/** A lab folder that is locked and open, ready for its nodes to start. */
export interface StoredLab {
  /** The given options, completed with the stored ones. */
  readonly options: LabSettings;
  readonly paths: LabPaths;
  readonly store: LabStore;
  /** Keeps other labs from taking the port of a stopped node, until `close`. */
  readonly portClaims: PortClaims;
  /** Whether the nodes still have to be funded and their channels opened. */
  readonly isNew: boolean;
  /** The current settings. */
  readonly manifest: LabManifest;
  /**
   * Changes the settings at once, and saves them in one transaction with the ledger's changes.
   */
  updateManifest(changes: Partial<LabManifest>): Promise<void>;
  /**
   * Deletes the wallet of a peer that the manifest does not name, and the files that the lab wrote
   * for it. With `isReused`, rejects with a LabFolderError if other files are in a new peer's way.
   */
  discardPeer(name: string, options: { readonly isReused: boolean }): Promise<void>;
  /**
   * Saves the settings and credentials, and writes the connection files. Call it once the lab is
   * running, and again whenever its nodes change.
   */
  publish(info: LabInfo): Promise<void>;
  /** Rejects once a write has failed, or the folder has been deleted or moved. */
  waitForFailure(): Promise<never>;
  /** Returns a message for the user if a write has failed, or if the folder caused `error`. */
  explainFailure(error?: unknown): LabMessage | undefined;
  /** Closes the database, and releases the folder and the ports. */
  close(): Promise<void>;
}

/**
 * Opens or creates the lab in `dir`. Rejects with a LabFolderError or an OptionError. Nothing is
 * deleted until the flags, the ports and the files in the way have been checked.
 */
export async function openStoredLab(
  dir: string,
  requested: LabSettings,
  deps: StoredLabDeps,
): Promise<StoredLab> {
  let folder: LabFolder | undefined;
  let store: LabStore | undefined;
  const portClaims = new PortClaims();
  try {
    folder = await LabFolder.claim(dir, deps.realClock);
    const { paths } = folder;
    const existing = await (requested.isFresh ? openForRemoval : openExistingLab)(folder, deps);
    store = existing.store;
    const stored =
      !requested.isFresh && existing.manifest?.isComplete ? existing.manifest : undefined;
    const { options, settings } = mergeStoredOptions(requested, stored);
    const { tls } = checkLndFlags(options, paths.nodes);
    const storedPorts = stored?.ports ?? {};
    // A transient lab listens on free ports, and leaves its own as they are.
    const ports = requested.isTransient
      ? storedPorts
      : await choosePorts(listPortRanges(options, stored ?? settings), {
          isGiven: (range) => isGiven(range, requested),
          stored: storedPorts,
          random: deps.random,
          claims: portClaims,
        });
    const manifest = { ...stored, ...settings, ports, isComplete: stored !== undefined };
    if (stored === undefined || store === undefined) {
      store = await startOver(folder, existing, manifest, {
        ...deps,
        ...(requested.isEmpty && { height: 0 }),
      });
    }
    const hosts = [...listCertificateHosts(options), ...tls.extraDomains, ...tls.extraIps];
    const lab = new OpenLab(folder, store, {
      options: withPorts(options, ports),
      manifest,
      portClaims,
      hosts,
      clock: deps.realClock,
      warn: deps.warn,
    });
    folder.repairGitignore();
    await lab.repairNodeFiles(listNames(manifest));
    return lab;
  } catch (error) {
    portClaims.release();
    await store?.close();
    folder?.release();
    throw toFolderError(error, getLabPaths(dir).dir) ?? error;
  }
}

/** Whether the user has chosen a range's first port. Free ports by default count as an option of 0. */
function isGiven({ option, node }: PortRange, { given, defaults, ownPorts }: LabSettings): boolean {
  const namesNodes = ownPorts.some((own) => own.option === option);
  const isSet = given[option] !== undefined && !namesNodes;
  return node !== undefined || isSet || defaults.ports.rpcPort === 0;
}

interface OpenLabOptions {
  readonly options: LabSettings;
  readonly manifest: LabManifest;
  readonly portClaims: PortClaims;
  /** The names and addresses that the certificates must contain. */
  readonly hosts: readonly string[];
  readonly clock: Pick<Clock, "unixNow" | "setTimer">;
  readonly warn: (message: string) => void;
}

class OpenLab implements StoredLab {
  readonly options: LabSettings;
  readonly paths: LabPaths;
  readonly store: LabStore;
  readonly portClaims: PortClaims;
  readonly isNew: boolean;
  manifest: LabManifest;
  readonly #folder: LabFolder;
  readonly #clock: Pick<Clock, "unixNow" | "setTimer">;
  readonly #hosts: readonly string[];
  readonly #warn: (message: string) => void;
  #watchTimer: Timer | undefined;

  constructor(
    folder: LabFolder,
    store: LabStore,
    { options, manifest, portClaims, hosts, clock, warn }: OpenLabOptions,
  ) {
    this.options = options;
    this.paths = folder.paths;
    this.store = store;
    this.portClaims = portClaims;
    this.isNew = !manifest.isComplete;
    this.manifest = manifest;
    this.#folder = folder;
    this.#hosts = hosts;
    this.#clock = clock;
    this.#warn = warn;
  }

  async updateManifest(changes: Partial<LabManifest>): Promise<void> {
    this.manifest = { ...this.manifest, ...changes };
    setManifestRecord(this.store, this.manifest);
    await this.store.save();
    writeManifest(this.paths, this.manifest, this.#warn);
  }

  async repairNodeFiles(names: readonly string[]): Promise<void> {
    const missingHosts = new Set<string>();
    for (const name of names) {
      const needs = { hosts: this.#hosts, nowMs: this.#clock.unixNow() };
      const hosts = await this.#getFiles(name).repair(needs, this.#warn);
      for (const host of hosts) missingHosts.add(host);
    }
    await this.store.save();
    if (missingHosts.size === 0) return;
    this.#warn(
      `renewing the TLS certificates to add ${[...missingHosts].join(", ")}. Clients need the new tls.cert.`,
    );
  }

  async discardPeer(name: string, options: { readonly isReused: boolean }): Promise<void> {
    await this.#getFiles(name).remove(options, this.#warn);
    await this.store.deleteDatabase(name);
  }

  async publish(info: LabInfo): Promise<void> {
    const cluster = listNames({ ...this.manifest, peers: [] }).map((name) => this.#getFiles(name));
    for (const files of cluster) files.copyMacaroons(cluster);
    this.#recordCredentials();
    await this.updateManifest({ isComplete: true });
    this.#folder.writeConnectionFiles(info);
  }

  waitForFailure(): Promise<never> {
    return new Promise((_resolve, reject) => {
      void this.store.failed.then(reject);
      // An idle lab writes nothing, so it would keep its ports without anyone being able to find it.
      const watch = () => {
        try {
          this.#folder.checkOwnership();
          this.#watchTimer = this.#clock.setTimer(watchIntervalMs, watch);
        } catch (error) {
          reject(new LabFolderError(`stopped, because ${(error as Error).message}`));
        }
      };
      watch();
    });
  }

  explainFailure(error?: unknown): LabMessage | undefined {
    const { failure } = this.store;
    if (failure instanceof LabFolderError)
      return (spell) => `stopped, because ${failure.describe(spell)}`;
    if (!(failure instanceof DatabaseError)) return toFolderError(error, this.paths.dir)?.describe;
    const remedy = findFileProblem(failure)?.remedy ?? "Check the disk";
    return `stopped, because the lab cannot be saved: ${failure.message}. Nothing that was acknowledged is lost. ${remedy}, then start the lab again.`;
  }

  readonly close = async (): Promise<void> => {
    this.#watchTimer?.cancel();
    this.portClaims.release();
    try {
      // Changing the root key replaces macaroons while the lab runs.
      this.#recordCredentials();
    } catch {
      // The database keeps the copies that it has.
    }
    await this.store.close().finally(() => this.#folder.release());
  };

  #recordCredentials(): void {
    for (const name of listNames(this.manifest)) this.#getFiles(name).record();
  }

  #getFiles(name: string): NodeFiles {
    return new NodeFiles(join(this.paths.nodes, name), this.store);
  }
}

/**
 * Deletes the existing lab, and creates an empty database. The manifest marks the lab as incomplete,
 * so that a crash repeats this.
 */
async function startOver(
  folder: LabFolder,
  existing: ExistingLab,
  manifest: LabManifest,
  deps: StoredLabDeps,
): Promise<LabStore> {
  const { paths } = folder;
  const { warn } = deps;
  folder.checkClearable();
  const newNames = listNames(manifest);
  // Without a database, the hashes in the new nodes' folders are the only records left.
  const oldNames = [
    ...(existing.manifest ? listNames(existing.manifest) : []),
    ...(existing.store === undefined ? newNames : []),
    // A crash can leave the wallet of a peer that was being added or removed.
    ...((await existing.store?.listDatabases()) ?? []).filter(
      (name) => name !== clusterName || existing.manifest?.nodes === 0,
    ),
  ];
  const removals = [];
  for (const name of new Set([...oldNames, ...newNames])) {
    const files = new NodeFiles(join(paths.nodes, name), existing.store);
    const isReused = newNames.includes(name);
    if (oldNames.includes(name)) removals.push(await files.planRemoval({ isReused }));
    else await files.checkUnused();
  }
  await existing.store?.close();
  // Deleting first makes room on a full disk.
  for (const remove of removals) remove(warn);
  folder.clear(warn);
  writeManifest(paths, manifest, warn);
  if (!folder.writeGitignore()) {
    warn(`${paths.gitignore} already exists. Add .env, lab.json, nodes/ and state/ to it.`);
  }
  const store = await openStore(folder, deps);
  setManifestRecord(store, manifest);
  return store;
}
