import assert from "node:assert/strict";
import { before, test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { createMemoryStore } from "@leaderlab/lnd-node";
import type { Call } from "@leaderlab/rpc";
import { networkParams } from "../chain/network-params.ts";
import { InvoiceRegistry } from "../invoices/invoice-registry.ts";
import { createInvoiceStore } from "../invoices/invoice-store.ts";
import type { NodeServices } from "../node/node-services.ts";
import { draftTestInvoice } from "../testing/draft-test-invoice.ts";
import type { HandlerDeps } from "./handler-deps.ts";
import { invoiceHandlers } from "./lightning/invoice-handlers.ts";

const count = 1000;
const clock = createVirtualClock();
const store = createInvoiceStore(createMemoryStore());
const invoices = new InvoiceRegistry(store, clock);
const invoiceFormat = { network: networkParams("regtest"), newStates: "renamed" };
const getServices = () => ({ invoices, invoiceFormat }) as NodeServices;
const handlers = invoiceHandlers({ getServices } as HandlerDeps);

before(async () => {
  const invoice = draftTestInvoice(clock);
  for (let index = 0; index < count; index += 1) {
    const hash = index.toString(16).padStart(64, "0");
    await store.add({ ...invoice, hash, paymentAddr: hash });
  }
});

/** Returns the largest number of items processed without yielding to the event loop. */
async function longestRun(items: AsyncIterable<unknown>): Promise<number> {
  let [run, longest, isDone] = [0, 0, false];
  const turn = () => {
    run = 0;
    if (!isDone) setImmediate(turn);
  };
  setImmediate(turn);
  for await (const _item of items) longest = Math.max(longest, ++run);
  isDone = true;
  return longest;
}

test("a node that goes through a thousand invoices has turns for its lease and for other calls", async () => {
  const listed = invoices.list({ offset: 0, isReversed: false });
  assert.ok((await longestRun(listed)) <= count / 5);
  const { signal } = new AbortController();
  const request = { add_index: "1", settle_index: "0" };
  const sent = handlers.SubscribeInvoices?.(request, { signal } as Call);
  assert.ok(sent !== undefined);
  const first = async function* () {
    let left = count - 1;
    for await (const invoice of sent) {
      yield invoice;
      left -= 1;
      if (left === 0) return;
    }
  };
  assert.ok((await longestRun(first())) <= count / 5);
});
