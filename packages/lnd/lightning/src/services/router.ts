import { nextTurn } from "@leaderlab/clock";
import { LndError } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { type Implementation, implement } from "@leaderlab/rpc";
import { describeHtlc } from "../channels/describe-htlc.ts";
import { sha256Hex } from "../htlc/amp.ts";
import type { PaymentRecord } from "../htlc/payment-record.ts";
import { describePayment } from "../payments/describe-payment.ts";
import { readIntent } from "../payments/payment-intent.ts";
import type { HandlerDeps } from "./handler-deps.ts";
import { missionControlHandlers } from "./mission-control.ts";
import { routeHandlers } from "./route-handlers.ts";

/** Creates lnd's Router service: payments, routes and mission control. */
export function createRouterService(deps: HandlerDeps): Implementation {
  const { getServices, release } = deps;
  async function* describeAll(payments: AsyncIterable<PaymentRecord>, finalOnly: boolean) {
    for await (const payment of payments) {
      const isInFlight = payment.status === "IN_FLIGHT";
      if (finalOnly && isInFlight) continue;
      const isInitiated =
        isInFlight && payment.attempts.length === 0 && getServices().usesInitiatedStatus;
      yield {
        ...describePayment(payment, getServices().routeViewer),
        ...(isInitiated && { status: "INITIATED" as const }),
      };
    }
  }
  return implement(lnd.router, {
    ...routeHandlers(deps),
    ...missionControlHandlers(deps),
    async *SendPaymentV2(request, call) {
      // Real HTLCs cross the network, so a subscriber that connects at the same time sees them.
      await nextTurn();
      const { identity, network, invoiceDeps, payments, channelSettings } = getServices();
      const payer = { identity, network, clock: invoiceDeps.clock, release, channelSettings };
      const intent = readIntent(request, payer);
      const states = payments.send(intent, call.signal, request.cancelable);
      yield* describeAll(deferResult(states), request.no_inflight_updates);
    },
    HtlcInterceptor: (responses, call) =>
      getServices().htlcInterceptor.serve(responses, call.signal),
    async *TrackPaymentV2({ payment_hash, no_inflight_updates }, call) {
      if (payment_hash.length !== 32) throw new LndError("hashLength", payment_hash.length);
      const { payments } = getServices();
      const hash = payment_hash.toString("hex");
      if ((await payments.find(hash)) === undefined) throw new LndError("paymentNotInitiated");
      yield* describeAll(payments.track(hash, call.signal), no_inflight_updates);
    },
    TrackPayments: ({ no_inflight_updates }, call) =>
      describeAll(getServices().payments.trackAll(call.signal), no_inflight_updates),
    async *SubscribeHtlcEvents(_request, call) {
      const { streams, invoiceDeps, payments } = getServices();
      const events = streams.htlcs.subscribe(call.signal);
      yield { subscribed_event: {} };
      for await (const htlc of events) {
        // Clients look up a payment as soon as its HTLC settles, and expect it to have succeeded.
        if (htlc.type === "SEND" && htlc.change.kind === "settle") {
          await payments.waitUntilFinal(sha256Hex(htlc.change.preimage), call.signal);
        }
        yield describeHtlc(htlc, invoiceDeps.clock.unixNow());
      }
    },
  });
}

/** Sends a payment's final state after the HTLC events that led to it, which is their order in lnd. */
async function* deferResult(states: AsyncIterable<PaymentRecord>): AsyncIterable<PaymentRecord> {
  for await (const payment of states) {
    if (payment.status !== "IN_FLIGHT") await nextTurn();
    yield payment;
  }
}
