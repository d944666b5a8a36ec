import type { Ledger } from "@leaderlab/ledger";
import { readHex } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { parsePublicKey } from "../encoding/parse-public-key.ts";
import type { HopHint } from "./payment-request.ts";

/** Reads route hints from an RPC request. Throws an `LndError` for an invalid node id. */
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

/** Converts route hints to their RPC messages. */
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

/** Validates route hints and normalizes their keys. Throws an `LndError` for an invalid node id. */
export function checkRouteHints(hints: readonly lnd.RouteHint[]): readonly lnd.RouteHint[] {
  return describeRouteHints(readRouteHints(hints));
}

/**
 * Builds route hints for a node's active private channels with public peers. Picks the channels
 * with the most inbound liquidity, until they cover twice the amount. Mirrors: lnd
 * invoicesrpc.PopulateHopHints.
 */
export function privateHints(ledger: Ledger, identity: string, amountMsat: bigint): HopHint[][] {
  const candidates = ledger
    .channelsOf(identity)
    .filter(({ terms, isActive }) => terms.isPrivate && isActive)
    .map((channel) => ({ channel, inboundMsat: channel.viewOf(identity).remoteMsat }))
    .sort((a, b) => Number(b.inboundMsat - a.inboundMsat));
  const hints: HopHint[][] = [];
  let coveredMsat = 0n;
  for (const { channel, inboundMsat } of candidates) {
    if (amountMsat > 0n && coveredMsat >= 2n * amountMsat) break;
    const peer = channel.peerOf(identity);
    const policy = channel.policies.get(peer);
    if (!policy || !ledger.gossip.viewOf(identity).isPublic(peer)) continue;
    coveredMsat += inboundMsat;
    const hop = {
      nodeId: Buffer.from(peer, "hex"),
      channelId: BigInt(channel.forwardingIdAt(peer)),
      feeBaseMsat: Number(BigInt.asUintN(32, policy.baseFeeMsat)),
      feeProportionalMillionths: Number(policy.feeRate),
      cltvExpiryDelta: policy.timeLockDelta,
    };
    hints.push([hop]);
  }
  return hints;
}
