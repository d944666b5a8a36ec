import { type ApiKey, type ApiStatus, apiStatus } from "@leaderlab/proto/lnd-history";
import { additionChanges } from "./addition-changes.ts";
import { announcedChanges } from "./announced-changes.ts";
import { databaseChanges } from "./database-changes.ts";
import { electionChanges } from "./election-changes.ts";
import { operationChanges } from "./operation-changes.ts";
import { refusalChanges } from "./refusal-changes.ts";
import { responseChanges } from "./response-changes.ts";
import { isSince, type ReleaseNumber, type VersionChange } from "./version-change.ts";

const table = {
  ...electionChanges,
  ...refusalChanges,
  ...responseChanges,
  ...operationChanges,
  ...databaseChanges,
  ...additionChanges,
  ...announcedChanges,
};

/** The key of a row in `versionChanges`. */
export type VersionChangeId = keyof typeof table;

/**
 * What changed in lnd since 0.17, from its release notes and the source at its tags. The node
 * and `leaderlab upgrade` read this table.
 */
export const versionChanges: Readonly<Record<VersionChangeId, VersionChange>> = table;

/**
 * Returns whether a release has a change. An undefined release is master, which has all of them.
 *
 * @example
 * const minDelta = hasChange(config.release, "minCltvDelta") ? 24 : 18;
 */
export function hasChange(release: ReleaseNumber | undefined, id: VersionChangeId): boolean {
  return release === undefined || isSince(release, versionChanges[id].since);
}

/** Returns the smallest CLTV delta that a release allows in invoices and channel policies. */
export function minCltvDelta(release: ReleaseNumber | undefined): number {
  return hasChange(release, "minCltvDelta") ? 24 : 18;
}

/** Returns how many blocks an HTLC must have left for the last hop to accept it. */
export function finalCltvRejectDelta(release: ReleaseNumber | undefined): number {
  return hasChange(release, "expiryDeltas") ? 19 : 13;
}

const rows = Object.values(versionChanges);
const featureChanges = rows.flatMap(({ since, addsFeatures = [] }) =>
  addsFeatures.map(([bit, oldBit]) => ({ since, bit, oldBit })),
);

/** Converts master's feature bits to those that a release has instead. */
export function featuresInRelease(
  bits: readonly number[],
  release: ReleaseNumber | undefined,
): readonly number[] {
  return bits.flatMap((bit) => {
    const change = featureChanges.find((candidate) => candidate.bit === bit);
    if (release === undefined || change === undefined || isSince(release, change.since)) return bit;
    return change.oldBit ?? [];
  });
}

/** Maps each API element that came with a patch release to the releases that introduced it. */
export const patchApiHistory: ReadonlyMap<ApiKey, readonly string[]> = new Map(
  rows.flatMap(({ since, addsApi = [] }) => addsApi.map((key) => [key, since] as const)),
);

/** Returns the status of an API element in a release, taking its patch number into account. */
export function apiStatusIn(release: ReleaseNumber, key: ApiKey): ApiStatus {
  const status = apiStatus(key, release.api);
  const since = patchApiHistory.get(key);
  if (since === undefined) return status;
  if (!isSince(release, since)) return "absent";
  // The API history covers only minor versions, so it may lack what a patch has added.
  return status === "absent" ? "present" : status;
}
