import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock, settle } from "@leaderlab/clock";
import { createMemoryStore, observeCommits } from "@leaderlab/lnd-node";
import { assertHas } from "@leaderlab/lnd-node/testing";
import { networkParams } from "../chain/network-params.ts";
import { childPreimage, combineShares, sha256Hex } from "../htlc/amp.ts";
import { type IncomingPayment, toPayeeFailure } from "../htlc/incoming-payment.ts";
import { describeInvoice } from "./describe-invoice.ts";
import { addHtlc, cancelInvoice, finalizeHtlcs, refuseSet } from "./htlc-sets.ts";
import { type InvoiceRecord, listUncollected } from "./invoice-record.ts";
import { InvoiceRegistry } from "./invoice-registry.ts";
import { createInvoiceStore } from "./invoice-store.ts";
import { spontaneousInvoice } from "./spontaneous-invoice.ts";

const word = (digit: string) => digit.repeat(64);
const [preimage, paymentAddr] = [word("1"), word("2")];
const hash = sha256Hex(preimage);
const keysend = { paymentAddr: "", records: { "5482373484": preimage } };
const never = new AbortController().signal;
const plain: InvoiceRecord = {
  hash,
  preimage,
  paymentAddr,
  paymentRequest: "",
  memo: "",
  valueMsat: "1000",
  amountPaidMsat: "0",
  addIndex: 1,
  settleIndex: 0,
  createdUnixMs: 0,
  settledUnix: 0,
  expirySeconds: 0,
  finalCltvDelta: 18,
  features: [],
  isHold: false,
  state: "OPEN",
  htlcs: [],
};
const amp = { ...plain, features: [30] };
let htlcIndex = 0;

function part(changes: Partial<IncomingPayment> = {}, expiryHeight = 119): IncomingPayment {
  const htlc = { chanId: "1", htlcIndex: htlcIndex++, acceptHeight: 100, expiryHeight };
  return { hash, paymentAddr, amountMsat: 1000n, htlc, ...changes };
}

const half = (changes: Partial<IncomingPayment> = {}) =>
  part({ amountMsat: 500n, totalMsat: "1000", ...changes });

/** The two parts of an AMP payment. */
function ampParts(setId: string): readonly [IncomingPayment, IncomingPayment] {
  const shares = [word("a"), word("b")] as const;
  const makePart = (childIndex: 0 | 1) => {
    const share = { setId, share: shares[childIndex], childIndex };
    return half({ amp: share, hash: sha256Hex(childPreimage(combineShares(shares), share)) });
  };
  return [makePart(0), makePart(1)];
}

const after = (invoice: InvoiceRecord, ...payments: IncomingPayment[]) =>
  payments.reduce(
    (now, payment) => addHtlc(now, payment, 7500).changed ?? assert.fail("refused"),
    invoice,
  );

const [ampPart] = ampParts(word("3"));
const halfPaid = after(plain, half());
const full = Array(2000).fill({ state: "CANCELED" });

for (const [description, invoice, payment, refusal] of [
  ["that pays the full amount", plain, part(), undefined],
  ["that expires one block too soon", plain, part({}, 118), "INVOICE_EXPIRY_TOO_SOON"],
  [
    "that expires before a longer final CLTV delta",
    { ...plain, finalCltvDelta: 20 },
    part(),
    "INVOICE_EXPIRY_TOO_SOON",
  ],
  ["with another payment address", plain, part({ paymentAddr: word("9") }), "ADDRESS_MISMATCH"],
  ["that is 1 msat short", plain, part({ amountMsat: 999n }), "SET_TOTAL_TOO_LOW"],
  [
    "of 0 msat for an invoice without an amount",
    { ...plain, valueMsat: "0" },
    part({ amountMsat: 0n }),
    "SET_TOTAL_TOO_LOW",
  ],
  [
    "of 1 msat for an invoice without an amount",
    { ...plain, valueMsat: "0" },
    part({ amountMsat: 1n }),
    undefined,
  ],
  [
    "whose total differs from that of its set",
    halfPaid,
    half({ totalMsat: "1001" }),
    "SET_TOTAL_MISMATCH",
  ],
  ["for a settled invoice", after(plain, part()), part(), "INVOICE_NOT_OPEN"],
  ["for an invoice that has 2,000 HTLCs", { ...plain, htlcs: full }, part(), "INVOICE_NOT_OPEN"],
  ["for an invoice that has 1,999 HTLCs", { ...plain, htlcs: full.slice(1) }, part(), undefined],
  ["of a keysend", plain, part(keysend), undefined],
  ["without a payment address", plain, part({ paymentAddr: "" }), "ADDRESS_MISMATCH"],
  [
    "of a keysend that is 1 msat short",
    plain,
    part({ ...keysend, amountMsat: 999n }),
    "INVOICE_UNDERPAID",
  ],
  [
    "of a keysend for a canceled invoice",
    { ...plain, state: "CANCELED" },
    part(keysend),
    "INVOICE_CANCELED",
  ],
  ["of a keysend for a half-paid invoice", halfPaid, part(keysend), "MPP_IN_PROGRESS"],
  ["of an AMP payment for a plain invoice", plain, ampPart, "HTLC_INVOICE_TYPE_MISMATCH"],
  ["of a plain payment for an AMP invoice", amp, part(), "HTLC_INVOICE_TYPE_MISMATCH"],
  [
    "of an AMP payment without a payment address",
    amp,
    { ...ampPart, paymentAddr: "" },
    "AMP_ERROR",
  ],
  ["of an AMP payment whose set ID is zero", amp, ampParts(word("0"))[0], "AMP_ERROR"],
  [
    "of an AMP set that is already settled",
    { ...amp, settledSets: { [word("3")]: 1 } },
    ampPart,
    "INVOICE_NOT_OPEN",
  ],
  [
    "whose hash does not match its AMP shares",
    after(amp, ampPart),
    { ...ampParts(word("3"))[1], hash },
    "AMP_RECONSTRUCTION",
  ],
] as const) {
  test(`an HTLC ${description} is ${refusal ? `refused with ${refusal}` : "accepted"}`, () => {
    assert.equal(addHtlc(invoice, payment, 0).refusal, refusal);
  });
}

