import { LndError } from "@leaderlab/lnd-node";
import type { routerrpc } from "@leaderlab/proto/lnd";
import { blockPadding, defaultTimeoutSeconds } from "../htlc/check-limits.ts";
import { accountableRecord } from "../htlc/custom-records.ts";
import { type NewPayment, type PaymentRoute, routeFeeMsat } from "../htlc/payment-record.ts";
import type { NodeServices } from "../node/node-services.ts";
import { decodePaymentRequest } from "../payment-request/decode-payment-request.ts";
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
  if (payment_request !== "") return probe(services, request, signal);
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

/**
 * Probes a route by sending a payment with a random hash. If the rejection comes from the payee,
 * the route works.
 */
async function probe(
  { network, payments, invoiceDeps }: NodeServices,
  request: routerrpc.RouteFeeRequest,
  signal: AbortSignal,
): Promise<routerrpc.RouteFeeResponseInput> {
  const { name, requestPrefix: prefix } = network;
  const decoded = decodePaymentRequest(request.payment_request, { name, prefix });
  if (!decoded.amountMsat) throw new LndError("estimateRequestAmount");
  const payment: NewPayment = {
    hash: Buffer.from(invoiceDeps.random.nextBytes(32)).toString("hex"),
    destination: decoded.destination.toString("hex"),
    paymentAddr: decoded.paymentAddr?.toString("hex") ?? "",
    valueMsat: String(decoded.amountMsat),
    paymentRequest: "",
    finalCltvDelta: decoded.minFinalCltvDelta,
    createdUnixMs: invoiceDeps.clock.unixNow(),
    firstHopRecords: accountableRecord,
    limits: {
      feeMsat,
      firstChannels: request.outgoing_chan_ids ?? [],
      hints: describeRouteHints(decoded.routeHints),
      timeoutMs: (request.timeout || defaultTimeoutSeconds) * 1000,
    },
  };
  for await (const { status, failureReason, attempts } of payments.send(payment, signal)) {
    if (status === "IN_FLIGHT") continue;
    const probeAttempt =
      failureReason === "FAILURE_REASON_INCORRECT_PAYMENT_DETAILS" && attempts.at(-1);
    return probeAttempt ? describeFee(probeAttempt.route) : { failure_reason: failureReason };
  }
  return { failure_reason: "FAILURE_REASON_CANCELED" };
}

function describeFee(route: PaymentRoute): routerrpc.RouteFeeResponseInput {
  return { routing_fee_msat: String(routeFeeMsat(route)), time_lock_delay: route.totalTimeLock };
}
