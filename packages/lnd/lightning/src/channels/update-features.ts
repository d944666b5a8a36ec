import { describeFeatures, LndError, wrapError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { schema } from "@leaderlab/proto/schema";

/**
 * Applies UpdateNodeAnnouncement's feature updates. Returns the new bits and a text for each update.
 * Throws an `LndError` for an invalid update. Mirrors: lnd peersrpc updateFeatures.
 */
export function applyFeatureUpdates(
  current: readonly number[],
  updates: readonly lnd.peersrpc.UpdateFeatureAction[],
) {
  const bits = new Set(current);
  const actions = wrapError("announcedFeatures", () =>
    updates.map(({ action, feature_bit }) => {
      // A bit that the enum lacks arrives as a number.
      const bit = Number(schema.enums["lnrpc.FeatureBit"]?.[feature_bit] ?? feature_bit) & 0xffff;
      if (action === "ADD") {
        if (bits.has(bit)) throw new LndError("featureAlreadySet", feature_bit);
        bits.add(bit);
      } else if (action !== "REMOVE") throw new LndError("featureAction", action, feature_bit);
      else if (!bits.delete(bit)) throw new LndError("featureAlreadyUnset", feature_bit);
      return `${getStandardName(bit)} ${action === "ADD" ? "set" : "unset"}`;
    }),
  );
  return { features: [...bits].sort((a, b) => a - b), actions };
}

/**
 * Throws an `LndError` unless only custom bits differ, and no pair has both of its bits set.
 * Mirrors: lnd feature.Manager.UpdateFeatureSets. Deviates: lnd first checks the dependencies
 * between standard features, so it rejects some changes to them with another text.
 */
export function checkFeatureChange(current: readonly number[], updated: readonly number[]): void {
  const [before, after] = [new Set(current), new Set(updated)];
  wrapError("newAnnouncement", () => {
    if (updated.some((bit) => after.has(bit ^ 1))) throw new LndError("featurePair");
    for (const bit of [...updated, ...current]) {
      const name = before.has(bit) === after.has(bit) ? "" : getStandardName(bit);
      if (name !== "")
        throw new LndError("standardFeature", after.has(bit) ? "set" : "unset", bit, name);
    }
  });
}

/** Returns the name of a standard feature, or an empty string for a custom bit. */
function getStandardName(bit: number): string {
  const feature = describeFeatures([bit])[bit];
  return feature?.is_known ? feature.name : "";
}
