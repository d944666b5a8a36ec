import type {
  CustomRecords,
  EdgeProbability,
  HintedChannel,
  Ledger,
  Route,
} from "@leaderlab/ledger";
import { defaultRoutingConfig, type RoutingConfig } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { maxCltvExpiry } from "../htlc/check-limits.ts";
import { encodeRecords } from "../htlc/custom-records.ts";
import { allowsDirectPayments, type LightningNetwork } from "../htlc/lightning-network.ts";
import { type PaymentRoute, type RouteLimits, withPayload } from "../htlc/payment-record.ts";
import type { BlindedPaymentPath } from "../payment-request/payment-request.ts";
import { appendBlindedPath } from "./blinded-route.ts";
import { readPhantomFee } from "./phantom-hop.ts";

/** Describes the route to find. */
export interface RouteQuery extends RouteLimits {
  /** The source node. Default: this node. */
  readonly from?: string;
  readonly to: string;
  readonly amountMsat: bigint;
  readonly finalCltvDelta: number;
  /** Custom records for the payee. */
  readonly records?: CustomRecords | undefined;
  readonly probability?: EdgeProbability;
}

/** A route with its success probability, or the reason why there is none. */
export type FoundPath =
  | { readonly route: PaymentRoute; readonly probability: number }
  | "FAILURE_REASON_NO_ROUTE"
  | "FAILURE_REASON_INSUFFICIENT_BALANCE";

/** The dependencies of a `Pathfinder`. */
export interface PathfinderDeps {
  readonly identity: string;
  readonly network: LightningNetwork;
  readonly blockHeight: () => number;
  /** Whether this process can use its channels. Default: true. */
  readonly canSend?: () => boolean;
  /** Limits the time lock of a query that has no `cltvLimit`. Default: lnd's default. */
  readonly maxExpiryBlocks?: number;
}

/** The size of an onion, and the approximate size of a hop without custom records. */
export const onionSize = { bytes: 1300, hopBytes: 50 } as const;

/** Returns a fake channel id for a direct payment between two nodes. */
export function directChannel(payer: string, payee: string): string {
  return String(sha256(`${payer} ${payee}`).readBigUInt64BE() >> 1n);
}

/** Returns the ledger that carries a network's payments, or undefined while they are direct. */
export function getRoutingLedger(network: LightningNetwork): Ledger | undefined {
  return allowsDirectPayments(network) ? undefined : network.ledger;
}

/**
 * Finds routes from a node. While the network allows direct payments, every route is one hop to the
 * payee.
 */
export class Pathfinder {
  readonly #deps: PathfinderDeps;
  readonly #config: RoutingConfig;

  constructor(deps: PathfinderDeps, config = defaultRoutingConfig) {
    this.#config = config;
    this.#deps = deps;
  }

