import assert from "node:assert/strict";
import { test } from "node:test";
import * as lnd from "@leaderlab/proto/lnd";
import { NodeRecords } from "./node-records.ts";

const { LookupInvoice } = lnd.lightning.methods;
const { TrackPayments } = lnd.router.methods;

function createRecords() {
  const heard: string[] = [];
  const records = new NodeRecords("lnd", {
    onInvoice: ({ state }) => heard.push(state),
    onPayment: ({ status }) => heard.push(status),
    onUnknown: (what) => heard.push(what),
  });
  return {
    records,
    heard,
    noteInvoice(state: string | number, htlcs: readonly (string | number)[] = [], index = 1) {
      const invoice = {
        ...{ r_hash: Buffer.alloc(32, 1), add_index: index, value_msat: 5000, state },
        htlcs: htlcs.map((state) => ({ state, amt_msat: 5000 })),
      } as lnd.InvoiceInput;
      records.noteInvoice(LookupInvoice.decodeResponse(LookupInvoice.encodeResponse(invoice)));
    },
    notePayment(status: string | number, index = 1, createdNs = 1000 * index) {
      const amounts = { value_msat: 5000, fee_msat: 7, creation_time_ns: createdNs };
      const payment = { payment_hash: "ab", payment_index: index, status, ...amounts };
      const bytes = TrackPayments.encodeResponse(payment as lnd.PaymentInput);
      records.notePayment(TrackPayments.decodeResponse(bytes));
    },
  };
}

test("an invoice counts once it is settled, and a repeated or stale report changes nothing", () => {
  const { records, heard, noteInvoice } = createRecords();
  noteInvoice("ACCEPTED", ["ACCEPTED"]);
  assert.deepEqual([records.netMsat, records.unresolvedInvoices.length], [0, 1]);
  noteInvoice("SETTLED", ["SETTLED"]);
  noteInvoice("OPEN");
  noteInvoice("ACCEPTED", ["ACCEPTED"]);
  noteInvoice("SETTLED", ["SETTLED"]);
  assert.deepEqual(heard, ["ACCEPTED", "SETTLED"]);
  assert.deepEqual([records.netMsat, records.unresolvedInvoices.length], [5000, 0]);
});

test("a second payment of a settled invoice counts too", () => {
  const { records, noteInvoice } = createRecords();
  noteInvoice("SETTLED", ["SETTLED"]);
  noteInvoice("SETTLED", ["SETTLED", "SETTLED"]);
  assert.equal(records.netMsat, 10_000);
});

test("a deleted invoice keeps its gain when its hash is used again", () => {
  const { records, noteInvoice } = createRecords();
  noteInvoice("SETTLED", ["SETTLED"]);
  noteInvoice("SETTLED", ["SETTLED"], 2);
  assert.equal(records.netMsat, 10_000);
});

test("a payment that is retried after a failure costs its amount and its fee once", () => {
  const { records, heard, notePayment } = createRecords();
  notePayment("INITIATED");
  notePayment("IN_FLIGHT");
  notePayment("FAILED");
  notePayment("IN_FLIGHT", 2);
  notePayment("FAILED");
  assert.deepEqual([records.netMsat, records.paymentsInFlight.length], [0, 1]);
  notePayment("SUCCEEDED", 2);
  notePayment("SUCCEEDED", 2);
  assert.deepEqual(heard, ["IN_FLIGHT", "FAILED", "IN_FLIGHT", "SUCCEEDED"]);
  assert.equal(records.netMsat, -5007);
});

test("a retry is a new payment although SQLite has given it the index of the failed one", () => {
  const { records, heard, notePayment } = createRecords();
  notePayment("FAILED", 7, 1000);
  const [failed] = records.activity.payments.list();
  notePayment("IN_FLIGHT", 7, 2000);
  notePayment("FAILED", 7, 1000);
  assert.deepEqual(heard, ["FAILED", "IN_FLIGHT"]);
  assert.deepEqual(
    records.paymentsInFlight.map(({ reportedIndex }) => reportedIndex),
    [7],
  );
  notePayment("SUCCEEDED", 7, 2000);
  assert.deepEqual(records.paymentsInFlight, []);
  assert.ok(Number(records.activity.succeededPayments[0]) > Number(failed?.index));
});

test("a state of a newer lnd is reported as unknown, and is not booked", () => {
  const { records, heard, noteInvoice, notePayment } = createRecords();
  noteInvoice(17, ["SETTLED"]);
  noteInvoice("SETTLED", ["SETTLED", 18]);
  notePayment(19);
  assert.deepEqual(heard, ["the invoice state 17", "the HTLC state 18", "the payment status 19"]);
  assert.equal(records.netMsat, 0);
});
