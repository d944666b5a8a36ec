import { LndError } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { type Implementation, implement } from "@leaderlab/rpc";
import { describeHtlc } from "../channels/describe-htlc.ts";
import { hashOfHex } from "../htlc/amp.ts";
import type { PaymentRecord } from "../htlc/payment-record.ts";
import { describePayment } from "../payments/describe-payment.ts";
import { readIntent } from "../payments/payment-intent.ts";
import { untilStopped } from "../streams/until-stopped.ts";
import type { LightningParts } from "./lightning/lightning-parts.ts";
import { missionControlHandlers } from "./mission-control.ts";
import { routeHandlers } from "./route-handlers.ts";

/** lnd's Router service: payments, routes, and what nodes have learnt of them. */
export function createRouterService(parts: LightningParts): Implementation {
  const { served } = parts;
  async function* describeAll(payments: AsyncIterable<PaymentRecord>, isFinalOnly: boolean) {
    for await (const payment of payments) {
      if (!isFinalOnly || payment.status !== "IN_FLIGHT") yield describePayment(payment);
    }
  }
  return implement(lnd.router, {
    ...routeHandlers(parts),
    ...missionControlHandlers(parts),
    async *SendPaymentV2(request, call) {
      const { identity, network, invoiceMaker, payments } = served();
      const intent = readIntent(request, { identity, network, clock: invoiceMaker.clock });
      const states = payments.send(intent, call.signal, request.cancelable);
      yield* describeAll(states, request.no_inflight_updates);
    },
    HtlcInterceptor: (answers, call) => served().htlcInterceptor.serve(answers, call.signal),
    async *TrackPaymentV2({ payment_hash, no_inflight_updates }, call) {
      if (payment_hash.length !== 32) throw new LndError("hashLength", payment_hash.length);
      const { payments } = served();
      const hash = payment_hash.toString("hex");
      if ((await payments.find(hash)) === undefined) throw new LndError("paymentNotInitiated");
      yield* describeAll(payments.track(hash, call.signal), no_inflight_updates);
    },
    TrackPayments: ({ no_inflight_updates }, call) =>
      describeAll(served().payments.trackAll(call.signal), no_inflight_updates),
    async *SubscribeHtlcEvents(_request, call) {
      const { streams, stopping, invoiceMaker, payments } = served();
      const notices = untilStopped(streams.htlcs, {
        ...{ call: call.signal, stopping, lastWords: "htlc event subscription terminated" },
      });
      yield { subscribed_event: {} };
      for await (const htlc of notices) {
        // Clients look a payment up as soon as its HTLC settles, and expect it to have succeeded.
        if (htlc.type === "SEND" && htlc.change.kind === "settle") {
          await payments.untilEnded(hashOfHex(htlc.change.preimage), call.signal);
        }
        yield describeHtlc(htlc, invoiceMaker.clock.unixNow());
      }
    },
  });
}
