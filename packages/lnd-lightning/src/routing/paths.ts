import type {
  CustomRecords,
  EdgeProbability,
  HintedChannel,
  Ledger,
  Route,
} from "@leaderlab/ledger";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { maxCltvExpiry } from "../htlc/check-limits.ts";
import { encodeRecords } from "../htlc/custom-records.ts";
import type { LightningNetwork } from "../htlc/lightning-network.ts";
import { type PaymentRoute, type RouteLimits, withPayload } from "../htlc/payment-record.ts";
import type { BlindedPaymentPath } from "../payment-request/payment-request.ts";
import { appendBlindedPath } from "./blinded-route.ts";

/** The route that is wanted. */
export interface PathOrder extends RouteLimits {
  /** Default: this node. */
  readonly from?: string;
  readonly to: string;
  readonly amountMsat: bigint;
  readonly finalCltvDelta: number;
  /** For the payee. */
  readonly records?: CustomRecords | undefined;
  readonly probability?: EdgeProbability;
}

/** A route with its chance of success, or why there is none. */
export type FoundPath =
  | { readonly route: PaymentRoute; readonly probability: number }
  | "FAILURE_REASON_NO_ROUTE"
  | "FAILURE_REASON_INSUFFICIENT_BALANCE";

/** What paths need. */
export interface PathsParts {
  readonly identity: string;
  readonly network: LightningNetwork;
  readonly blockHeight: () => number;
}

/** The room in an onion, and about what each hop takes without custom records. */
export const onionSize = { bytes: 1300, hopBytes: 50 } as const;

/** The id of the channel between two nodes that have none. */
export function directChannel(payer: string, payee: string): string {
  return String(sha256(`${payer} ${payee}`).readBigUInt64BE() >> 1n);
}

/** A network's ledger, once it has channels. */
export function ledgerWithChannels({ ledger }: LightningNetwork): Ledger | undefined {
  return ledger !== undefined && ledger.channels.length > 0 ? ledger : undefined;
}

/** The routes from a node to others: over channels, or directly as long as the network has none. */
export class Paths {
  readonly #parts: PathsParts;

  constructor(parts: PathsParts) {
    this.#parts = parts;
  }

  async find(order: PathOrder): Promise<FoundPath> {
    const { blindedPaths = [], records } = order;
    const all =
      blindedPaths.length === 0
        ? [await this.#findPlain(order)]
        : await Promise.all(blindedPaths.map((path) => this.#findBlinded(order, path)));
    const [cheapest] = all
      .filter((found) => typeof found !== "string")
      .sort((one, other) => Number(one.route.totalMsat) - Number(other.route.totalMsat));
    if (cheapest === undefined) return all[0] as FoundPath;
    return { ...cheapest, route: withPayload(cheapest.route, { records }) };
  }

  /** A route through exactly these nodes, or the index of a hop for which no channel fits. */
  async through(
    nodes: readonly string[],
    order: Pick<PathOrder, "amountMsat" | "finalCltvDelta" | "firstChannels">,
  ): Promise<PaymentRoute | number> {
    const { identity: from, blockHeight, network } = this.#parts;
    const ledger = ledgerWithChannels(network);
    if (ledger === undefined) {
      const amountMsat = order.amountMsat || 1n;
      const found = await this.#findDirect({
        ...order,
        amountMsat,
        to: nodes[0] ?? "",
        feeMsat: "0",
      });
      return typeof found === "string" || nodes.length > 1 ? nodes.length - 1 : found.route;
    }
    const finalExpiry = blockHeight() + order.finalCltvDelta;
    const built = ledger.buildRoute({ ...order, from, nodes, finalExpiry });
    return typeof built === "number" ? built : storedRoute(built);
  }

  async #findPlain(order: PathOrder): Promise<FoundPath> {
    const { identity, network, blockHeight } = this.#parts;
    const room = onionSize.bytes - encodeRecords(order.records ?? {}).length;
    const maxHops = Math.floor(room / onionSize.hopBytes);
    const ledger = ledgerWithChannels(network);
    if (ledger === undefined)
      return maxHops > 0 ? this.#findDirect(order) : "FAILURE_REASON_NO_ROUTE";
    const height = blockHeight();
    const found = ledger.findRoute({
      ...order,
      viewer: identity,
      from: order.from ?? identity,
      finalExpiry: height + order.finalCltvDelta,
      maxExpiry: height + (order.cltvLimit || maxCltvExpiry),
      feeLimitMsat: BigInt(order.feeMsat),
      maxHops,
      lastHop: order.lastHop || undefined,
      firstChannels: order.firstChannels?.length ? order.firstChannels : undefined,
      hints: hintedChannels(order),
    });
    if (found === "noRoute") return "FAILURE_REASON_NO_ROUTE";
    if (found === "insufficientBalance") return "FAILURE_REASON_INSUFFICIENT_BALANCE";
    return { route: storedRoute(found), probability: found.probability };
  }

  async #findDirect(order: PathOrder): Promise<FoundPath> {
    const { identity, network, blockHeight } = this.#parts;
    const { from = identity, to, amountMsat, firstChannels = [] } = order;
    const chanId = directChannel(from, to);
    const isAllowed = to !== from && (firstChannels.length === 0 || firstChannels.includes(chanId));
    // Without a channel lnd has no balance to pay from.
    if (!isAllowed || !(await network.find(to))) return "FAILURE_REASON_INSUFFICIENT_BALANCE";
    const probability = order.probability?.({ from, to, capacityMsat: 0n }, amountMsat) ?? 1;
    if (probability === 0 || (order.lastHop || from) !== from) return "FAILURE_REASON_NO_ROUTE";
    const [forwardMsat, expiry] = [String(amountMsat), blockHeight() + order.finalCltvDelta];
    const hops = [{ chanId, pubKey: to, forwardMsat, expiry }];
    return { route: { hops, totalMsat: forwardMsat, totalTimeLock: expiry }, probability };
  }

  /** A route to the path's first node, with enough for the fees and time locks behind it. */
  async #findBlinded(order: PathOrder, path: BlindedPaymentPath): Promise<FoundPath> {
    const { amountMsat, from = this.#parts.identity } = order;
    const [introduction = "", next] = path.hops.map(({ node }) => node);
    const feeMsat =
      BigInt(path.baseFeeMsat) + (amountMsat * BigInt(path.feeRate) + 999_999n) / 1_000_000n;
    const entry = { from: introduction, to: next ?? "", capacityMsat: 0n };
    const isUsable =
      amountMsat >= BigInt(path.minHtlcMsat) &&
      amountMsat <= BigInt(path.maxHtlcMsat) &&
      order.probability?.(entry, amountMsat) !== 0;
    if (introduction === from || (next !== undefined && !isUsable))
      return "FAILURE_REASON_NO_ROUTE";
    const found = await this.#findPlain({
      ...order,
      to: introduction,
      amountMsat: amountMsat + feeMsat,
      feeMsat: String(BigInt(order.feeMsat) - feeMsat),
      finalCltvDelta: path.cltvDelta,
    });
    if (typeof found === "string") return found;
    return { ...found, route: appendBlindedPath(found.route, path, amountMsat) };
  }
}

function hintedChannels({ hints = [], to }: PathOrder): readonly HintedChannel[] {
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

function storedRoute({ hops, totalMsat, totalTimeLock }: Route): PaymentRoute {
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
