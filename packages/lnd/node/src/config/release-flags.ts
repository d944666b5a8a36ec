import { apiStatus, getApiEvents } from "@leaderlab/proto/lnd-history";
import { nearest } from "@leaderlab/text";
import { isSince } from "../versions/version-change.ts";
import { versionChanges } from "../versions/version-changes.ts";
import { type FlagGroup, type FlagRow, flatten } from "./flag-row.ts";
import { type FlagLookup, helpRow } from "./go-flags.ts";
import { leaderGuideSpellings, lndFlags } from "./lnd-flags.ts";
import { type LndRelease, latestRelease } from "./lnd-release.ts";

/** The flags of one lnd release, with the defaults that they have there. */
export interface ReleaseFlags {
  /** The top-level group. Each group is a valid section of lnd.conf. */
  readonly root: FlagGroup;
  readonly rows: readonly FlagRow[];
}

const changesOfDefaults = Object.values(versionChanges).filter(
  ({ oldDefaults }) => oldDefaults !== undefined,
);
const cache = new Map<LndRelease, ReleaseFlags>();

/**
 * Returns why a release rejects a flag that other releases have, such as "was added in lnd 0.18.3".
 * Returns undefined if the release has the flag, or if no release has it.
 */
export function explainMissingFlag(name: string, release: LndRelease): string | undefined {
  if (apiStatus(`flag ${name}`, release) !== "absent") return undefined;
  const { added, removed } = getApiEvents(`flag ${name}`);
  return removed !== undefined && isSince(release, [removed])
    ? `was removed in lnd ${removed}`
    : `was added in lnd ${added}`;
}

const flagsWithOldDefaults = new Set(
  changesOfDefaults.flatMap(({ oldDefaults = {} }) => Object.keys(oldDefaults)),
);

/** Returns a flag's default in a release. The release need not have the flag. */
export function defaultInRelease(row: FlagRow, release: LndRelease): string {
  if (!flagsWithOldDefaults.has(row.name)) return row.default;
  const change = changesOfDefaults.find(
    ({ oldDefaults, since }) => oldDefaults?.[row.name] !== undefined && !isSince(release, since),
  );
  return change?.oldDefaults?.[row.name] ?? row.default;
}

function adaptRow(row: FlagRow, release: LndRelease): FlagRow {
  const adapted = { ...row, default: defaultInRelease(row, release) };
  if (apiStatus(`flag ${row.name}`, release) === "deprecated")
    return { ...adapted, effect: "hidden", description: "" };
  return row.effect === "hidden" ? { ...adapted, effect: "accepted" } : adapted;
}

function adaptGroup({ title, rows, groups }: FlagGroup, release: LndRelease): FlagGroup {
  return {
    title,
    rows: rows
      .filter(({ name }) => apiStatus(`flag ${name}`, release) !== "absent")
      .map((row) => adaptRow(row, release)),
    groups: groups.flatMap((group) => {
      const adapted = adaptGroup(group, release);
      return hasRows(adapted) || !hasRows(group) ? adapted : [];
    }),
  };
}

function hasRows(root: FlagGroup): boolean {
  return flatten(root).some(({ rows }) => rows.length > 0);
}

/** Returns the flags and lnd.conf sections that a release accepts. */
export function getReleaseFlags(release: LndRelease): ReleaseFlags {
  let flags = cache.get(release);
  if (flags === undefined) {
    const root = adaptGroup(lndFlags, release);
    flags = { root, rows: flatten(root).flatMap((group) => group.rows) };
    cache.set(release, flags);
  }
  return flags;
}

/** Flags that change a node's data for good, so that nobody should try one on a guess. */
const irreversibleFlags = new Set([
  "db.use-native-sql",
  "db.use-native-sql-wallet",
  "db.skip-native-sql-migration",
  "db.prune-revocation",
]);

/** Returns the flag that an unknown name probably means, unless setting it cannot be undone. */
export function correctFlag(name: string, rows: readonly FlagRow[]): string | undefined {
  const names = rows.map((row) => row.name);
  const meant = names.find((full) => full.endsWith(`.${name}`)) ?? nearest(name, names);
  return meant === undefined || meant === name || irreversibleFlags.has(meant) ? undefined : meant;
}

/** The flags of the newest release, in lnd's order. */
export const lndFlagRows: readonly FlagRow[] = getReleaseFlags(latestRelease).rows;

/** Returns a lookup of flags, which can also accept the leader election guide's spellings. */
export function lookUpLndFlags(options: {
  readonly allowGuideSpellings: boolean;
  readonly rows: readonly FlagRow[];
}): FlagLookup {
  const { allowGuideSpellings, rows } = options;
  return {
    byName(name) {
      if (name === helpRow.name) return helpRow;
      const canonicalName = (allowGuideSpellings && leaderGuideSpellings.get(name)) || name;
      return rows.find((row) => row.name === canonicalName);
    },
    byShort: (letter) => [helpRow, ...rows].find((row) => row.short === letter),
  };
}
