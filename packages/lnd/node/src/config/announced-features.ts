import { featuresInRelease, hasChange } from "../versions/version-changes.ts";
import type { FlagValues } from "./flag-values.ts";

/** Feature bits that no flag can turn off. */
const requiredBits = [0, 5, 7, 8, 12, 14, 17, 31, 35, 44];

/**
 * Returns the feature bits that the node announces, in ascending order. Mirrors: lnd
 * feature.NewManager in a release build.
 */
export function announcedFeatures(values: FlagValues): readonly number[] {
  const hasAnchors =
    !values.get("protocol.no-anchors") || hasChange(values.release, "noAnchorsIgnored");
  const isAccountabilityOff =
    values.get("protocol.no-experimental-accountability") ||
    values.get("protocol.no-experimental-endorsement");
  // The release that finalized taproot channels also made them turn on rbf-coop-close.
  const hasRbfClose =
    values.get("protocol.rbf-coop-close") ||
    (values.get("protocol.simple-taproot-chans") && hasChange(values.release, "finalTaproot"));
  const optionalFeatures: readonly (readonly [isEnabled: boolean, ...bits: number[]])[] = [
    [values.get("protocol.wumbo-channels"), 19],
    [hasAnchors, 23],
    [!values.get("protocol.no-route-blinding"), 25],
    [!values.get("protocol.no-any-segwit"), 27],
    [!values.get("protocol.no-onion-messages"), 39],
    [values.get("protocol.option-scid-alias"), 47],
    [values.get("protocol.zero-conf"), 51],
    [values.get("accept-keysend"), 55],
    [hasRbfClose, 61],
    [hasRbfClose && !hasChange(values.release, "stagingRbfCloseBit"), 161],
    [hasAnchors && values.get("protocol.simple-taproot-chans"), 81, 181],
    [!isAccountabilityOff, 261],
    [hasAnchors && !values.get("protocol.no-script-enforced-lease"), 2023],
  ];
  const enabledBits = optionalFeatures.flatMap(([isEnabled, ...bits]) => (isEnabled ? bits : []));
  return featuresInRelease([...requiredBits, ...enabledBits], values.release).toSorted(
    (a, b) => a - b,
  );
}
