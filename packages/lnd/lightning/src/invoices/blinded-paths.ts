import type { Random } from "@leaderlab/clock";
import type { Channel, ChannelPolicy, Ledger } from "@leaderlab/ledger";
import { hasChange, LndError, type LndRelease, type RoutingConfig } from "@leaderlab/lnd-node";
import { publicKeyOf } from "@leaderlab/lnd-node/crypto";
import type * as lnd from "@leaderlab/proto/lnd";
import { readVertex } from "../htlc/check-limits.ts";
import { encodeHopHint } from "../payment-request/encode-payment-request.ts";
import type { BlindedPaymentPath, HopHint } from "../payment-request/payment-request.ts";
import { maskHop } from "../routing/blinded-route.ts";
import { type HopPolicy, planBlindedPolicies } from "./blinded-policies.ts";

/** Describes the invoice that blinded paths are built for. */
export interface BlindedPathOptions {
  readonly identity: string;
  readonly release: LndRelease;
  readonly ledger: Ledger | undefined;
  readonly random: Pick<Random, "nextBytes">;
  readonly config: lnd.BlindedPathConfig | null;
  /** The node's settings, which `config` overrides. */
  readonly blinding: RoutingConfig["blinding"];
  readonly amountMsat: bigint;
  readonly paymentAddr: Buffer;
  readonly finalCltvDelta: number;
}

/** A node that forwards towards the payee. */
interface Relay {
  readonly node: string;
  readonly channel: Channel;
  readonly policy: ChannelPolicy;
}

/** The search stops expanding once it has this many candidate paths. */
const maxCandidates = 2000;
const routeBlindingBit = 25;

/**
 * Builds an invoice's blinded paths, shortest first. Throws an `LndError` if there are none.
 * Mirrors: lnd BuildBlindedPaymentPaths.
 */
export function buildBlindedPaths(options: BlindedPathOptions): readonly BlindedPaymentPath[] {
  const limits = readLimits(options);
  const relayPaths = findRelays(options, limits, routeBlindingBit).slice(0, limits.maxPaths);
  if (relayPaths.length === 0) throw new LndError("noBlindedRoutes");
  const paths = relayPaths.flatMap((relays) => {
    const policies = planBlindedPolicies(
      relays.map(({ policy }) => policy),
      limits.hops,
      options.amountMsat,
      options.blinding.margin,
    );
    if (policies === undefined) return [];
    const path = blind(relays, policies, options);
    return Math.max(path.baseFeeMsat, path.feeRate) < 2 ** 32 ? [path] : [];
  });
  if (paths.length === 0) throw new LndError("noUsableBlindedPath");
  return paths;
}

function readLimits({ config, blinding }: BlindedPathOptions) {
  const {
    min_num_real_hops = blinding.minRealHops,
    num_hops = blinding.hops,
    max_num_paths = blinding.maxPaths,
  } = config ?? {};
  const incomingChannels = config?.incoming_channel_list ?? [];
  if (max_num_paths === 0) throw new LndError("noBlindedPathsWanted");
  const omitted = config?.node_omission_list.map(readVertex) ?? [];
  // lnd truncates both values to 8 bits.
  const [realHops, hops] = [
    min_num_real_hops & 0xff,
    Math.max(num_hops & 0xff, incomingChannels.length),
  ];
  if (realHops < incomingChannels.length)
    throw new LndError("blindedChainTooLong", realHops, incomingChannels.length);
  if (realHops > hops) throw new LndError("blindedHopsTooFew");
  if (hops >= maxBlindedHops) throw new LndError("tooManyBlindedHops", hops + 1, maxBlindedHops);
  return { realHops, hops, maxPaths: max_num_paths & 0xff, omitted, incomingChannels };
}

/** The maximum number of hops that fit into one field of a payment request. */
const maxBlindedHops = 6;

/**
 * Searches backwards from the payee, over nodes that announce a feature. An introduction node needs
 * a second channel through which payers can reach it.
 */
