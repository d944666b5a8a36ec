import { statSync } from "node:fs";
import { decodeText, FileLimitError, readFile, replaceFile } from "@leaderlab/files";
import type { ChannelOrder, LabStore } from "@leaderlab/lnd-sim";
import { OptionError } from "../messages/lab-error.ts";
import { hasSignature, isPresent, readStart, setAside } from "./inspect-file.ts";
import { LabFolderError, type LabPaths } from "./lab-paths.ts";
import { migrateReleases, pinReleases } from "./stored-releases.ts";

/** The version of the folder's format. Raise it only if older releases must not open the folder. */
const formatVersion = 1;
const recordName = "manifest";
const maxBytes = 1024 * 1024;

/** What sets one node or peer apart from the others. An empty value stands for the lab's. */
export interface NodeSettings {
  readonly name: string;
  /** A peer's position in the port ranges, after the nodes. Default: its position in `peers`. */
  readonly slot?: number;
  readonly alias?: string;
  readonly version?: string;
  /** lnd flags, which follow those of the lab. */
  readonly flags?: readonly string[];
}

/** How a stored lab is set up. It is a record in the database, and `leaderlab.json` is a copy. */
export interface LabManifest {
  /** False until the first start has finished. Such a lab holds nothing, and is created again. */
  readonly isComplete: boolean;
  readonly nodes: number;
  readonly peers: readonly string[];
  readonly nodeSettings?: readonly NodeSettings[];
  /** The latest peers that were removed, whose channels may still be closing. */
  readonly removedPeers?: readonly { readonly name: string; readonly pubkey: string }[];
  /** The channels that the flags of `up` have opened, even if they are closed by now. */
  readonly channels: readonly ChannelOrder[];
  /** The values of the flags that later starts inherit, by flag name. */
  readonly flags: Readonly<Record<string, readonly string[]>>;
  /**
   * The lnd release that was the default when the lab was created, and that stays its default.
   * Labs of earlier releases get it when they are read.
   */
  readonly defaultVersion?: string;
  /** Whether a payment needs a channel. Missing in labs of earlier releases, which pay directly. */
  readonly requiresChannels?: boolean;
  /** Whether ConnectPeer accepts any port. Set in labs that were created with `--empty`. */
  readonly ignoresPeerPorts?: boolean;
  /** The first port of each range, by name. */
  readonly ports: Readonly<Record<string, number>>;
}

/** Returns a peer's position in the port ranges. It stays the same when other peers are removed. */
export function getPeerSlot(
  { peers, nodeSettings }: Pick<LabManifest, "peers" | "nodeSettings">,
  name: string,
): number {
  return nodeSettings?.find((node) => node.name === name)?.slot ?? peers.indexOf(name);
}

/**
 * Reads the database's manifest. Labs of earlier releases have none. Throws a LabFolderError if it
 * is too new.
 */
export function readManifestRecord(store: LabStore, paths: LabPaths): LabManifest | undefined {
  return parseManifest(JSON.parse(store.getRecord(recordName) ?? "{}"), paths);
}

/** Reads `leaderlab.json`, unless it is missing or damaged. Throws a LabFolderError if it is too new. */
export function readManifest(paths: LabPaths): LabManifest | undefined {
  const stats = statSync(paths.manifest, { throwIfNoEntry: false });
  const isReadable = stats?.isFile() && stats.size <= maxBytes;
  return isReadable ? parseManifest(readJsonObject(paths.manifest), paths) : undefined;
}

function parseManifest(
  { version, ...manifest }: Readonly<Record<string, unknown>>,
  { dir }: LabPaths,
): LabManifest | undefined {
  if (typeof version === "number" && version > formatVersion) {
    throw new LabFolderError(
      (spell) =>
        `the lab in ${dir} has format version ${version}, and this leaderlab reads up to ${formatVersion}. Upgrade leaderlab, or pass ${spell("fresh", true)} to delete the lab and start over.`,
    );
  }
  return version === formatVersion && isManifest(manifest) ? migrateReleases(manifest) : undefined;
}

/** Whether a lab wrote `leaderlab.json`. It may be empty or cut off. */
export function isManifestFile({ manifest: path }: LabPaths): boolean {
  return hasSignature(path, `{"version":${formatVersion},"nodes":`) || hasManifestFields(path);
}

function hasManifestFields(path: string): boolean {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats?.isFile() === true && stats.size <= maxBytes && "isComplete" in readJsonObject(path);
}

/** Sets the database's manifest. The store's next transaction saves it. */
export function setManifestRecord(store: LabStore, manifest: LabManifest): void {
  store.setRecord(recordName, formatManifest(manifest));
}

/** Writes `leaderlab.json` atomically. */
export function writeManifest(
  paths: LabPaths,
  manifest: LabManifest,
  warn: (message: string) => void,
): void {
  const isForeign = isPresent(paths.manifest) && (!isManifestFile(paths) || isMistyped(paths));
  if (isForeign) setAside(paths.manifest, warn);
  // lnd flags can contain passwords.
  replaceFile(paths.manifest, formatManifest(manifest), 0o600);
}

/** Whether `leaderlab.json` is invalid but not cut off, so that somebody must have edited it. */
function isMistyped({ manifest: path }: LabPaths): boolean {
  return /\n\}\s*$/.test(String(readStart(path))) && !isManifest(readJsonObject(path));
}

function formatManifest(manifest: LabManifest): string {
  const { nodes, ...rest } = pinReleases(manifest);
  return `${JSON.stringify({ version: formatVersion, nodes, ...rest }, undefined, 2)}\n`;
}

/** Reads a JSON object from a file. Returns an empty object if the file holds anything else. */
export function readJsonObject(path: string): Readonly<Record<string, unknown>> {
  try {
    return { ...JSON.parse(decodeText(readFile(path, maxBytes))) };
  } catch (error) {
    if (error instanceof SyntaxError) return {};
    throw error instanceof FileLimitError ? new OptionError(`${path} is ${error.message}`) : error;
  }
}

/** Checks the fields of a manifest. */
export function isManifest(json: object): json is LabManifest {
  const { isComplete, nodes, peers, channels, flags, ports } = json as Partial<LabManifest>;
  const { nodeSettings = [], removedPeers = [] } = json as Partial<LabManifest>;
  const isStrings = (list: unknown) =>
    Array.isArray(list) && list.every((item) => typeof item === "string");
  const isPort = (port: number) => Number.isInteger(port) && port > 0 && port < 65_536;
  const isNamedList = (list: unknown) =>
    Array.isArray(list) && isStrings(list.map((item) => item?.name));
  const hasNodes = Number.isInteger(nodes) && isNamedList(nodeSettings);
  const hasPeers = isStrings(peers) && isNamedList(removedPeers);
  const hasChannels =
    Array.isArray(channels) && channels.every((channel) => isStrings([channel?.from, channel?.to]));
  const hasFlags = flags != null && Object.values(flags).every(isStrings);
  const hasPorts = ports != null && Object.values(ports).every(isPort);
  return (
    typeof isComplete === "boolean" && hasNodes && hasPeers && hasChannels && hasFlags && hasPorts
  );
}