  async find(query: RouteQuery): Promise<FoundPath> {
    const { blindedPaths = [], records } = query;
    const results =
      blindedPaths.length === 0
        ? [await this.#findUnblinded(query)]
        : await Promise.all(blindedPaths.map((path) => this.#findBlinded(query, path)));
    const [cheapest] = results
      .filter((found) => typeof found !== "string")
      .sort((a, b) => Number(a.route.totalMsat) - Number(b.route.totalMsat));
    if (cheapest === undefined) return results[0] as FoundPath;
    return { ...cheapest, route: withPayload(cheapest.route, { records }) };
  }

  /** Whether the graph says which features a node supports. Direct payments do not need that. */
  knowsFeatures(node: string): boolean {
    const { identity, network } = this.#deps;
    const graph = getRoutingLedger(network)?.gossip.viewOf(identity);
    return graph === undefined || graph.announcementOf(node) !== undefined;
  }

  /**
   * Returns the largest capacity of the known channels between two nodes, or undefined if there are
   * none. Direct payments have capacity 0, which means unknown.
   */
  findCapacity(from: string, to: string): bigint | undefined {
    const { identity, network } = this.#deps;
    const graph = getRoutingLedger(network)?.gossip.viewOf(identity);
    if (graph === undefined) return 0n;
    const channels = graph.channelsOf(from).filter((channel) => channel.peerOf(from) === to);
    return channels.map(({ terms }) => terms.capacity * 1000n).sort((a, b) => Number(b - a))[0];
  }

  /**
   * Builds a route through exactly these nodes, or returns the index of a hop that has no suitable
   * channel.
   */
  async buildRoute(
    nodes: readonly string[],
    query: Pick<RouteQuery, "from" | "amountMsat" | "finalCltvDelta" | "firstChannels">,
  ): Promise<PaymentRoute | number> {
    const { identity, blockHeight, network } = this.#deps;
    const { from = identity } = query;
    const ledger = getRoutingLedger(network);
    if (ledger === undefined) {
      if (from !== identity) return nodes.length - 1;
      const amountMsat = query.amountMsat || 1n;
      const found = await this.#findDirect({
        ...query,
        amountMsat,
        to: nodes[0] ?? "",
        feeMsat: "0",
      });
      return typeof found === "string" || nodes.length > 1 ? nodes.length - 1 : found.route;
    }
    const finalExpiry = blockHeight() + query.finalCltvDelta;
    const built = ledger.buildRoute({ ...query, viewer: identity, from, nodes, finalExpiry });
    return typeof built === "number" ? built : { ...toPaymentRoute(built), source: from };
  }

  async #findUnblinded(query: RouteQuery): Promise<FoundPath> {
    const { identity, network, blockHeight } = this.#deps;
    const availableBytes = onionSize.bytes - encodeRecords(query.records ?? {}).length;
    const maxHops = Math.floor(availableBytes / onionSize.hopBytes);
    const ledger = getRoutingLedger(network);
    if (ledger === undefined)
      return maxHops > 0 ? this.#findDirect(query) : "FAILURE_REASON_NO_ROUTE";
    if ((query.from ?? identity) === identity && this.#deps.canSend?.() === false)
      return "FAILURE_REASON_INSUFFICIENT_BALANCE";
    const height = blockHeight();
    const maxBlocks = this.#deps.maxExpiryBlocks ?? maxCltvExpiry;
    const found = ledger.findRoute({
      ...query,
      viewer: identity,
      from: query.from ?? identity,
      finalExpiry: height + query.finalCltvDelta,
      maxExpiry: height + (query.cltvLimit || maxBlocks),
      feeLimitMsat: BigInt(query.feeMsat),
      maxHops,
      minProbability: this.#config.minProbability,
      attemptCost: this.#config.attemptCost,
      lastHop: query.lastHop || undefined,
      firstChannels: query.firstChannels?.length ? query.firstChannels : undefined,
      hints: hintedChannels(query),
    });
    if (found === "noRoute") return "FAILURE_REASON_NO_ROUTE";
    if (found === "insufficientBalance") return "FAILURE_REASON_INSUFFICIENT_BALANCE";
    return { route: toPaymentRoute(found), probability: found.probability };
  }

  async #findDirect(query: RouteQuery): Promise<FoundPath> {
    const { identity, network, blockHeight } = this.#deps;
    const { from = identity, amountMsat, firstChannels = [] } = query;
    const hint = hintedChannels(query).find((hop) => readPhantomFee(hop.channelId) !== undefined);
    const [to, feeMsat] = [hint?.from ?? query.to, hint?.policy.baseFeeMsat ?? 0n];
    const chanId = directChannel(from, to);
    const isAllowed = to !== from && (firstChannels.length === 0 || firstChannels.includes(chanId));
    // lnd reports a lack of channels as insufficient balance.
    if (!network.directPayments || !isAllowed || !(await network.find(to)))
      return "FAILURE_REASON_INSUFFICIENT_BALANCE";
    const probability = query.probability?.({ from, to, capacityMsat: 0n }, amountMsat) ?? 1;
    if (probability < this.#config.minProbability || (query.lastHop || from) !== from)
      return "FAILURE_REASON_NO_ROUTE";
    if (hint && feeMsat > BigInt(query.feeMsat)) return "FAILURE_REASON_NO_ROUTE";
    const [forwardMsat, expiry] = [String(amountMsat), blockHeight() + query.finalCltvDelta];
    const hops = [{ chanId, pubKey: to, forwardMsat, expiry }];
    if (hint) hops.push({ chanId: hint.channelId, pubKey: hint.to, forwardMsat, expiry });
    const totalMsat = String(amountMsat + feeMsat);
    return { route: { hops, totalMsat, totalTimeLock: expiry }, probability };
  }

  /**
   * Finds a route to a blinded path's introduction node, including the path's fees and time lock.
   */
  async #findBlinded(query: RouteQuery, path: BlindedPaymentPath): Promise<FoundPath> {
    const { amountMsat, from = this.#deps.identity } = query;
    const nodes = path.hops.map(({ node }) => node);
    const [introduction = "", next] = nodes;
    const feeMsat =
      BigInt(path.baseFeeMsat) + (amountMsat * BigInt(path.feeRate) + 999_999n) / 1_000_000n;
    // Mission control blames the last pair for any failure inside the path.
    const lastPair = { from: nodes.at(-2) ?? "", to: nodes.at(-1) ?? "", capacityMsat: 0n };
    const isUsable =
      amountMsat >= BigInt(path.minHtlcMsat) &&
      amountMsat <= BigInt(path.maxHtlcMsat) &&
      (query.probability?.(lastPair, amountMsat) ?? 1) >= this.#config.minProbability;
    if (introduction === from || (next !== undefined && !isUsable))
      return "FAILURE_REASON_NO_ROUTE";
    const found = await this.#findUnblinded({
      ...query,
      to: introduction,
      amountMsat: amountMsat + feeMsat,
      feeMsat: String(BigInt(query.feeMsat) - feeMsat),
      finalCltvDelta: path.cltvDelta,
    });
    if (typeof found === "string") return found;
    return { ...found, route: appendBlindedPath(found.route, path, amountMsat) };
  }
}

function hintedChannels({ hints = [], to }: RouteQuery): readonly HintedChannel[] {
  return hints.flatMap(({ hop_hints }) =>
    hop_hints.map((hop, index) => ({
      channelId: hop.chan_id,
      from: hop.node_id,
      to: hop_hints[index + 1]?.node_id ?? to,
      policy: {
        baseFeeMsat: BigInt(hop.fee_base_msat),
        feeRate: BigInt(hop.fee_proportional_millionths),
        timeLockDelta: hop.cltv_expiry_delta,
      },
    })),
  );
}

function toPaymentRoute({ hops, totalMsat, totalTimeLock }: Route): PaymentRoute {
  return {
    totalMsat: String(totalMsat),
    totalTimeLock,
    hops: hops.map(({ channelId, to, forwardMsat, expiry }) => ({
      chanId: channelId,
      pubKey: to,
      forwardMsat: String(forwardMsat),
      expiry,
    })),
  };
}
