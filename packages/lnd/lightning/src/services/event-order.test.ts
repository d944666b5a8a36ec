// Over a real network a payment takes several round trips, and clients rely on that: they subscribe
// and pay without waiting in between, and they read the events as soon as the payment has ended.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextCallback } from "node:timers/promises";
import { settle } from "@leaderlab/clock";
import { bytes, createInvoice, router } from "../testing/memory-lab.ts";
import { startPaymentLab } from "../testing/payment-lab.ts";

for (const method of ["SendPaymentV2", "SendToRouteV2"]) {
  test(`an interceptor whose call arrives together with ${method} gets the HTLC`, async () => {
    const { alice, bob, dave } = await startPaymentLab();
    const route = await alice.routeThrough([bob, dave], { amt_msat: 1000 });
    const invoice = await createInvoice(dave, { value: 1 });
    // Requests on two sockets are handled in separate callbacks of one event loop iteration.
    const intercepted = nextCallback().then(() => bob.bidi(router.HtlcInterceptor).take());
    const paying =
      method === "SendPaymentV2"
        ? alice.pay({ ...invoice, last_hop_pubkey: bob.keyBytes })
        : alice.call(router.SendToRouteV2, { payment_hash: bytes(32), route });
    paying.catch(() => {});
    assert.equal((await intercepted).length, 1);
  });
}

test("the payer's settle event is sent before the payment's result", async () => {
  const { alice, bob } = await startPaymentLab();
  const events = alice.stream(router.SubscribeHtlcEvents);
  await events.next();
  const order: string[] = [];
  void events
    .next()
    .then(() => events.next())
    .then(({ settle_event }) => settle_event && order.push("event"));
  await alice.pay(await createInvoice(bob, { value: 1 }));
  order.push("result");
  await settle();
  assert.deepEqual(order, ["event", "result"]);
});
