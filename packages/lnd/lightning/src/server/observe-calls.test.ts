import assert from "node:assert/strict";
import { test } from "node:test";
import { settle } from "@leaderlab/clock";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { keysendType } from "../htlc/custom-records.ts";
import {
  bytes,
  createChainLab,
  createInvoice,
  invoices,
  ln,
  nativeSqlFlags,
  pay,
  router,
  send,
} from "../testing/memory-lab.ts";
import type { MemoryNode } from "../testing/memory-node.ts";

const preimage = bytes(32);
const hash = sha256(preimage);

/** Starts the app's node and a peer, with a channel that has funds on both sides. */
async function startLab(flags: readonly string[] = []) {
  const lab = await createChainLab();
  lab.lightning.deliveries?.start(lab.clock);
  const [node, peer] = [await lab.start("--accept-amp", ...flags), await lab.start()];
  await lab.open(node, peer, { push_sat: 500_000 });
  const log = lab.lightning.deliveries?.logs.get(node.key) ?? assert.fail("no log");
  /** Lets time pass, and returns the reports without times of day and hashes. */
  const readMissed = async (afterMs = 5000) => {
    await settle();
    await lab.clock.advance(afterMs);
    return log
      .report()
      .missed.map(({ message, cause }) => `${message} ${cause}`)
      .map((text) => text.replace(/\d\d:\d\d:\d\d/g, "T").replace(/[0-9a-f]{12}…/, "HASH"));
  };
  const addOrder = () => node.call(ln.AddInvoice, { value: 18_000, memo: "Order 1043" });
  const payOrder = ({ payment_request = "" }) => pay(peer, { payment_request });
  const restart = async (how: "stop" | "kill", downMs = 0) => {
    const exited = node.process[how]();
    if (how === "kill") node.cancelCalls();
    await lab.clock.advance(100 + downMs);
    await exited;
    await lab.serve(node, flags);
  };
  /** Has the app pay a hold invoice of the peer. */
  const payHeld = async () => {
    const { payment_request } = await peer.call(invoices.AddHoldInvoice, { hash, value: 5000 });
    await send(node, { payment_request }).take();
    return payment_request;
  };
  /** Has the peer pay a hold invoice of the app. */
  const receiveHeld = async () =>
    payOrder(await node.call(invoices.AddHoldInvoice, { hash, value: 700, cltv_expiry: 30 }));
  return { ...lab, node, peer, log, readMissed, addOrder, payOrder, restart, payHeld, receiveHeld };
}

const neverRead = "No lookup or list has returned it since.";
const orderPaid = `Your app was never told that invoice "Order 1043" (18,000 sat) was paid. It was paid at T, while no stream was open for it.`;

test("a settlement is reported after five seconds, until any lookup, list or stream sends it", async () => {
  const reads: readonly ((node: MemoryNode, hash: Buffer) => unknown)[] = [
    (node, r_hash) => node.stream(invoices.SubscribeSingleInvoice, { r_hash }),
    (node) => node.stream(ln.SubscribeInvoices, { settle_index: 1 }),
    (node, r_hash) => node.call(ln.LookupInvoice, { r_hash }),
    (node, payment_hash) => node.call(invoices.LookupInvoiceV2, { payment_hash }),
    (node) => node.call(ln.ListInvoices, {}),
  ];
  for (const read of reads) {
    const { node, log, readMissed, addOrder, payOrder } = await startLab();
    const stream = node.stream(ln.SubscribeInvoices, {});
    await payOrder(await addOrder());
    stream.cancel();
    const order = await addOrder();
    await payOrder(order);
    assert.deepEqual(await readMissed(4999), []);
    assert.equal(log.report().pendingCount, 1);
    assert.deepEqual(await readMissed(1), [
      `${orderPaid} SubscribeInvoices was canceled or lost its connection at T, and the app has not subscribed again.`,
    ]);
    await read(node, order.r_hash);
    assert.deepEqual(await readMissed(60_000), []);
    assert.equal(log.report().sentCount, 2);
  }
});

