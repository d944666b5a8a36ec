import { nextTurn } from "@leaderlab/clock";
import { LndError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { formatChannelPoint } from "../chain/channel-point.ts";
import { readPaymentAddr, readVertex } from "../htlc/check-limits.ts";
import { readRecords } from "../htlc/custom-records.ts";
import {
  getLastHop,
  type NewPayment,
  type PaymentAttempt,
  type PaymentRoute,
  withPayload,
} from "../htlc/payment-record.ts";
import type { NodeServices } from "../node/node-services.ts";
import { describeAttempt, describeRoute } from "../payments/describe-payment.ts";
import { readRoute } from "../routing/read-route.ts";
import { estimateRouteFee } from "./estimate-route-fee.ts";
import type { HandlerDeps } from "./handler-deps.ts";

/** Returns the Router's handlers that build routes, estimate fees and send over a given route. */
export function routeHandlers({ getServices }: HandlerDeps): Handlers<lnd.routerrpc.RouterService> {
  return {
    BuildRoute: async (request) => ({
      route: describeRoute(await buildRoute(getServices(), request), getServices().routeViewer),
    }),
    async SendToRouteV2(request) {
      // As in SendPaymentV2, subscribers that connect at the same time go first.
      await nextTurn();
      const services = getServices();
      return describeAttempt(await sendToRoute(services, request), services.routeViewer);
    },
    UpdateChanStatus(request) {
      updateChannelStatus(getServices(), request);
      return {};
    },
    EstimateRouteFee: (request, call) => estimateRouteFee(getServices(), request, call.signal),
  };
}

/** Mirrors: lnd netann.ChanStatusManager. */
function updateChannelStatus(
  { ledger, identity }: NodeServices,
  { chan_point, action }: lnd.routerrpc.UpdateChanStatusRequest,
): void {
  if (chan_point === null) throw new LndError("hashLength", 0);
  const point = formatChannelPoint(chan_point);
  const channel = ledger?.channelAt(point);
  if (!channel || !ledger?.gossip.viewOf(identity).has(channel))
    throw new LndError("statusOfUnknownEdge", point);
  const policy = channel.policies.get(identity);
  if (policy === undefined) throw new LndError("statusOfForeignEdge");
  if (action === "ENABLE" && !channel.isActive) throw new LndError("enableInactiveChannel");
  // AUTO only lifts the manual override, and leaves the channel as it is.
  if (action === "AUTO") return;
  const isDisabled = action === "DISABLE";
  if (isDisabled !== policy.isDisabled)
    ledger.setPolicy(channel, identity, { ...policy, isDisabled });
}

async function buildRoute(
  { paths, channelSettings }: NodeServices,
  request: lnd.routerrpc.BuildRouteRequest,
): Promise<PaymentRoute> {
  const { outgoing_chan_id: firstChannel } = request;
  if (request.hop_pubkeys.length === 0) throw new LndError("noHops");
  const nodes = request.hop_pubkeys.map(readVertex);
  // The first-hop records are validated but not used, because lnd needs them only for custom
  // channels.
  readRecords(request.first_hop_custom_records, "firstHopRecordType");
  const route = await paths.buildRoute(nodes, {
    ...(request.source_pub_key.length > 0 && { from: readVertex(request.source_pub_key) }),
    amountMsat: BigInt(request.amt_msat),
    finalCltvDelta: request.final_cltv_delta & 0xffff || channelSettings.policy.timeLockDelta,
    ...(firstChannel !== "0" && { firstChannels: [firstChannel] }),
  });
  if (typeof route === "number") throw new LndError("noOutgoingChannel", route);
  const paymentAddr = readPaymentAddr(request.payment_addr);
  if (paymentAddr === "") return route;
  const { pubKey, forwardMsat } = getLastHop(route);
  if (!paths.knowsFeatures(pubKey)) throw new LndError("cannotAttachAddr");
  return withPayload(route, { paymentAddr, totalMsat: forwardMsat });
}

function sendToRoute(
  { payments, identity, ledger, invoiceDeps }: NodeServices,
  request: lnd.routerrpc.SendToRouteRequest,
): Promise<PaymentAttempt> {
  const { payment_hash, skip_temp_err } = request;
  if (request.route === null) throw new LndError("noRoutesProvided");
  const route = readRoute(request.route, identity, ledger);
  if (payment_hash.length !== 32) throw new LndError("hashLength", payment_hash.length);
  const hash = payment_hash.toString("hex");
  const { pubKey, paymentAddr = "", totalMsat, forwardMsat, amp } = getLastHop(route);
  const payment: NewPayment = {
    hash: amp?.setId ?? hash,
    destination: pubKey,
    paymentAddr,
    valueMsat: totalMsat ?? forwardMsat,
    paymentRequest: "",
    finalCltvDelta: 0,
    createdUnixMs: invoiceDeps.clock.unixNow(),
    firstHopRecords: readRecords(request.first_hop_custom_records, "firstHopRecordType"),
    isManual: true,
  };
  if (skip_temp_err && paymentAddr === "") throw new LndError("skipWithoutParts");
  return payments.sendToRoute(payment, { route, hash }, skip_temp_err);
}
