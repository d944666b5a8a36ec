import type { Channel } from "../channels/channel.ts";
import type { HtlcAmount } from "../events.ts";
import { forwardingFee } from "../routes/route.ts";
import type { ChannelLookup } from "../routes/route-graph.ts";
import type { Forwarder } from "./htlc-progress.ts";
import { type HtlcRefusal, linkRefusals, plainRefusal } from "./htlc-refusal.ts";

/** An HTLC that a node is about to offer. */
export interface HtlcOffer {
  readonly node: string;
  readonly channelId: string;
  readonly outgoing: HtlcAmount;
  /** Undefined for the payer. */
  readonly incoming: (HtlcAmount & { readonly channel: Channel }) | undefined;
  readonly forwarder: Forwarder | undefined;
  readonly height: number;
}

/** An outgoing HTLC must expire after more than `least` and at most `most` blocks: lnd's defaults. */
const expiryBlocks = { least: 3, most: 2016 } as const;

/**
 * The channel that takes an HTLC, or why none does. A forwarding node falls back on its other channels to the same
 * peer. Mirrors: lnd htlcswitch.Switch.
 */
export function chooseChannel(lookup: ChannelLookup, offer: HtlcOffer): Channel | HtlcRefusal {
  const { node, incoming, forwarder } = offer;
  if (incoming && forwarder?.rejectsForwards) return linkRefusals.forwardsDisabled;
  const requested = lookup.channelOf(offer.channelId);
  if (requested?.has(node) !== true || !isUp(requested)) return plainRefusal("UNKNOWN_NEXT_PEER");
  const isCircular = (channel: Channel) =>
    channel === incoming?.channel && !forwarder?.allowsCircularRoutes;
  if (isCircular(requested)) return linkRefusals.circular;
  const refusal = refusalOf(requested, offer);
  if (refusal === undefined) return requested;
  if (incoming === undefined) return refusal;
  const parallel = lookup.channelsOf(node).filter((one) => one.has(requested.peerOf(node)));
  return parallel.find((one) => isUp(one) && !isCircular(one) && !refusalOf(one, offer)) ?? refusal;
}

function isUp(channel: Channel): boolean {
  return channel.status === "open" && channel.isActive;
}

/** Checks the channel's policy and balance, in lnd's order. */
function refusalOf(channel: Channel, offer: HtlcOffer): HtlcRefusal | undefined {
  const { node, incoming, height } = offer;
  const { amountMsat, timeLock } = offer.outgoing;
  const policy = channel.policies.get(node);
  if (policy === undefined) return plainRefusal("UNKNOWN_NEXT_PEER");
  if (incoming !== undefined) {
    const feeMsat = forwardingFee(incoming.channel.policies.get(node), policy, amountMsat);
    if (incoming.amountMsat < amountMsat + feeMsat) return plainRefusal("FEE_INSUFFICIENT");
  }
  if (amountMsat <= 0n || amountMsat < policy.minHtlcMsat) {
    return plainRefusal("AMOUNT_BELOW_MINIMUM");
  }
  if (amountMsat > policy.maxHtlcMsat) return linkRefusals.exceedsMax;
  if (timeLock <= height + expiryBlocks.least) return plainRefusal("EXPIRY_TOO_SOON");
  if (timeLock > height + expiryBlocks.most) return plainRefusal("EXPIRY_TOO_FAR");
  if (amountMsat > channel.spendableOf(node)) return linkRefusals.noBandwidth;
  const isTooClose = incoming !== undefined && incoming.timeLock < timeLock + policy.timeLockDelta;
  return isTooClose ? plainRefusal("INCORRECT_CLTV_EXPIRY") : undefined;
}
