import type { ChannelProposal, CommitmentType, Ledger } from "@leaderlab/ledger";
import { hasChange, LndError, type LndRelease } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";

/** The feature bit that both nodes must announce for each channel type or option. */
const bits = {
  // The legacy type needs no feature, and every node has bit 0.
  LEGACY: 0,
  STATIC_REMOTE_KEY: 12,
  ANCHORS: 23,
  alias: 47,
  zeroConf: 51,
  rbfClose: 61,
  stagingRbfClose: 161,
  TAPROOT: 81,
  SIMPLE_TAPROOT: 181,
} as const;

/** A channel's commitment type, and the options that are part of its type. */
export type ChannelType = Pick<ChannelProposal, "commitment" | "wantsZeroConf" | "wantsAlias">;

/** Returns whether both nodes announce a feature. */
export function bothSupport(
  ledger: Ledger,
  sides: readonly string[],
  feature: keyof typeof bits,
): boolean {
  return sides.every((side) => ledger.nodeOf(side)?.features?.includes(bits[feature]));
}

/** Returns whether a release neither opens nor accepts new channels of a type. */
export function isDeprecatedType(commitment: CommitmentType, release: LndRelease): boolean {
  if (commitment === "LEGACY") return hasChange(release, "legacyCommitment");
  return commitment === "STATIC_REMOTE_KEY" && hasChange(release, "anchorsRequired");
}

/**
 * Returns the requested channel type, or undefined if the request leaves it open. Throws an
 * `LndError` if the type is invalid.
 */
export function readChannelType(
  request: Pick<lnd.OpenChannelRequest, "commitment_type" | "zero_conf" | "scid_alias" | "private">,
  release: LndRelease,
): ChannelType | undefined {
  const { commitment_type: name, zero_conf, scid_alias } = request;
  if (name === "UNKNOWN_COMMITMENT_TYPE") {
    if (zero_conf) throw new LndError("zeroConfWithoutType");
    return undefined;
  }
  if (name === "LEGACY" || name === "STATIC_REMOTE_KEY") {
    if (!isDeprecatedType(name, release)) return withoutOptions(name);
    throw new LndError(
      hasChange(release, "anchorsRequired") ? "deprecatedChannelType" : "legacyChannelType",
    );
  }
  const commitment = name === "SIMPLE_TAPROOT_FINAL" ? "TAPROOT" : name;
  if (commitment !== "ANCHORS" && commitment !== "TAPROOT" && commitment !== "SIMPLE_TAPROOT") {
    throw new LndError("unsupportedChannelType");
  }
  if (commitment !== "ANCHORS" && !request.private) throw new LndError("publicTaproot");
  return { commitment, wantsZeroConf: zero_conf, wantsAlias: scid_alias };
}

/**
 * Returns the requested type, or else the best that both nodes support. Throws an `LndError` if it
 * is unsupported. Mirrors: lnd funding negotiateCommitmentType.
 */
export function negotiateChannelType(
  ledger: Ledger,
  sides: readonly string[],
  requested: ChannelType | undefined,
  release: LndRelease,
): ChannelType {
  const has = (feature: keyof typeof bits) => bothSupport(ledger, sides, feature);
  if (requested === undefined) {
    if (has("ANCHORS")) return withoutOptions("ANCHORS");
    if (hasChange(release, "anchorsRequired")) throw new LndError("noAnchorSupport");
    return withoutOptions("STATIC_REMOTE_KEY");
  }
  const { commitment, wantsZeroConf, wantsAlias } = requested;
  const lacksZeroConf = wantsZeroConf && !has("zeroConf");
  const lacksAlias = wantsAlias && !has("alias");
  if (!has(commitment) || lacksZeroConf || lacksAlias) {
    throw new LndError("unsupportedChannelType");
  }
  return requested;
}

function withoutOptions(commitment: CommitmentType): ChannelType {
  return { commitment, wantsZeroConf: false, wantsAlias: false };
}
