import type { LndRelease } from "@leaderlab/proto/lnd-history";
import { databaseChanges } from "./database-changes.ts";
import { defaultChanges } from "./default-changes.ts";
import { electionChanges } from "./election-changes.ts";
import { invoiceChanges } from "./invoice-changes.ts";
import { operationChanges } from "./operation-changes.ts";
import { refusalChanges } from "./refusal-changes.ts";
import { responseChanges } from "./response-changes.ts";
import { isSince, type VersionChange } from "./version-change.ts";

const table = {
  ...electionChanges,
  ...refusalChanges,
  ...responseChanges,
  ...invoiceChanges,
  ...operationChanges,
  ...databaseChanges,
  ...defaultChanges,
};

/** The key of a row in `versionChanges`. */
export type VersionChangeId = keyof typeof table;

/**
 * What changed in lnd since 0.17, from its release notes and the source at its tags. The node
 * and `leaderlab upgrade` read this table.
 */
export const versionChanges: Readonly<Record<VersionChangeId, VersionChange>> = table;

/**
 * Returns whether a release has a change.
 *
 * @example
 * const minDelta = hasChange(config.release, "minCltvDelta") ? 24 : 18;
 */
export function hasChange(release: LndRelease, id: VersionChangeId): boolean {
  return isSince(release, versionChanges[id].since);
}

/** Returns the smallest CLTV delta that a release allows in invoices and channel policies. */
export function minCltvDelta(release: LndRelease): number {
  return hasChange(release, "minCltvDelta") ? 24 : 18;
}

/** Returns how many blocks an HTLC must have left for the last hop to accept it. */
export function finalCltvRejectDelta(release: LndRelease): number {
  return hasChange(release, "expiryDeltas") ? 19 : 13;
}

const rows = Object.values(versionChanges);
const featureChanges = rows.flatMap(({ since, addsFeatures = [] }) =>
  addsFeatures.map(([bit, oldBit]) => ({ since, bit, oldBit })),
);

/** Converts the newest release's feature bits to those that a release has instead. */
export function featuresInRelease(bits: readonly number[], release: LndRelease): readonly number[] {
  return bits.flatMap((bit) => {
    const change = featureChanges.find((candidate) => candidate.bit === bit);
    if (change === undefined || isSince(release, change.since)) return bit;
    return change.oldBit ?? [];
  });
}