const format = { network: networkParams("regtest"), newStates: "renamed" } as const;

test("a set for a settled invoice is refused as not open, whatever else is wrong with it", () => {
  assertHas(refuseSet(after(plain, part()), part(), "AMP_ERROR", 0), {
    refusal: "INVOICE_NOT_OPEN",
  });
});

test("the payer learns of an MPP timeout, but not that it has underpaid", () => {
  assert.deepEqual(
    [toPayeeFailure("MPP_INVOICE_TIMEOUT").code, toPayeeFailure("INVOICE_UNDERPAID").code],
    ["MPP_TIMEOUT", "INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS"],
  );
});

test("parts count as paid once their set is complete, and a second keysend keeps the first time of settling", () => {
  const waiting = { state: "ACCEPTED", acceptUnix: 7, resolveUnix: 0 } as const;
  assertHas(after(plain, half()), { state: "OPEN", amountPaidMsat: "0", htlcs: [waiting] });
  const held = after({ ...plain, isHold: true }, half(), half());
  assertHas(held, { state: "ACCEPTED", amountPaidMsat: "1000", htlcs: [waiting, waiting] });
  assertHas(cancelInvoice(held, 9000), { state: "CANCELED", amountPaidMsat: "1000" });
  const collect = (invoice: InvoiceRecord, nowMs: number) =>
    finalizeHtlcs(invoice, listUncollected(invoice), true, nowMs);
  const released = after(plain, half(), half());
  assertHas(released, { state: "PENDING_SETTLE", settledUnix: 0, amountPaidMsat: "1000" });
  const settled = collect(released, 7000);
  assertHas(settled, {
    state: "SETTLED",
    settledUnix: 7,
    htlcs: [{ resolveUnix: 7 }, { resolveUnix: 7 }],
  });
  const repeated =
    addHtlc({ ...settled, isHold: true }, part(keysend), 9000).changed ?? assert.fail();
  assertHas(repeated, { state: "SETTLED", htlcs: [{}, {}, { state: "PENDING_SETTLE" }] });
  assertHas(collect(repeated, 9000), {
    state: "SETTLED",
    settledUnix: 7,
    amountPaidMsat: "2000",
    htlcs: [{ resolveUnix: 7 }, {}, { resolveUnix: 9, totalMsat: "0" }],
  });
});

test("each set of an AMP invoice has its own state; an unsettled one has Go's zero time", () => {
  const [waiting, refused, settled] = [word("3"), word("4"), word("5")];
  const [lone, last] = ampParts(refused);
  const before = after(amp, ampParts(waiting)[0], lone, ...ampParts(settled));
  const invoice = refuseSet(before, last, "AMP_ERROR", 0).changed ?? assert.fail();
  const unsettled = { settle_index: 0, settle_time: -62_135_596_800 };
  assertHas(describeInvoice(invoice, format, settled), {
    amt_paid_msat: "1500",
    htlcs: [{ state: "SETTLED" }, { state: "SETTLED" }],
  });
  assertHas(describeInvoice(invoice, format), {
    amp_invoice_state: {
      [waiting]: { ...unsettled, state: "ACCEPTED", amt_paid_msat: "500" },
      [refused]: { ...unsettled, state: "CANCELED", amt_paid_msat: "0" },
      [settled]: { state: "SETTLED", settle_time: 7, amt_paid_msat: "1000" },
    },
  });
});