test("the cause says that a stream ended with OK, and that the app never came back", async () => {
  const { node, readMissed, addOrder, payOrder, restart } = await startLab();
  const order = await addOrder();
  await node.stream(ln.SubscribeInvoices, {}).take();
  await restart("stop");
  await payOrder(order);
  assert.deepEqual(await readMissed(7000), [
    `${orderPaid} SubscribeInvoices ended at T with status OK, and the app has not subscribed again.`,
  ]);
});

for (const [settle_index, text] of [
  [0, "without a settle_index"],
  [7, "with settle_index 7, which skips this invoice's 1"],
] as const) {
  test(`the cause says that the app subscribed again ${text}`, async () => {
    const { node, readMissed, addOrder, payOrder, restart } = await startLab();
    const order = await addOrder();
    await node.stream(ln.SubscribeInvoices, {}).take();
    await restart("kill");
    await payOrder(order);
    node.stream(ln.SubscribeInvoices, { settle_index });
    const expected = [`${orderPaid} The app subscribed again at T, ${text}. ${neverRead}`];
    assert.deepEqual(await readMissed(), expected);
    await restart("kill");
    node.stream(ln.SubscribeInvoices, { settle_index: 9 });
    assert.deepEqual(await readMissed(0), expected, "another failover changes nothing");
  });
}

test("the outcome of a payment whose stream broke is reported until it is tracked", async () => {
  const { node, peer, readMissed, restart, payHeld } = await startLab();
  await payHeld();
  await restart("stop");
  await peer.call(invoices.SettleInvoice, { preimage });
  const start =
    "Your app was never told that payment HASH (5,000 sat) succeeded. It succeeded at T, while no stream was open for it.";
  assert.deepEqual(await readMissed(7000), [
    `${start} SendPaymentV2 ended at T with the error "routerrpc server shutting down", and the app has not subscribed again.`,
  ]);
  await node.stream(router.TrackPayments, {}).take();
  await restart("stop");
  assert.deepEqual(await readMissed(), [
    `${start} The app subscribed at T, but TrackPayments does not replay final payments. ${neverRead}`,
  ]);
  node.stream(router.TrackPaymentV2, { payment_hash: hash });
  assert.deepEqual(await readMissed(), []);
});

test("a list, or the refusal to pay twice, tells the outcome of a payment too", async () => {
  for (const [method, flags] of [
    ["ListPayments", []],
    ["SendPaymentV2", []],
    ["SendPaymentV2", nativeSqlFlags],
  ] as const) {
    const { node, peer, readMissed, restart, payHeld } = await startLab(flags);
    const payment_request = await payHeld();
    await restart("kill");
    await peer.call(invoices.SettleInvoice, { preimage });
    assert.equal((await readMissed(22_000)).length, 1);
    if (method === "ListPayments") await node.call(ln.ListPayments, {});
    else send(node, { payment_request });
    assert.deepEqual(await readMissed(60_000), []);
  }
});

test("a payment that fails again after a retry is a new event", async () => {
  const { node, peer, readMissed, payHeld } = await startLab();
  const payment_request = await payHeld();
  await peer.call(invoices.CancelInvoice, { payment_hash: hash });
  assert.deepEqual(await readMissed(), []);
  send(node, { payment_request }).cancel();
  assert.match(
    (await readMissed(20_000)).join(),
    /^Your app .* payment HASH \(5,000 sat\) failed\./,
  );
});

test("SubscribeInvoices tells neither that an invoice is held nor that it was then canceled", async () => {
  const { node, mine, readMissed, receiveHeld } = await startLab();
  node.stream(ln.SubscribeInvoices, {});
  await receiveHeld();
  assert.match(
    (await readMissed()).join(),
    /\(700 sat\) was held\. .* only SubscribeInvoices was open/,
  );
  await node.call(ln.LookupInvoice, { r_hash: hash });
  assert.deepEqual(await readMissed(), []);
  await mine(20);
  assert.match((await readMissed()).join(), /\(700 sat\) was canceled while it held a payment\./);
});