export function findRelays(
  { identity, ledger, amountMsat }: Pick<BlindedPathOptions, "identity" | "ledger" | "amountMsat">,
  { realHops, hops, omitted, incomingChannels }: ReturnType<typeof readLimits>,
  featureBit: number,
): readonly (readonly Relay[])[] {
  const graph = ledger?.gossip.viewOf(identity);
  const graphChannels = (node: string) => graph?.channelsOf(node) ?? [];
  const candidates: (readonly Relay[])[] = [[]];
  for (const relays of candidates) {
    if (relays.length >= hops || candidates.length >= maxCandidates) break;
    const next = relays[0]?.node ?? identity;
    const requiredChannel = incomingChannels[relays.length];
    const channels = graphChannels(next).filter(
      ({ id }) => requiredChannel === undefined || id === requiredChannel,
    );
    if (requiredChannel !== undefined && channels.length === 0)
      throw new LndError("blindedChannelUnknown", requiredChannel, next);
    const excluded = [identity, ...omitted, ...relays.map(({ node }) => node)];
    for (const channel of channels) {
      const node = channel.peerOf(next);
      const policy = graph?.policyOf(channel, node);
      if (!policy || excluded.includes(node) || amountMsat > channel.terms.capacity * 1000n)
        continue;
      if (graph?.announcementOf(node)?.features.includes(featureBit))
        candidates.push([{ node, channel, policy }, ...relays]);
    }
  }
  return candidates.filter(
    ({ length, 0: first }) =>
      length >= realHops &&
      (length === incomingChannels.length || graphChannels(first?.node ?? "").length > 1),
  );
}

/** Blinds a path and aggregates its policies (BOLT 4). Hops after the relays are dummies. */
function blind(
  relays: readonly Relay[],
  policies: readonly HopPolicy[],
  options: BlindedPathOptions,
): BlindedPaymentPath {
  const { identity, random } = options;
  const randomKey = () => publicKeyOf(random.nextBytes(32)).toString("hex");
  const isFree = (index: number) =>
    index >= relays.length && hasChange(options.release, "freeDummyHops");
  const hints = policies.map(
    (policy, index): HopHint => ({
      nodeId: Buffer.from(relays[index]?.node ?? identity, "hex"),
      channelId: BigInt(relays[index]?.channel.forwardingIdAt(relays[index].node) ?? 0),
      feeBaseMsat: isFree(index) ? 0 : policy.baseFeeMsat,
      feeProportionalMillionths: isFree(index) ? 0 : policy.feeRate,
      cltvExpiryDelta: policy.timeLockDelta,
    }),
  );
  // Older releases add millionths in 32 bits, so a total above 4,294 wraps around, and the path asks too little.
  const modulus = hasChange(options.release, "blindedFeeOverflow") ? Infinity : 2 ** 32;
  const aggregateFee = (getFee: (hint: HopHint) => number) =>
    hints.reduceRight((sum, hint) => {
      const millionths = (getFee(hint) + sum) * 1e6 + sum * hint.feeProportionalMillionths;
      return Math.floor(((millionths + 999_999) % modulus) / 1e6);
    }, 0);
  const blindingPoint = randomKey();
  const finalHopData = Buffer.concat([Buffer.from(identity, "hex"), options.paymentAddr]);
  return {
    baseFeeMsat: aggregateFee((hint) => hint.feeBaseMsat),
    feeRate: aggregateFee((hint) => hint.feeProportionalMillionths),
    cltvDelta: hints.reduce((sum, hint) => sum + hint.cltvExpiryDelta, options.finalCltvDelta),
    minHtlcMsat: String(Math.max(0, ...policies.map((policy) => policy.minHtlcMsat))),
    maxHtlcMsat: String(
      policies.length === 0 ? 0 : Math.min(...policies.map((policy) => policy.maxHtlcMsat)),
    ),
    blindingPoint,
    hops: [...hints.map(encodeHopHint), finalHopData].map((data, position) => ({
      node: position === 0 ? (relays[0]?.node ?? identity) : randomKey(),
      data: maskHop(data, blindingPoint, position).toString("hex"),
    })),
  };
}
