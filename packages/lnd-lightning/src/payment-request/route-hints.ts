import type { Ledger } from "@leaderlab/ledger";
import { readHex } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { parsePublicKey } from "../encoding/parse-public-key.ts";
import type { HopHint } from "./payment-request.ts";

/** Converts the route hints of a request. Throws LndError for a node id that is not a public key. */
export function readRouteHints(hints: readonly lnd.RouteHint[]): HopHint[][] {
  return hints.map(({ hop_hints }) =>
    hop_hints.map((hop) => ({
      nodeId: parsePublicKey(readHex(hop.node_id)),
      channelId: BigInt(hop.chan_id),
      feeBaseMsat: hop.fee_base_msat,
      feeProportionalMillionths: hop.fee_proportional_millionths,
      cltvExpiryDelta: hop.cltv_expiry_delta,
    })),
  );
}

/** Route hints in the form of lnd's responses. */
export function describeRouteHints(
  hints: readonly (readonly HopHint[])[],
): readonly lnd.RouteHint[] {
  return hints.map((hops) => ({
    hop_hints: hops.map((hop) => ({
      node_id: hop.nodeId.toString("hex"),
      chan_id: String(hop.channelId),
      fee_base_msat: hop.feeBaseMsat,
      fee_proportional_millionths: hop.feeProportionalMillionths,
      cltv_expiry_delta: hop.cltvExpiryDelta,
    })),
  }));
}

/** The route hints of a request with their keys in canonical form. Throws LndError. */
export function checkRouteHints(hints: readonly lnd.RouteHint[]): readonly lnd.RouteHint[] {
  return describeRouteHints(readRouteHints(hints));
}

/**
 * Hints for a node's active private channels with public peers: those with the most inbound balance, until they can
 * carry twice the amount. Mirrors: lnd invoicesrpc.PopulateHopHints.
 */
export function privateHints(ledger: Ledger, identity: string, amountMsat: bigint): HopHint[][] {
  const candidates = ledger
    .channelsOf(identity)
    .filter(({ terms, isActive }) => terms.isPrivate && isActive)
    .map((channel) => ({ channel, inboundMsat: channel.viewOf(identity).remoteMsat }))
    .sort((one, other) => Number(other.inboundMsat - one.inboundMsat));
  const hints: HopHint[][] = [];
  let coveredMsat = 0n;
  for (const { channel, inboundMsat } of candidates) {
    if (amountMsat > 0n && coveredMsat >= 2n * amountMsat) break;
    const peer = channel.peerOf(identity);
    const policy = channel.policies.get(peer);
    if (!policy || !ledger.channelsOf(peer).some(({ isAnnounced }) => isAnnounced)) continue;
    coveredMsat += inboundMsat;
    const hop = {
      nodeId: Buffer.from(peer, "hex"),
      channelId: BigInt(channel.id),
      feeBaseMsat: Number(BigInt.asUintN(32, policy.baseFeeMsat)),
      feeProportionalMillionths: Number(policy.feeRate),
      cltvExpiryDelta: policy.timeLockDelta,
    };
    hints.push([hop]);
  }
  return hints;
}