test("an app knows what it has settled or canceled itself, and need not know of an open invoice that ends", async () => {
  for (const isSettled of [true, false]) {
    const { node, readMissed, receiveHeld } = await startLab();
    await receiveHeld();
    const { r_hash } = await node.call(ln.AddInvoice, { value: 1, expiry: 1 });
    if (isSettled) await node.call(invoices.SettleInvoice, { preimage });
    else await node.call(invoices.CancelInvoice, { payment_hash: hash });
    assert.deepEqual(await readMissed(), []);
    assert.equal((await node.call(ln.LookupInvoice, { r_hash })).state, "CANCELED");
  }
});

test("each payment to an AMP invoice is an event", async () => {
  const { node, peer, readMissed } = await startLab();
  const invoice = await createInvoice(node, { value: 10, is_amp: true });
  const stream = node.stream(ln.SubscribeInvoices, {});
  await pay(peer, { ...invoice, amp: true });
  assert.deepEqual(await readMissed(), []);
  stream.cancel();
  await pay(peer, { ...invoice, amp: true });
  assert.equal((await readMissed()).length, 1);
});

test("an app that polls stays quiet, unless its polls leave the invoice out", async () => {
  for (const [intervalMs, pending_only] of [
    [10_000, false],
    [60_000, false],
    [10_000, true],
  ] as const) {
    const { node, clock, readMissed, addOrder, payOrder } = await startLab();
    const warmUpPolls = intervalMs > 15_000 ? 2 : 0;
    const reports: string[] = [];
    for (let poll = 0; poll < 5; poll++) {
      await node.call(ln.ListInvoices, { pending_only });
      if (poll < warmUpPolls) await clock.advance(intervalMs);
      else
        reports.push(
          ...(await addOrder()
            .then(payOrder)
            .then(() => readMissed(intervalMs))),
        );
    }
    assert.equal(reports.length > 0, pending_only, `every ${intervalMs} ms`);
  }
});

test("an app that has yet to poll, or has one timer per invoice, stays quiet", async () => {
  const { node, clock, readMissed, addOrder, payOrder } = await startLab();
  const first = await addOrder();
  await payOrder(first);
  assert.deepEqual(await readMissed(10_000), []);
  const orders = [first, await addOrder(), await addOrder()];
  for (const { r_hash } of [...orders, ...orders, ...orders]) {
    await clock.advance(10_000);
    await node.call(ln.LookupInvoice, { r_hash });
  }
  await payOrder(orders[2] ?? {});
  assert.deepEqual(await readMissed(30_000), []);
  assert.equal((await readMissed(6000)).length, 1);
});

test("frequent lookups of one invoice do not shorten the time for the next list", async () => {
  const { node, clock, readMissed, addOrder, payOrder } = await startLab();
  const [{ r_hash }, order] = [await addOrder(), await addOrder()];
  for (const delayMs of [30_000, 30_000, 30_000, 2000, 2000, 2000]) {
    await clock.advance(delayMs);
    await (delayMs === 2000
      ? node.call(ln.LookupInvoice, { r_hash })
      : node.call(ln.ListInvoices, {}));
  }
  await payOrder(order);
  assert.deepEqual(await readMissed(24_000), []);
});

test("an app that polls with TrackPaymentV2 stays quiet", async () => {
  const { node, peer, clock, readMissed } = await startLab();
  const { payment_request } = await peer.call(invoices.AddHoldInvoice, { hash, value: 5000 });
  let stream = send(node, { payment_request });
  for (let poll = 0; poll < 5; poll++) {
    await stream.take();
    stream.cancel();
    await settle();
    await clock.advance(10_000);
    stream = node.stream(router.TrackPaymentV2, { payment_hash: hash });
  }
  stream.cancel();
  await peer.call(invoices.SettleInvoice, { preimage });
  assert.deepEqual(await readMissed(10_000), []);
  assert.equal((await readMissed(6000)).length, 1);
});

