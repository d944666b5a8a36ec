import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { createMemoryStore, Deferred } from "@leaderlab/lnd-node";
import { createLightningNetwork } from "../htlc/lightning-network.ts";
import type { NewPayment, PaymentRecord } from "../htlc/payment-record.ts";
import type { InvoiceSecret } from "../invoices/draft-invoice.ts";
import { InvoiceRegistry } from "../invoices/invoice-registry.ts";
import { createInvoiceStore } from "../invoices/invoice-store.ts";
import { MissionControl } from "../routing/mission-control.ts";
import { Pathfinder } from "../routing/pathfinder.ts";
import { draftTestInvoice, payeeKeys } from "../testing/draft-test-invoice.ts";
import { describePayment } from "./describe-payment.ts";
import { HtlcSender } from "./htlc-sender.ts";
import { PaymentRegistry } from "./payment-registry.ts";
import { createPaymentStore } from "./payment-store.ts";

const preimage = Buffer.alloc(32, 5);
const hash = createHash("sha256").update(preimage).digest();
const payeeIdentity = payeeKeys.identity.toString("hex");

function createLab() {
  const clock = createVirtualClock();
  const lightning = createLightningNetwork();
  const invoices = new InvoiceRegistry(createInvoiceStore(createMemoryStore()), clock);
  const stopped = new AbortController();
  const store = createPaymentStore(createMemoryStore(), () => 1);
  const payer = { identity: "payer", network: lightning, blockHeight: () => 1, clock };
  const startPayer = (signal = new AbortController().signal) =>
    new PaymentRegistry({
      store,
      ...payer,
      paths: new Pathfinder(payer),
      sender: new HtlcSender({
        ...payer,
        signal,
        prepareToSend: () => undefined,
        onHtlc: () => {},
      }),
      missionControl: new MissionControl("payer", clock),
      random: createSeededRandom(1),
      signal,
      onFault: (error) => assert.fail(String(error)),
    });
  const payments = startPayer(stopped.signal);
  void lightning.join(payeeIdentity, (payment, signal) => invoices.receive(payment, signal));
  return { clock, lightning, invoices, payments, stopped, startPayer, store };
}

type Lab = ReturnType<typeof createLab>;

/** Adds an invoice for 1000 and returns a payment for it. */
async function addInvoice(lab: Lab, secret: InvoiceSecret): Promise<NewPayment> {
  const invoice = await lab.invoices.add(draftTestInvoice(lab.clock, secret));
  return {
    hash: invoice.hash,
    destination: payeeIdentity,
    paymentAddr: invoice.paymentAddr,
    valueMsat: "1000",
    paymentRequest: invoice.paymentRequest,
    finalCltvDelta: 80,
    createdUnixMs: lab.clock.unixNow(),
    firstHopRecords: {},
  };
}

/** Collects every change to a payment. */
async function outcomes({ payments }: Lab, { hash: id }: PaymentRecord): Promise<string[]> {
  const seen: string[] = [];
  for await (const { status, failureReason } of payments.track(id, new AbortController().signal)) {
    seen.push(status === "FAILED" ? failureReason : status);
  }
  return seen;
}

test("a payment settles the payee's invoice and brings its preimage back", async () => {
  const lab = createLab();
  const payment = await addInvoice(lab, { kind: "preimage", preimage });
  const begun = await lab.payments.begin(payment);
  assert.equal((await outcomes(lab, begun)).at(-1), "SUCCEEDED");
  const [paid, settled] = [
    await lab.payments.find(payment.hash),
    await lab.invoices.find(payment.hash),
  ];
  assert.equal(paid?.preimage, preimage.toString("hex"));
  assert.deepEqual([settled?.state, settled?.settleIndex], ["SETTLED", 1]);
  assert.equal(settled?.amountPaidMsat, "1000");
  await assert.rejects(lab.payments.begin(payment), { code: "ALREADY_EXISTS" });
});

test("a wrong payment address, too little, too few blocks and an expired invoice are refused by the payee", async () => {
  const lab = createLab();
  const payment = await addInvoice(lab, { kind: "preimage", preimage });
  const attempts: readonly Partial<NewPayment>[] = [
    { paymentAddr: "00".repeat(32) },
    { paymentAddr: "" },
    { valueMsat: "999" },
    { finalCltvDelta: 76 },
  ];
  for (const change of attempts) {
    const begun = await lab.payments.begin({ ...payment, ...change });
    const last = (await outcomes(lab, begun)).at(-1);
    assert.equal(last, "FAILURE_REASON_INCORRECT_PAYMENT_DETAILS");
  }
  await lab.clock.advance(60_000);
  assert.equal((await lab.invoices.find(payment.hash))?.state, "CANCELED");
  const late = await lab.payments.begin(payment);
  assert.equal((await outcomes(lab, late)).at(-1), "FAILURE_REASON_INCORRECT_PAYMENT_DETAILS");
});

test("a payee takes any overpayment, and a delta that is short by no more than the payer's three spare blocks", async () => {
  const lab = createLab();
  const payment = await addInvoice(lab, { kind: "preimage", preimage });
  const begun = await lab.payments.begin({ ...payment, valueMsat: "9000000", finalCltvDelta: 77 });
  assert.equal((await outcomes(lab, begun)).at(-1), "SUCCEEDED");
  const settled = await lab.invoices.find(payment.hash);
  assert.equal(settled?.amountPaidMsat, "9000000");
  const [htlc] = settled?.htlcs ?? [];
  assert.deepEqual([htlc?.acceptHeight, htlc?.expiryHeight], [1, 81]);
});

