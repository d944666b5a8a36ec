import assert from "node:assert/strict";
import { test } from "node:test";
import { createHostClock, createVirtualClock } from "@leaderlab/clock";
import { createMemoryStore, Deferred } from "@leaderlab/lnd-node";
import { draftTestInvoice } from "../testing/draft-test-invoice.ts";
import type { NewInvoice } from "./invoice-record.ts";
import { InvoiceRegistry } from "./invoice-registry.ts";
import { createInvoiceStore } from "./invoice-store.ts";

function createBook(serverStarted?: Promise<void>) {
  const clock = createVirtualClock();
  const store = createInvoiceStore(createMemoryStore());
  return { clock, store, book: new InvoiceRegistry(store, clock, serverStarted) };
}

/** Collects the states that a single-invoice subscription yields. */
async function collectStates(book: InvoiceRegistry, { hash }: NewInvoice): Promise<string[]> {
  const states: string[] = [];
  for await (const { state } of book.subscribe(hash, new AbortController().signal))
    states.push(state);
  return states;
}

const preimage = Buffer.alloc(32, 5);
const pay = (book: InvoiceRegistry, { hash, paymentAddr }: NewInvoice) =>
  book.receive(
    {
      hash,
      paymentAddr,
      amountMsat: 1000n,
      htlc: { chanId: "1", htlcIndex: 0, acceptHeight: 1, expiryHeight: 84 },
    },
    new AbortController().signal,
  );

test("a subscriber to an invoice that is not there yet waits for it, and its stream ends when it is settled", async () => {
  const { book, clock } = createBook();
  const invoice = draftTestInvoice(clock);
  const states = collectStates(book, invoice);
  await book.add(invoice);
  assert.deepEqual(await pay(book, invoice), {
    outcome: "settled",
    preimage: preimage.toString("hex"),
  });
  assert.deepEqual(await states, ["OPEN", "SETTLED"]);
  assert.deepEqual(await collectStates(book, invoice), ["SETTLED"]);
});

test("an unpaid invoice is canceled when it expires, and its subscribers are notified", async () => {
  const { book, clock } = createBook();
  const invoice = draftTestInvoice(clock);
  const waiting = collectStates(book, invoice);
  await book.add(invoice);
  const late = collectStates(book, invoice);
  await clock.advance(60_000);
  assert.deepEqual(
    [await waiting, await late],
    [
      ["OPEN", "CANCELED"],
      ["OPEN", "CANCELED"],
    ],
  );
});

test("settling or canceling again has no effect, and a settled invoice cannot be canceled", async () => {
  const { book, clock } = createBook();
  const secret = { kind: "hash", hash: Buffer.from(draftTestInvoice(clock).hash, "hex") } as const;
  const held = draftTestInvoice(clock, secret);
  await book.add(held);
  const states = collectStates(book, held);
  const paid = pay(book, held);
  for await (const { state } of book.subscribe(held.hash, new AbortController().signal)) {
    if (state === "ACCEPTED") break;
  }
  await book.settle(held.hash, preimage.toString("hex"));
  await book.settle(held.hash, preimage.toString("hex"));
  assert.equal((await paid).outcome, "settled");
  assert.deepEqual(await states, ["OPEN", "ACCEPTED", "SETTLED"]);
  await assert.rejects(book.cancel(held.hash), /invoice already settled/);
});

test("before the server has started an invoice is stored, but its caller waits", async () => {
  const started = new Deferred<void>();
  const { book, store, clock } = createBook(started.promise);
  const invoice = draftTestInvoice(clock);
  let isAnswered = false;
  const added = book.add(invoice).then(() => {
    isAnswered = true;
  });
  await clock.advance(10_000);
  assert.equal((await store.find(invoice.hash))?.addIndex, 1);
  assert.equal(isAnswered, false);
  started.resolve();
  await added;
});

test("a hold invoice is canceled before the blocks come at which its payment ends", async () => {
  const { book, clock } = createBook();
  const invoice = { ...draftTestInvoice(clock), isHold: true, preimage: "" };
  await book.add(invoice);
  const states = collectStates(book, invoice);
  const paying = pay(book, invoice);
  for (let turn = 0; (await book.find(invoice.hash))?.state === "OPEN"; turn++)
    assert.ok(turn < 100);
  await book.cancelHeld(83);
  assert.equal((await book.find(invoice.hash))?.state, "ACCEPTED");
  await book.cancelHeld(84);
  assert.deepEqual(await paying, { outcome: "refused", detail: "INVOICE_CANCELED" });
  assert.deepEqual(await states, ["OPEN", "ACCEPTED", "CANCELED"]);
});

test("an invoice expires by the wall clock, and stays canceled when that is set back", async () => {
  const { store, clock: base } = createBook();
  const clock = createHostClock(base);
  const book = new InvoiceRegistry(store, clock);
  const invoice = draftTestInvoice(clock);
  await book.add(invoice);
  const states = collectStates(book, invoice);
  await base.advance(0);
  clock.skewMs = 8 * 3_600_000;
  assert.equal((await pay(book, invoice)).outcome, "refused");
  assert.equal((await book.find(invoice.hash))?.state, "CANCELED");
  assert.deepEqual(await states, ["OPEN", "CANCELED"]);
  clock.skewMs = 0;
  assert.equal((await book.find(invoice.hash))?.state, "CANCELED");
});

test("a subscriber hears of the expiry even if the wall clock was set back meanwhile", async () => {
  const { store, clock: base } = createBook();
  const clock = createHostClock(base);
  const book = new InvoiceRegistry(store, clock);
  const invoice = draftTestInvoice(clock);
  await book.add(invoice);
  const states = collectStates(book, invoice);
  await base.advance(0);
  clock.skewMs = -30_000;
  await base.advance(60_000);
  await base.advance(30_000);
  assert.deepEqual(await states, ["OPEN", "CANCELED"]);
});