test("a refused call does not make a payment the app's own", async () => {
  const { node, peer, log, readMissed } = await startLab();
  const { payment_request } = await peer.call(invoices.AddHoldInvoice, { hash, value: 5000 });
  await send(node, { payment_request, fee_limit_msat: 1, fee_limit_sat: 1 }).finalStatus();
  const payment = {
    hash: hash.toString("hex"),
    destination: peer.key,
    index: 1,
    valueMsat: "5000000",
  };
  log.notePayment({ ...payment, status: "SUCCEEDED" }, "lnd");
  assert.deepEqual(await readMissed(60_000), []);
});

test("SubscribeSingleInvoice does not tell of a payment to an AMP invoice", async () => {
  const { node, peer, readMissed } = await startLab();
  const invoice = await node.call(ln.AddInvoice, { value: 10, is_amp: true });
  node.stream(invoices.SubscribeSingleInvoice, { r_hash: invoice.r_hash });
  await pay(peer, { payment_request: invoice.payment_request, amp: true });
  assert.match((await readMissed(20_000)).join(), /which does not report AMP payments\./);
});

test("an invoice stream does not end the time that the app has to track its payments again", async () => {
  const { node, peer, readMissed, restart, payHeld } = await startLab();
  await payHeld();
  await restart("stop", 20_000);
  node.stream(ln.SubscribeInvoices, {});
  await peer.call(invoices.SettleInvoice, { preimage });
  assert.deepEqual(await readMissed(20_000), []);
});

test("an app gets as long as the outage lasted to reconnect", async () => {
  const { node, readMissed, addOrder, payOrder, restart } = await startLab();
  const order = await addOrder();
  await node.stream(ln.SubscribeInvoices, {}).take();
  await restart("kill", 20_000);
  await payOrder(order);
  assert.deepEqual(await readMissed(23_000), []);
  assert.equal((await readMissed(3000)).length, 1);
});

test("the log keeps every miss, however many invoices follow it", async () => {
  const { log, readMissed } = await startLab();
  const noteSettled = (hash: string) =>
    log.noteInvoice(
      { hash, memo: hash, paymentRequest: "lnbcrt1", state: "SETTLED", settleIndex: 1, htlcs: [] },
      "lnd",
    );
  for (let index = 0; index <= 10_000; index++) log.claim("invoice", `i${index}`);
  noteSettled("i0");
  for (let index = 1; index <= 1001; index++) noteSettled(`i${index}`);
  const missed = await readMissed(20_000);
  assert.deepEqual([missed.length, missed[0]?.includes('"i0"')], [1002, true]);
});

test("a keysend is judged only once the app has looked one up", async () => {
  const { node, peer, log, readMissed } = await startLab(["--accept-keysend"]);
  const keysend = async (secret: Buffer) => {
    const dest_custom_records = { [String(keysendType)]: secret };
    const payment_hash = sha256(secret);
    await pay(peer, { dest: node.keyBytes, amt: 900, payment_hash, dest_custom_records });
  };
  await keysend(preimage);
  await keysend(hash);
  await node.stream(ln.SubscribeInvoices, {}).take();
  assert.deepEqual([await readMissed(20_000), log.report().spontaneousCount], [[], 2]);
  await node.call(ln.LookupInvoice, { r_hash: hash });
  assert.match(
    String(await readMissed()),
    /^Your app was never told that keysend or AMP payment HASH \(900 sat\) arrived\. .* without a settle_index/,
  );
  await node.call(ln.ListInvoices, {});
  assert.deepEqual([log.report().sentCount, log.report().spontaneousCount], [2, 0]);
});
