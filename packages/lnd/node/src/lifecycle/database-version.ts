import { type LndRelease, latestRelease, parseLndRelease } from "../config/lnd-release.ts";
import type { BucketTx } from "../db/buckets.ts";
import {
  alwaysVersioned,
  getDatabaseFormat,
  getRecordedVersion,
  listRollbackEffects,
} from "../versions/database-changes.ts";
import { hasChange } from "../versions/version-changes.ts";
import { ignoresReadyKey } from "./ready-key.ts";

const metadata = ["channeldb", "metadata"] as const;
const versionKey = "dbp";
/** Every release stores the same format here, so lnd's key starts with the newest version. */
const versionPrefix = Buffer.from([0, 0, 0, getDatabaseFormat(latestRelease).channelDbVersion]);

/**
 * What the releases that have used a database left in it. It follows the version as JSON, because a
 * key of its own would add a round trip to the start, and earlier leaderlab releases ignore it there.
 */
interface DatabaseHistory {
  /** The newest release that has opened the database. */
  readonly release: string;
  /** The version that the real lnd would have recorded, if any. */
  readonly version?: number | undefined;
  /** Set if an earlier leaderlab release created the database. Any lnd release may open those. */
  readonly allowsRollback?: true | undefined;
}

/** The node that opens a database. */
export interface DatabaseUser {
  readonly release: LndRelease;
  readonly usesNativeSql: boolean;
  /** The current releases of the nodes that have led its cluster. Undefined if they are not known. */
  readonly leaderReleases: readonly LndRelease[] | undefined;
}

/** The result of `syncVersion`. It is empty if the node opens the database as lnd would. */
export interface VersionCheck {
  /** Set if lnd refuses the database: the version that it records, and the node's lower one. */
  readonly refusal?: { readonly recorded: number; readonly own: number };
  /** What the real lnd would do differently from here on. */
  readonly notSimulated?: string;
}

/**
 * Compares the node's release with those that have used the database, and records it there.
 *
 * Mirrors: lnd channeldb.syncVersions. Deviates: once none of a cluster's leaders runs the newer release,
 * an older one takes the database over, so that a user can choose any version for an existing lab.
 */
export async function syncVersion(tx: BucketTx, user: DatabaseUser): Promise<VersionCheck> {
  const stored = await tx.get(metadata, versionKey);
  const { history, ...check } = decide(stored, user);
  const value = history && Buffer.concat([versionPrefix, Buffer.from(JSON.stringify(history))]);
  if (value !== undefined && !stored?.equals(value)) await tx.put(metadata, versionKey, value);
  return check;
}

function decide(
  stored: Buffer | undefined,
  { release, usesNativeSql, leaderReleases }: DatabaseUser,
): VersionCheck & { readonly history?: DatabaseHistory } {
  const name = release.version;
  const created = { release: name, version: getRecordedVersion(release, "new") };
  if (stored === undefined) return { history: created };
  const history = parseHistory(stored);
  const newer = history && parseLndRelease(history.release);
  if (history === undefined || newer === undefined)
    return { history: { ...created, allowsRollback: true } };
  const { version: recorded, allowsRollback } = history;
  if ((release.minor - newer.minor || release.patch - newer.patch) >= 0) {
    const version = getRecordedVersion(release, recorded ? "versioned" : "unversioned");
    return { history: { release: name, version, allowsRollback } };
  }
  const subject = `lnd ${name} opened a database that lnd ${history.release} has used.`;
  const own = getDatabaseFormat(release).channelDbVersion;
  if (recorded !== undefined && recorded > own) {
    const isInUse = (other: LndRelease) => getDatabaseFormat(other).channelDbVersion >= recorded;
    if (!allowsRollback && (leaderReleases?.some(isInUse) ?? true))
      return { refusal: { recorded, own } };
    const notSimulated = `${subject} The real one exits instead, with "cannot revert to prior version".`;
    return { notSimulated, history: { ...created, allowsRollback } };
  }
  const { notSimulated: effects } = listRollbackEffects({ older: release, newer, usesNativeSql });
  if (ignoresReadyKey(release, leaderReleases) && hasChange(newer, "readyKeyDropped"))
    effects.push("On Postgres or etcd, it does not find a wallet that 0.22 created");
  if (effects.length === 0) return {};
  const hint =
    getDatabaseFormat(newer).channelDbVersion > own
      ? ` It exits once ${alwaysVersioned} has used the database.`
      : "";
  return { notSimulated: `${subject} The real one may serve too. ${effects.join(". ")}.${hint}` };
}

/** Returns undefined for the bare version that earlier leaderlab releases stored. */
function parseHistory(stored: Buffer): DatabaseHistory | undefined {
  try {
    return JSON.parse(stored.subarray(versionPrefix.length).toString());
  } catch {
    return undefined;
  }
}