test("a payment to a node that is not on the network fails with insufficient balance, as without channels", async () => {
  const lab = createLab();
  const payment = await addInvoice(lab, { kind: "preimage", preimage });
  const begun = await lab.payments.begin({ ...payment, destination: "02".repeat(33) });
  assert.equal((await outcomes(lab, begun)).at(-1), "FAILURE_REASON_INSUFFICIENT_BALANCE");
});

test("a payment to a hold invoice waits until it is settled, however long that takes", async () => {
  const lab = createLab();
  const payment = await addInvoice(lab, { kind: "hash", hash });
  const begun = await lab.payments.begin(payment);
  const accepted = lab.invoices.subscribe(payment.hash, new AbortController().signal);
  for await (const { state } of accepted) if (state === "ACCEPTED") break;
  await lab.clock.advance(3_600_000);
  await assert.rejects(lab.payments.begin(payment), /payment is in transition/);
  await lab.invoices.settle(payment.hash, preimage.toString("hex"));
  assert.equal((await outcomes(lab, begun)).at(-1), "SUCCEEDED");
});

test("a payer that ends while its payment is held learns its result when it returns", async () => {
  const lab = createLab();
  const payment = await addInvoice(lab, { kind: "hash", hash });
  const begun = await lab.payments.begin(payment);
  const accepted = lab.invoices.subscribe(payment.hash, new AbortController().signal);
  for await (const { state } of accepted) if (state === "ACCEPTED") break;
  lab.stopped.abort();
  await lab.invoices.settle(payment.hash, preimage.toString("hex"));
  assert.equal((await lab.payments.find(payment.hash))?.status, "IN_FLIGHT");
  const next = lab.startPayer();
  await next.resume();
  assert.equal((await outcomes({ ...lab, payments: next }, begun)).at(-1), "SUCCEEDED");
});

test("a payment in flight whose payee disappears reaches the payee's successor", async () => {
  const lab = createLab();
  const payment = await addInvoice(lab, { kind: "hash", hash });
  const wentAway = new Deferred<void>();
  const leave = await lab.lightning.join(payeeIdentity, async () => {
    await wentAway.promise;
    return { outcome: "lost" };
  });
  const begun = await lab.payments.begin(payment);
  leave();
  wentAway.resolve();
  await lab.clock.advance(10_000);
  assert.equal((await lab.payments.find(payment.hash))?.status, "IN_FLIGHT");
  await lab.lightning.join(payeeIdentity, (again, signal) => lab.invoices.receive(again, signal));
  const accepted = lab.invoices.subscribe(payment.hash, new AbortController().signal);
  await lab.clock.advance(1000);
  for await (const { state } of accepted) if (state === "ACCEPTED") break;
  await lab.invoices.settle(payment.hash, preimage.toString("hex"));
  assert.equal((await outcomes(lab, begun)).at(-1), "SUCCEEDED");
});

test("payments are listed in the order in which they began, from either end; one tried again moves to the end", async () => {
  const lab = createLab();
  const base = await addInvoice(lab, { kind: "preimage", preimage });
  const failing = (byte: number) => ({
    ...base,
    hash: Buffer.alloc(32, byte).toString("hex"),
    destination: "unknown",
  });
  for (const byte of [1, 2, 3, 1]) {
    const begun = await lab.payments.begin(failing(byte));
    await outcomes(lab, begun);
  }
  const indexes = async (offset: number, isReversed: boolean) => {
    const found: number[] = [];
    for await (const { index } of lab.payments.list({ offset, isReversed })) found.push(index);
    return found;
  };
  assert.deepEqual(await indexes(0, false), [2, 3, 4]);
  assert.deepEqual(await indexes(2, false), [3, 4]);
  assert.deepEqual(await indexes(4, true), [3, 2]);
  assert.equal(await lab.payments.delete(failing(2).hash), true);
  assert.deepEqual(await indexes(0, true), [4, 3]);
});

test("a payment in flight that an earlier release stored is completed, and keeps its failed attempt", async () => {
  const lab = createLab();
  const payment = await addInvoice(lab, { kind: "preimage", preimage });
  const { attempts: _none, ...begun } = await lab.store.begin(payment);
  const attempt = { id: 2, chanId: "7", status: "IN_FLIGHT", startUnixMs: 1, endUnixMs: 0 };
  const former = { ...begun, attempt, earlier: [{ ...attempt, id: 1, status: "FAILED" }] };
  const stored = await lab.store.update(payment.hash, () => former as unknown as PaymentRecord);
  await lab.payments.resume();
  await outcomes(lab, stored);
  const { htlcs = [] } = describePayment((await lab.store.find(payment.hash)) ?? stored);
  assert.deepEqual(
    htlcs.map(({ status }) => status),
    ["FAILED", "SUCCEEDED"],
  );
  assert.deepEqual(htlcs[1]?.preimage, preimage);
});

test("a canceled payment begins no attempt", async () => {
  const lab = createLab();
  const payment = await addInvoice(lab, { kind: "preimage", preimage });
  const begun = await lab.payments.begin(payment, AbortSignal.abort());
  assert.equal((await outcomes(lab, begun)).at(-1), "FAILURE_REASON_CANCELED");
});
