import type { GraphView } from "@leaderlab/ledger";
import { hasChange, LndError } from "@leaderlab/lnd-node";
import type { routerrpc } from "@leaderlab/proto/lnd";
import { blockPadding, defaultTimeoutSeconds } from "../htlc/check-limits.ts";
import { accountableRecord } from "../htlc/custom-records.ts";
import {
  type FailureReason,
  type NewPayment,
  type PaymentRoute,
  routeFeeMsat,
} from "../htlc/payment-record.ts";
import type { NodeServices } from "../node/node-services.ts";
import {
  type DecodedRequest,
  decodePaymentRequest,
} from "../payment-request/decode-payment-request.ts";
import { describeRouteHints } from "../payment-request/route-hints.ts";
import { requireRoute } from "./lightning/query-routes.ts";

/** The fee limit for estimates: one bitcoin. */
const feeMsat = "100000000000";

/**
 * Implements Router.EstimateRouteFee: from the graph for a destination, or with a probe for an
 * invoice.
 */
export async function estimateRouteFee(
  services: NodeServices,
  request: routerrpc.RouteFeeRequest,
  signal: AbortSignal,
): Promise<routerrpc.RouteFeeResponseInput> {
  const { dest, amt_sat, payment_request } = request;
  if ((dest.length === 0) === (payment_request === "")) throw new LndError("estimateTarget");
  if (payment_request !== "") return probeInvoice(services, request, signal);
  if (dest.length !== 33) throw new LndError("estimateKeyLength");
  if (BigInt(amt_sat) <= 0n) throw new LndError("estimateAmount");
  const { route } = await requireRoute(services.paths, {
    to: dest.toString("hex"),
    amountMsat: BigInt(amt_sat) * 1000n,
    finalCltvDelta: services.channelSettings.policy.timeLockDelta + blockPadding,
    feeMsat,
    firstChannels: request.outgoing_chan_ids ?? [],
    probability: services.missionControl.probability,
  });
  return describeFee(route);
}

/** How many of an invoice's Lightning service providers (LSPs) are probed. */
const maxLsps = 3;

type RouteHints = DecodedRequest["routeHints"];

/** The end of a probe: the payee, or a public node just before it. */
interface ProbeTarget
  extends Pick<DecodedRequest, "destination" | "minFinalCltvDelta" | "routeHints" | "paymentAddr"> {
  readonly amountMsat: bigint;
}

/**
 * Probes an invoice's payee. For a private payee, probes each LSP from its route hints instead, and
 * returns the most expensive result. Mirrors: lnd routerrpc probePaymentRequest.
 */
async function probeInvoice(
  services: NodeServices,
  request: routerrpc.RouteFeeRequest,
  signal: AbortSignal,
): Promise<routerrpc.RouteFeeResponseInput> {
  const { network, ledger, identity } = services;
  const { release } = services.invoiceDeps;
  const { name, requestPrefix: prefix } = network;
  const invoice = decodePaymentRequest(request.payment_request, { name, prefix }, release);
  const { amountMsat } = invoice;
  if (!amountMsat) throw new LndError("estimateRequestAmount");
  const payee = { ...invoice, amountMsat };
  const probesSeveral = hasChange(release, "routeFeeProbes");
  const findHints = probesSeveral ? findLspHints : findSingleLspHints;
  const lsps = ledger ? groupByLsp(payee, findHints(payee, ledger.gossip.viewOf(identity))) : [];
  if (lsps.length === 0) {
    const route = await probe(services, request, payee, signal);
    return typeof route === "string" ? { failure_reason: route } : describeFee(route);
  }
  let worst: PaymentRoute | undefined;
  for (const lsp of lsps.slice(0, maxLsps)) {
    const route = await probe(services, request, lsp, signal);
    if (typeof route === "string" && !probesSeveral) return { failure_reason: route };
    if (typeof route !== "string" && BigInt(route.totalMsat) > BigInt(worst?.totalMsat ?? 0))
      worst = route;
  }
  if (worst === undefined) throw new LndError("lspProbesFailed");
  return {
    routing_fee_msat: String(BigInt(worst.totalMsat) - amountMsat),
    time_lock_delay: worst.totalTimeLock + invoice.minFinalCltvDelta,
  };
}

