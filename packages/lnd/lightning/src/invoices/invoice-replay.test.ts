import assert from "node:assert/strict";
import { test } from "node:test";
import { keyValueInvoices } from "../stores/store-rules.ts";
import type { InvoiceRecord } from "./invoice-record.ts";
import { replaySettled } from "./invoice-replay.ts";

test("a replay by creation keeps one copy of an AMP invoice, however often it was paid", async () => {
  const settledSets = { a: 2, b: 3, c: 4 };
  const store = {
    rules: { ...keyValueInvoices, replaysByCreation: true },
    // As in the database, each payment comes with its own copy of all the invoice's HTLCs.
    async *listSettled() {
      for (const setId of Object.keys(settledSets)) {
        const fields: Partial<InvoiceRecord> = { addIndex: 1, settledSets, htlcs: [] };
        yield { setId, invoice: fields as InvoiceRecord };
      }
    },
  };
  const replayed: InvoiceRecord[] = [];
  for await (const { invoice } of replaySettled(store, 1)) replayed.push(invoice);
  assert.deepEqual(
    replayed.map(({ settleIndex }) => settleIndex),
    [2, 3, 4],
  );
  assert.equal(new Set(replayed.map(({ htlcs }) => htlcs)).size, 1);
});
