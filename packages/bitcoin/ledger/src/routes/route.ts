import { type ChannelPolicy, feeOf, inboundFee } from "../channels/policy.ts";

/** Hex-encoded custom TLV records, keyed by type. */
export type CustomRecords = Readonly<Record<string, string>>;

/** One channel of a route, and the node that it leads to. */
export interface RouteHop {
  readonly channelId: string;
  readonly to: string;
  /** The amount that the node forwards, or receives if it is the payee. */
  readonly forwardMsat: bigint;
  /** The node's forwarding fee. */
  readonly feeMsat: bigint;
  /** The expiry height of the outgoing HTLC, or of the incoming one at the last hop. */
  readonly expiry: number;
  /** Custom records in this node's onion payload. */
  readonly records?: CustomRecords | undefined;
}

/** The path of a payment. */
export interface Route {
  readonly hops: readonly RouteHop[];
  /** The amount sent, including all fees. */
  readonly totalMsat: bigint;
  /** The block height at which the first HTLC expires. */
  readonly totalTimeLock: number;
}

/** One direction of a channel, as the payer sees it. */
export interface RouteEdge {
  readonly channelId: string;
  readonly from: string;
  readonly to: string;
  readonly policy: ChannelPolicy;
  /** The policy of `to`, for its inbound fee. */
  readonly inbound: ChannelPolicy | undefined;
  readonly capacityMsat: bigint;
  /** The amount that can be sent now. Only known for the payer's own channels. */
  readonly bandwidthMsat: bigint | undefined;
}

/**
 * A partial route that ends at the payee. Routes are built backwards, because fees depend on the
 * amount forwarded.
 */
export interface RouteTail extends Route {
  /** Undefined while it has no hops. */
  readonly firstEdge?: RouteEdge;
}

/** Adds an edge to the front of a partial route, without checking that it can carry the amount. */
export function prepend(edge: RouteEdge, tail: RouteTail): RouteTail {
  const { totalMsat: forwardMsat, totalTimeLock: expiry, firstEdge: next } = tail;
  const feeMsat = next === undefined ? 0n : forwardingFee(edge.inbound, next.policy, forwardMsat);
  return {
    firstEdge: edge,
    hops: [{ channelId: edge.channelId, to: edge.to, forwardMsat, feeMsat, expiry }, ...tail.hops],
    totalMsat: forwardMsat + feeMsat,
    totalTimeLock: expiry + (next?.policy.timeLockDelta ?? 0),
  };
}

/**
 * Returns a node's total fee for forwarding between two channels. An inbound discount never makes
 * it negative.
 */
export function forwardingFee(
  inbound: ChannelPolicy | undefined,
  outbound: ChannelPolicy,
  forwardMsat: bigint,
): bigint {
  const outboundMsat = feeOf(outbound, forwardMsat);
  const total = outboundMsat + (inbound ? inboundFee(inbound, forwardMsat + outboundMsat) : 0n);
  return total > 0n ? total : 0n;
}

/** Whether an edge can carry an amount, as far as the payer can tell. */
export function canCarry({ policy, bandwidthMsat }: RouteEdge, amountMsat: bigint): boolean {
  if (amountMsat < policy.minHtlcMsat || amountMsat > policy.maxHtlcMsat) return false;
  return bandwidthMsat === undefined ? !policy.isDisabled : amountMsat <= bandwidthMsat;
}

/** Returns a key for one direction of a channel. */
export function directionOf(channelId: string, from: string): string {
  return `${channelId}:${from}`;
}