/** Returns the hints that lead from a known node to an unknown payee. */
function findLspHints({ destination, routeHints }: ProbeTarget, graph: GraphView): RouteHints {
  if (graph.hasNode(destination.toString("hex"))) return [];
  return routeHints.filter((hops) => graph.hasNode(hops.at(-1)?.nodeId.toString("hex") ?? ""));
}

/** Before 0.20.1, there is an LSP only if all hints end in unknown channels of the same node. */
function findSingleLspHints({ routeHints }: ProbeTarget, graph: GraphView): RouteHints {
  const lastHops = routeHints.flatMap((hops) => hops.slice(-1));
  const nodes = new Set(lastHops.map(({ nodeId }) => nodeId.toString("hex")));
  const hasKnownChannel = lastHops.some(({ channelId }) => graph.channelOf(String(channelId)));
  return nodes.size === 1 && !hasKnownChannel ? routeHints : [];
}

/** Returns one target for each LSP, with the highest fee and CLTV delta among its hints. */
function groupByLsp(payee: ProbeTarget, hints: RouteHints): readonly ProbeTarget[] {
  const lsps = new Map<string, ProbeTarget>();
  for (const hops of hints) {
    const hop = hops.at(-1);
    if (hop === undefined) continue;
    const key = hop.nodeId.toString("hex");
    const feeMsat =
      BigInt(hop.feeBaseMsat) +
      (payee.amountMsat * BigInt(hop.feeProportionalMillionths)) / 1_000_000n;
    const { amountMsat = 0n, minFinalCltvDelta = 0, routeHints = [] } = lsps.get(key) ?? {};
    lsps.set(key, {
      ...payee,
      destination: hop.nodeId,
      amountMsat: amountMsat > payee.amountMsat + feeMsat ? amountMsat : payee.amountMsat + feeMsat,
      minFinalCltvDelta: Math.max(minFinalCltvDelta, hop.cltvExpiryDelta),
      routeHints: hops.length > 1 ? [...routeHints, hops.slice(0, -1)] : routeHints,
    });
  }
  return [...lsps.values()];
}

/**
 * Probes a route by sending a payment with a random hash. If the rejection comes from the target,
 * the route works.
 */
async function probe(
  { identity, payments, invoiceDeps }: NodeServices,
  request: routerrpc.RouteFeeRequest,
  target: ProbeTarget,
  signal: AbortSignal,
): Promise<PaymentRoute | FailureReason> {
  if (target.destination.toString("hex") === identity) throw new LndError("selfPayment");
  const payment: NewPayment = {
    hash: Buffer.from(invoiceDeps.random.nextBytes(32)).toString("hex"),
    destination: target.destination.toString("hex"),
    paymentAddr: target.paymentAddr?.toString("hex") ?? "",
    valueMsat: String(target.amountMsat),
    paymentRequest: "",
    finalCltvDelta: target.minFinalCltvDelta,
    createdUnixMs: invoiceDeps.clock.unixNow(),
    firstHopRecords: accountableRecord,
    limits: {
      feeMsat,
      firstChannels: request.outgoing_chan_ids ?? [],
      hints: describeRouteHints(target.routeHints),
      timeoutMs: (request.timeout || defaultTimeoutSeconds) * 1000,
    },
  };
  for await (const { status, failureReason, attempts } of payments.send(payment, signal)) {
    if (status === "IN_FLIGHT") continue;
    const probeAttempt =
      failureReason === "FAILURE_REASON_INCORRECT_PAYMENT_DETAILS" && attempts.at(-1);
    return probeAttempt ? probeAttempt.route : failureReason;
  }
  return "FAILURE_REASON_CANCELED";
}

function describeFee(route: PaymentRoute): routerrpc.RouteFeeResponseInput {
  return { routing_fee_msat: String(routeFeeMsat(route)), time_lock_delay: route.totalTimeLock };
}
