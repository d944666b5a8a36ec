import type { Channel } from "../channels/channel.ts";
import { forwardingFee } from "../routes/route.ts";
import type { ChannelLookup } from "../routes/route-graph.ts";
import type { Forwarder, HtlcAmount } from "./htlc-progress.ts";
import { type HtlcRefusal, linkRefusals, refusalFromCode } from "./htlc-refusal.ts";

/** An HTLC that a node is about to offer. */
export interface HtlcOffer {
  readonly node: string;
  readonly channelId: string;
  readonly outgoing: HtlcAmount;
  /** The incoming HTLC, or undefined if the node is the payer. */
  readonly incoming: (HtlcAmount & { readonly channel: Channel }) | undefined;
  readonly forwarder: Forwarder | undefined;
  readonly height: number;
}

/**
 * lnd's default bounds on how many blocks away an outgoing HTLC's expiry may be. `min` is
 * exclusive.
 */
const expiryBlocks = { min: 3, max: 2016 } as const;

/**
 * Returns the channel that will carry an HTLC, or the reason it is rejected. A forwarding node
 * falls back to its other channels with the same peer. Mirrors: lnd htlcswitch.Switch.
 */
export function chooseChannel(lookup: ChannelLookup, offer: HtlcOffer): Channel | HtlcRefusal {
  const { node, incoming, forwarder } = offer;
  if (incoming && forwarder?.rejectsForwards) return linkRefusals.forwardsDisabled;
  const requested = incoming
    ? findNextChannel(lookup, node, offer.channelId)
    : lookup.channelOf(offer.channelId);
  if (requested?.has(node) !== true || !requested.hasLink(node))
    return refusalFromCode("UNKNOWN_NEXT_PEER");
  const isCircular = (channel: Channel) =>
    channel === incoming?.channel && !forwarder?.allowsCircularRoutes;
  if (isCircular(requested)) return linkRefusals.circular;
  const refusal = checkChannel(requested, offer);
  if (refusal === undefined) return requested;
  if (incoming === undefined) return refusal;
  const parallelChannels = lookup
    .channelsOf(node)
    .filter((channel) => channel.has(requested.peerOf(node)));
  return (
    parallelChannels.find(
      (channel) => channel.hasLink(node) && !isCircular(channel) && !checkChannel(channel, offer),
    ) ?? refusal
  );
}

/**
 * Returns the channel that an ID in a route means to the node that forwards. Mirrors: lnd
 * htlcswitch getLinkByMapping.
 */
export function findNextChannel(
  lookup: ChannelLookup,
  node: string,
  id: string,
): Channel | undefined {
  const channel = lookup.channelOf(id);
  if (channel?.has(node) && !channel.terms.requiresAlias) return channel;
  return lookup
    .channelsOf(node)
    .find(({ terms, aliases }) => terms.hasAliases && aliases.get(node) === id);
}

/** Checks the channel's policy and balance, in lnd's order. */
function checkChannel(channel: Channel, offer: HtlcOffer): HtlcRefusal | undefined {
  const { node, incoming, height } = offer;
  const { amountMsat, timeLock } = offer.outgoing;
  const maxBlocks = offer.forwarder?.maxExpiryBlocks ?? expiryBlocks.max;
  const policy = channel.policies.get(node);
  if (policy === undefined) return refusalFromCode("UNKNOWN_NEXT_PEER");
  if (incoming !== undefined) {
    const feeMsat = forwardingFee(incoming.channel.policies.get(node), policy, amountMsat);
    if (incoming.amountMsat < amountMsat + feeMsat) return refusalFromCode("FEE_INSUFFICIENT");
  }
  if (amountMsat <= 0n || amountMsat < policy.minHtlcMsat) {
    return refusalFromCode("AMOUNT_BELOW_MINIMUM");
  }
  if (amountMsat > policy.maxHtlcMsat) return linkRefusals.exceedsMax;
  if (timeLock <= height + expiryBlocks.min) return refusalFromCode("EXPIRY_TOO_SOON");
  if (timeLock > height + maxBlocks) return refusalFromCode("EXPIRY_TOO_FAR");
  if (amountMsat > channel.spendableOf(node)) return linkRefusals.noBandwidth;
  if (incoming === undefined) return undefined;
  const delta = incoming.timeLock - timeLock;
  if (delta < policy.timeLockDelta) return refusalFromCode("INCORRECT_CLTV_EXPIRY");
  return delta > maxBlocks ? refusalFromCode("EXPIRY_TOO_FAR") : undefined;
}
