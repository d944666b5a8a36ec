import { isSince, type VersionChange } from "../versions/version-change.ts";
import { versionChanges } from "../versions/version-changes.ts";
import { type FlagGroup, type FlagRow, flatten } from "./flag-row.ts";
import { type FlagLookup, helpRow } from "./go-flags.ts";
import { leaderGuideSpellings, lndFlags } from "./lnd-flags.ts";
import { formatRelease, type LndRelease, masterRelease } from "./lnd-release.ts";

/** The flags of one lnd release, with the defaults that they have there. */
export interface ReleaseFlags {
  /** The top-level group. Each group is a valid section of lnd.conf. */
  readonly root: FlagGroup;
  readonly rows: readonly FlagRow[];
}

type FlagList = "addsFlags" | "removesFlags" | "deprecatesFlags";

const changes = Object.values(versionChanges);
const changesOfDefaults = changes.filter(({ oldDefaults }) => oldDefaults !== undefined);
const cache = new Map<string, ReleaseFlags>();

function findChange(list: FlagList, name: string): VersionChange | undefined {
  const matches = (pattern: string) =>
    pattern.endsWith("*") ? name.startsWith(pattern.slice(0, -1)) : name === pattern;
  return changes.find((change) => change[list]?.some(matches));
}

/**
 * Returns why a release rejects a flag that other releases have, such as "was added in lnd 0.18.3".
 * Returns undefined if the release has the flag, or if no release has it.
 */
export function explainMissingFlag(name: string, release: LndRelease): string | undefined {
  if (!flatten(lndFlags).some(({ rows }) => rows.some((row) => row.name === name)))
    return undefined;
  return findAbsence(name, release);
}

function findAbsence(name: string, release: LndRelease): string | undefined {
  const added = findChange("addsFlags", name)?.since;
  if (added !== undefined && !isSince(release, added)) return `was added in lnd ${added[0]}`;
  const removed = findChange("removesFlags", name)?.since;
  return removed && isSince(release, removed) ? `was removed in lnd ${removed[0]}` : undefined;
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
  const deprecated = findChange("deprecatesFlags", row.name)?.since;
  const isCurrent = deprecated !== undefined && !isSince(release, deprecated);
  return {
    ...row,
    default: defaultInRelease(row, release),
    ...(isCurrent && { effect: "accepted" }),
  };
}

function adaptGroup({ title, rows, groups }: FlagGroup, release: LndRelease): FlagGroup {
  return {
    title,
    rows: rows
      .filter(({ name }) => findAbsence(name, release) === undefined)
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
  const key = formatRelease(release);
  let flags = cache.get(key);
  if (flags === undefined) {
    const root = adaptGroup(lndFlags, release);
    flags = { root, rows: flatten(root).flatMap((group) => group.rows) };
    cache.set(key, flags);
  }
  return flags;
}

/** The flags of lnd's master branch, in lnd's order. */
export const lndFlagRows: readonly FlagRow[] = getReleaseFlags(masterRelease).rows;

/** Returns a lookup of flags, which can also accept the leader election guide's spellings. */
export function lookUpLndFlags(options: {
  readonly allowGuideSpellings: boolean;
  /** Default: the flags of master. */
  readonly rows?: readonly FlagRow[];
}): FlagLookup {
  const { allowGuideSpellings, rows = lndFlagRows } = options;
  return {
    byName(name) {
      if (name === helpRow.name) return helpRow;
      const canonicalName = (allowGuideSpellings && leaderGuideSpellings.get(name)) || name;
      return rows.find((row) => row.name === canonicalName);
    },
    byShort: (letter) => [helpRow, ...rows].find((row) => row.short === letter),
  };
}
