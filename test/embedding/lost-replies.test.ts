// A reply that the lab withholds, holds or drops does not count as sent.
import assert from "node:assert/strict";
import { once } from "node:events";
import { request } from "node:https";
import { type TestContext, test } from "node:test";
import { nextTurn } from "@leaderlab/clock";
import { startLab } from "@leaderlab/lab-core";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";

type Lab = Awaited<ReturnType<typeof start>>["lab"];
type Target = Pick<Lab, "grpcHost" | "restUrl" | "cert" | "macaroon">;
type Method = "SendPaymentV2" | "SendPaymentSync";

const options = { timeout: 60_000 };

/** Each function pays an invoice, and resolves with whether the node replied before the call broke. */
const transports = {
  async gRPC({ grpcHost, cert, macaroon }: Target, payment_request: string, method: Method) {
    const client = createRpcClient(grpcHost, { ca: Buffer.from(cert) });
    const body = { payment_request, timeout_seconds: 600, no_inflight_updates: true };
    const settings = { metadata: { macaroon } };
    try {
      if (method === "SendPaymentSync")
        await client.unary(lnd.lightning.methods[method], body, settings);
      else
        for await (const _ of client.serverStream(lnd.router.methods[method], body, settings))
          break;
      return true;
    } catch (error) {
      return /already paid/.test(String(error));
    } finally {
      client.close();
    }
  },
  async REST({ restUrl, cert, macaroon }: Target, payment_request: string, method: Method) {
    const [path, fields] =
      method === "SendPaymentSync"
        ? ["/v1/channels/transactions", {}]
        : ["/v2/router/send", { timeout_seconds: 600, no_inflight_updates: true }];
    const headers = { "Grpc-Metadata-macaroon": macaroon };
    const outgoing = request(restUrl + path, { method: "POST", ca: cert, headers, agent: false });
    outgoing.end(JSON.stringify({ payment_request, ...fields }));
    return once(outgoing, "response")
      .then(
        () => true,
        () => false,
      )
      .finally(() => outgoing.destroy());
  },
};

async function start(t: TestContext) {
  // This version still has the unary SendPaymentSync.
  const lab = await startLab({ nodes: 2, clock: "virtual", lndVersion: "0.19" });
  t.after(lab.stop);
  const { counterparty } = lab;
  const until = async (predicate: () => boolean | Promise<boolean>) => {
    while (!(await predicate())) {
      t.signal.throwIfAborted();
      await nextTurn();
    }
  };
  const count = () => {
    const { eventCounts, missedEvents } = lab.status();
    return { sent: eventCounts.sent, unsent: eventCounts.pending + missedEvents.length };
  };
  const createHeld = async () =>
    (await counterparty.createInvoice({ satoshis: 1000, outcome: "hold" })).invoice;
  const untilHeld = (invoice: string) =>
    until(async () => (await counterparty.lookupInvoice(invoice)).state === "held");
  const untilReplied = () =>
    until(async () => (await counterparty.calls()).every(({ status }) => status !== "OPEN"));
  return { lab, counterparty, until, count, createHeld, untilHeld, untilReplied };
}