test("a spontaneous payment needs its flag, the right records, and 19 blocks", () => {
  const both = { acceptsKeysend: true, acceptsAmp: true };
  const [ampPart] = ampParts(word("3"));
  for (const [payment, settings, expected] of [
    [part(), both, undefined],
    [part(keysend), { ...both, acceptsKeysend: false }, undefined],
    [ampPart, { ...both, acceptsAmp: false }, undefined],
    [part(keysend, 118), both, "INVALID_KEYSEND"],
    [part({ ...keysend, paymentAddr }), both, "INVALID_KEYSEND"],
    [part({ ...keysend, hash: preimage }), both, "INVALID_KEYSEND"],
    [{ ...ampPart, paymentAddr: "" }, both, "AMP_ERROR"],
  ] as const) {
    assert.equal(spontaneousInvoice(payment, settings, 0), expected);
  }
  const invoice = spontaneousInvoice(part(keysend), both, 0);
  assert.ok(typeof invoice === "object");
  assertHas(invoice, {
    preimage,
    valueMsat: "1000",
    settleIndex: 0,
    settledUnix: 0,
    isHold: false,
  });
});

function createRegistry() {
  const clock = createVirtualClock(0);
  const database = createMemoryStore();
  const counts = { updates: 0, commits: 0 };
  const observed = observeCommits(database, () => counts.commits++);
  const update: typeof observed.update = (work) => {
    counts.updates += 1;
    return observed.update(work);
  };
  const store = createInvoiceStore({ ...observed, update });
  return { clock, counts, store, registry: new InvoiceRegistry(store, clock) };
}

test("a lone part fails after two minutes, or earlier with its invoice", async () => {
  for (const [expirySeconds, waitMs, detail] of [
    [3600, 120_000, "MPP_INVOICE_TIMEOUT"],
    [60, 60_000, "INVOICE_CANCELED"],
  ] as const) {
    const { clock, registry } = createRegistry();
    await registry.add({ ...plain, paymentRequest: "ln", expirySeconds });
    const outcomes: unknown[] = [];
    void registry.receive(half(), never).then((outcome) => outcomes.push(outcome));
    await clock.advance(waitMs - 1);
    assert.deepEqual(outcomes, []);
    await clock.advance(1);
    assert.deepEqual(outcomes, [{ outcome: "refused", detail }]);
  }
});

test("a block cancels only the parts that expire by it, and resolved HTLCs leave nothing behind", async () => {
  const { clock, counts, registry } = createRegistry();
  await registry.add(plain);
  const early = registry.receive(half(), never);
  await settle();
  await registry.cancelHeld(118);
  assertHas(await registry.find(hash), { htlcs: [{ state: "ACCEPTED" }] });
  await registry.cancelHeld(119);
  assert.deepEqual(await early, { outcome: "refused", detail: "INVOICE_CANCELED" });
  const parts = [half(), half()];
  for (const outcome of await Promise.all(parts.map((item) => registry.receive(item, never)))) {
    assert.deepEqual(outcome, { outcome: "settled", preimage });
  }
  const before = { ...counts };
  await registry.cancelHeld(1000);
  assert.deepEqual([counts, clock.pending], [before, 0]);
  assertHas(await registry.receive(parts[0] ?? part(), never), { outcome: "settled" });
  assert.deepEqual([counts.commits, before.commits], [5, 5]);
  assert.deepEqual(await registry.receive(part({ hash: preimage }), never), {
    outcome: "refused",
    detail: "UNKNOWN_INVOICE",
  });
});

test("invoices are listed without gaps across pages, from either end and in the order of settling", async () => {
  const { store } = createRegistry();
  const count = 1002;
  const hashes = Array.from({ length: count }, (_, index) => index.toString(16).padStart(64, "0"));
  for (const one of hashes) await store.add({ ...plain, hash: one, paymentAddr: "" });
  for (const one of hashes.toReversed())
    await store.update(one, (now) => ({ ...now, state: "SETTLED" }));
  const ascending = hashes.map((_, index) => index + 1);
  const [forward, backward, settled] = [[], [], []] as [number[], number[], number[]];
  for await (const one of store.list({ offset: 0, isReversed: false })) forward.push(one.addIndex);
  for await (const one of store.list({ offset: 0, isReversed: true }))
    backward.unshift(one.addIndex);
  for await (const { invoice } of store.listSettled(0)) settled.unshift(invoice.addIndex);
  assert.deepEqual([forward, backward, settled], [ascending, ascending, ascending]);
  await store.add(plain);
  await assert.rejects(store.add({ ...plain, hash: preimage }), /addr already exists/);
});
