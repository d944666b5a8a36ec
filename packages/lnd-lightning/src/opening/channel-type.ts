import type { ChannelProposal, CommitmentType, Ledger } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";

/** The feature bit that both nodes must announce. */
const bits = {
  STATIC_REMOTE_KEY: 12,
  ANCHORS: 23,
  alias: 47,
  zeroConf: 51,
  TAPROOT: 81,
  SIMPLE_TAPROOT: 181,
} as const;

/** A channel's commitments, and the options that are part of its type. */
export type ChannelType = Pick<ChannelProposal, "commitment" | "wantsZeroConf" | "wantsAlias">;

/** Whether two nodes announce a feature. */
export function bothSupport(
  ledger: Ledger,
  sides: readonly string[],
  feature: keyof typeof bits,
): boolean {
  return sides.every((side) => ledger.nodeOf(side)?.features?.includes(bits[feature]));
}

/** The type that a request asks for; undefined: any. Throws LndError. */
export function readChannelType(
  request: Pick<lnd.OpenChannelRequest, "commitment_type" | "zero_conf" | "scid_alias" | "private">,
): ChannelType | undefined {
  const { commitment_type: name, zero_conf, scid_alias } = request;
  if (name === "UNKNOWN_COMMITMENT_TYPE") {
    if (zero_conf) throw new LndError("zeroConfWithoutType");
    return undefined;
  }
  if (name === "LEGACY") throw new LndError("legacyChannel");
  if (name === "STATIC_REMOTE_KEY") return plain(name);
  const commitment = name === "SIMPLE_TAPROOT_FINAL" ? "TAPROOT" : name;
  if (commitment !== "ANCHORS" && commitment !== "TAPROOT" && commitment !== "SIMPLE_TAPROOT") {
    throw new LndError("unsupportedChannelType");
  }
  if (commitment !== "ANCHORS" && !request.private) throw new LndError("publicTaproot");
  return { commitment, wantsZeroConf: zero_conf, wantsAlias: scid_alias };
}

/** The wanted type, or the best one of two nodes. Throws LndError. Mirrors: lnd funding negotiateCommitmentType. */
export function agreeOnType(
  ledger: Ledger,
  sides: readonly string[],
  wanted: ChannelType | undefined,
): ChannelType {
  const has = (feature: keyof typeof bits) => bothSupport(ledger, sides, feature);
  if (wanted === undefined) return plain(has("ANCHORS") ? "ANCHORS" : "STATIC_REMOTE_KEY");
  const { commitment, wantsZeroConf, wantsAlias } = wanted;
  if (!has(commitment) || (wantsZeroConf && !has("zeroConf")) || (wantsAlias && !has("alias"))) {
    throw new LndError("unsupportedChannelType");
  }
  return wanted;
}

function plain(commitment: CommitmentType): ChannelType {
  return { commitment, wantsZeroConf: false, wantsAlias: false };
}