for (const [name, pay] of Object.entries(transports)) {
  for (const method of ["SendPaymentV2", "SendPaymentSync"] as const) {
    test(
      `a withheld ${method} over ${name} pays, and gets no result or error`,
      options,
      async (t) => {
        const { lab, counterparty, until, count, createHeld } = await start(t);
        const invoice = await createHeld();
        lab.node("lnd").override({ withholdReplies: method });
        const first = pay(lab, invoice, method);
        await counterparty.settleInvoice(invoice);
        const second = pay(lab, invoice, method);
        await until(async () => (await counterparty.calls({ method })).length === 2);
        // The lab's own calls still get their replies.
        await counterparty.pay(await createHeld(), { from: "lnd" });
        await lab.node("lnd").kill();
        assert.deepEqual([await first, await second], [false, false]);
        await lab.waitForLeader();
        assert.deepEqual(count(), { sent: 0, unsent: 1 });
        assert.equal(await pay(lab, invoice, method), true);
        assert.deepEqual(count(), { sent: 1, unsent: 0 });
      },
    );
  }

  for (const link of ["client:lnd-1", "proxy:lnd-1", "client:proxy"]) {
    test(
      `a ${name} reply held on ${link} is sent only if its connection survives`,
      options,
      async (t) => {
        const { lab, counterparty, count, createHeld, untilHeld, untilReplied } = await start(t);
        const target = link === "client:lnd-1" ? lab.node("lnd") : lab;
        for (const survives of [true, false]) {
          const { sent } = count();
          const invoice = await createHeld();
          const hasReply = pay(target, invoice, "SendPaymentV2");
          await untilHeld(invoice);
          await lab.fault({ kind: "partition", link });
          await counterparty.settleInvoice(invoice);
          await untilReplied();
          assert.deepEqual(count(), { sent, unsent: 1 });
          if (!survives) await lab.fault({ kind: "reset", link });
          await lab.heal();
          assert.equal(await hasReply, survives);
          assert.deepEqual(count(), { sent: 1, unsent: survives ? 0 : 1 });
        }
      },
    );
  }
}

for (const fault of [
  { kind: "pause", node: "lnd-1" },
  { kind: "partition", link: "proxy:lnd-1" },
] as const) {
  test(
    `after a ${fault.kind}, a reply on a connection that the proxy cut is not sent`,
    options,
    async (t) => {
      const { lab, counterparty, until, count, createHeld, untilHeld, untilReplied } =
        await start(t);
      const invoice = await createHeld();
      const hasReply = transports.gRPC(lab, invoice, "SendPaymentV2");
      await untilHeld(invoice);
      await lab.fault(fault);
      await counterparty.settleInvoice(invoice);
      await lab.advance("15s");
      assert.equal(await hasReply, false);
      await lab.heal();
      await untilReplied();
      await until(() => count().sent + count().unsent > 0);
      assert.deepEqual(count(), { sent: 0, unsent: 1 });
    },
  );
}

test("assertNoMissedEvents passes only after it has judged a change", options, async (t) => {
  const { lab, counterparty } = await start(t);
  await assert.rejects(counterparty.assertNoMissedEvents(), /Inconclusive: there was no change/);
  const { invoice } = await counterparty.createInvoice({ satoshis: 1000 });
  await transports.REST(lab, invoice, "SendPaymentV2");
  assert.match(await counterparty.assertNoMissedEvents(), /^✓ Judged 1 change .*own books/s);
});

test("a pass says that it left out a payment in flight", options, async (t) => {
  const { lab, counterparty, createHeld, untilHeld } = await start(t);
  const { invoice } = await counterparty.createInvoice({ satoshis: 1000 });
  await transports.REST(lab, invoice, "SendPaymentV2");
  const held = await createHeld();
  void transports.REST(lab, held, "SendPaymentV2");
  await untilHeld(held);
  assert.match(await counterparty.assertNoMissedEvents(), /Not judged: the outcome of 1 payment /);
});

test("a delayed failure does not count as the outcome of the retry", options, async (t) => {
  const { lab, counterparty, until, count, createHeld, untilHeld, untilReplied } = await start(t);
  const invoice = await createHeld();
  await counterparty.failNextPayment("stuck");
  const failure = transports.gRPC(lab, invoice, "SendPaymentV2");
  await until(() => lab.status().eventCounts.unresolved === 1);
  await lab.fault({ kind: "partition", link: "client:proxy" });
  const { paymentHash } = await counterparty.lookupInvoice(invoice);
  // This is refused until the payment is stuck.
  await until(() => counterparty.cancelInvoice(paymentHash).then(Boolean, () => false));
  await untilReplied();
  lab.node("lnd").override({ withholdReplies: "SendPaymentV2" });
  void transports.gRPC(lab.node("lnd"), invoice, "SendPaymentV2");
  await untilHeld(invoice);
  await lab.heal();
  assert.equal(await failure, true);
  await counterparty.settleInvoice(invoice);
  await until(() => count().sent + count().unsent > 0);
  assert.deepEqual(count(), { sent: 0, unsent: 1 });
});
