import { LndError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { ownChannel, pointTextOf } from "../chain/channel-point.ts";
import { readPaymentAddr, readVertex } from "../htlc/check-limits.ts";
import { readRecords } from "../htlc/custom-records.ts";
import {
  lastHopOf,
  type NewPayment,
  type PaymentAttempt,
  type PaymentRoute,
  withPayload,
} from "../htlc/payment-record.ts";
import { defaultCltvDelta } from "../invoices/invoice-terms.ts";
import type { NodeServices } from "../node/node-services.ts";
import { describeAttempt, describeRoute } from "../payments/describe-payment.ts";
import { readRoute } from "../routing/read-route.ts";
import { estimateRouteFee } from "./estimate-route-fee.ts";
import type { LightningParts } from "./lightning/lightning-parts.ts";

/** Calls about routes: to build one, to ask for its fee, and to send over it. */
export function routeHandlers({ served }: LightningParts): Handlers<lnd.routerrpc.RouterService> {
  return {
    BuildRoute: async (request) => ({ route: describeRoute(await buildRoute(served(), request)) }),
    SendToRouteV2: async (request) => describeAttempt(await sendToRoute(served(), request)),
    UpdateChanStatus({ chan_point, action }) {
      const { ledger, identity } = served();
      if (ledger === undefined || chan_point === null) throw new LndError("channelNotFound");
      const channel = ownChannel(ledger, identity, pointTextOf(chan_point));
      const policy = channel.policies.get(identity);
      if (policy === undefined) throw new LndError("channelNotFound");
      ledger.setPolicy(channel, identity, { ...policy, isDisabled: action === "DISABLE" });
      return {};
    },
    EstimateRouteFee: (request, call) => estimateRouteFee(served(), request, call.signal),
  };
}

async function buildRoute(
  { paths, ledger, identity }: NodeServices,
  request: lnd.routerrpc.BuildRouteRequest,
): Promise<PaymentRoute> {
  const { outgoing_chan_id: firstChannel } = request;
  if (request.hop_pubkeys.length === 0) throw new LndError("noHops");
  const nodes = request.hop_pubkeys.map(readVertex);
  // Only checked: in lnd they matter to nothing but custom channels.
  readRecords(request.first_hop_custom_records, "firstHopRecordType");
  const route = await paths.through(nodes, {
    amountMsat: BigInt(request.amt_msat),
    finalCltvDelta: request.final_cltv_delta & 0xffff || defaultCltvDelta,
    ...(firstChannel !== "0" && { firstChannels: [firstChannel] }),
  });
  if (typeof route === "number") throw new LndError("noOutgoingChannel", route);
  const paymentAddr = readPaymentAddr(request.payment_addr);
  if (paymentAddr === "") return route;
  const { pubKey, forwardMsat } = lastHopOf(route);
  const isKnown = pubKey === identity || ledger?.channelsOf(pubKey).some((one) => one.isAnnounced);
  if (ledger?.channels.length && !isKnown) throw new LndError("cannotAttachAddr");
  return withPayload(route, { paymentAddr, totalMsat: forwardMsat });
}

function sendToRoute(
  { payments, identity, ledger, invoiceMaker }: NodeServices,
  request: lnd.routerrpc.SendToRouteRequest,
): Promise<PaymentAttempt> {
  const { payment_hash, skip_temp_err } = request;
  if (request.route === null) throw new LndError("noRoutesProvided");
  const route = readRoute(request.route, identity, ledger);
  if (payment_hash.length !== 32) throw new LndError("hashLength", payment_hash.length);
  const hash = payment_hash.toString("hex");
  const { pubKey, paymentAddr = "", totalMsat, forwardMsat, amp } = lastHopOf(route);
  const payment: NewPayment = {
    hash: amp?.setId ?? hash,
    destination: pubKey,
    paymentAddr,
    valueMsat: totalMsat ?? forwardMsat,
    paymentRequest: "",
    finalCltvDelta: 0,
    createdUnixMs: invoiceMaker.clock.unixNow(),
    firstHopRecords: readRecords(request.first_hop_custom_records, "firstHopRecordType"),
    isManual: true,
  };
  if (skip_temp_err && paymentAddr === "") throw new LndError("skipWithoutParts");
  return payments.sendOver(payment, { route, hash }, skip_temp_err);
}
