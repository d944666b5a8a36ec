import { type ChannelPolicy, feeOf, inboundFeeOf } from "./policy.ts";

/** Custom records by type, in hexadecimal. */
export type CustomRecords = Readonly<Record<string, string>>;

/** One channel of a route, and the node at its end. */
export interface RouteHop {
  readonly channelId: string;
  readonly to: string;
  /** What the node forwards, or keeps when it is the payee. */
  readonly forwardMsat: bigint;
  /** What the node keeps for forwarding. */
  readonly feeMsat: bigint;
  /** The block height at which the next HTLC expires; the payee's own for the last hop. */
  readonly expiry: number;
  /** For this node, inside the onion. */
  readonly records?: CustomRecords | undefined;
}

/** The channels that a payment takes. */
export interface Route {
  readonly hops: readonly RouteHop[];
  /** With all fees. */
  readonly totalMsat: bigint;
  /** The block height at which the first HTLC expires. */
  readonly totalTimeLock: number;
}

/** One direction of a channel, as a payer knows it. */
export interface RouteEdge {
  readonly channelId: string;
  readonly from: string;
  readonly to: string;
  readonly policy: ChannelPolicy;
  /** The policy of `to`, for its inbound fee. */
  readonly inbound: ChannelPolicy | undefined;
  readonly capacityMsat: bigint;
  /** What can be sent now; known only for the payer's own channels. */
  readonly bandwidthMsat: bigint | undefined;
}

/** The end of a route. Routes grow from the payee backwards, because fees depend on what is forwarded. */
export interface RouteTail extends Route {
  /** Undefined while it has no hops. */
  readonly firstEdge?: RouteEdge;
}

/** The tail with one more channel in front, whether or not that can carry the amount. */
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

/** What a node charges between two of its channels. An inbound discount never makes it negative. */
export function forwardingFee(
  inbound: ChannelPolicy | undefined,
  outbound: ChannelPolicy,
  forwardMsat: bigint,
): bigint {
  const outboundMsat = feeOf(outbound, forwardMsat);
  const total = outboundMsat + (inbound ? inboundFeeOf(inbound, forwardMsat + outboundMsat) : 0n);
  return total > 0n ? total : 0n;
}

/** Whether an HTLC fits, as far as the payer can know. */
export function canCarry({ policy, bandwidthMsat }: RouteEdge, amountMsat: bigint): boolean {
  if (amountMsat < policy.minHtlcMsat || amountMsat > policy.maxHtlcMsat) return false;
  return bandwidthMsat === undefined ? !policy.isDisabled : amountMsat <= bandwidthMsat;
}

/** Names one direction of a channel. */
export function directionOf(channelId: string, from: string): string {
  return `${channelId}:${from}`;
}
