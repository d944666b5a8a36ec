import assert from "node:assert/strict";
import { test } from "node:test";
import type {
  NetworkChannel,
  NetworkInvoice,
  NetworkNode,
  NetworkPayment,
  NetworkStatus,
} from "@leaderlab/lnd-sim";
import { type ActivityRow, listActivityRows } from "./activity-rows.ts";

const node = (name: string, changes: Partial<NetworkNode> = {}): NetworkNode => ({
  name,
  pubkey: name,
  isPeer: name !== "lnd",
  isOnline: true,
  onChain: { confirmed: 0, unconfirmed: 0 },
  canSend: 90_000,
  canReceive: 90_000,
  peers: [],
  ...changes,
});

const channel = (from: string, to: string, changes: Partial<NetworkChannel> = {}) =>
  ({
    from,
    to,
    status: "open",
    isActive: true,
    fromBalance: 100_000,
    toBalance: 100_000,
    ...changes,
  }) as NetworkChannel;

const invoice = (changes: Partial<NetworkInvoice> = {}): NetworkInvoice => ({
  invoice: "lnbcrt1",
  paymentHash: "aa",
  satoshis: 5000,
  memo: "",
  payee: "lnd",
  state: "open",
  unixMs: 0,
  expiresUnixMs: 3_600_000,
  paidSatoshis: 0,
  payer: null,
  canSettle: false,
  canCollect: false,
  isReleased: false,
  ...changes,
});

const payment = (changes: Partial<NetworkPayment> = {}): NetworkPayment => ({
  invoice: "lnbcrt1",
  paymentHash: "aa",
  unixMs: 0,
  status: "settled",
  code: null,
  satoshis: 5000,
  feeMsat: 0,
  from: "lnd",
  to: "carol",
  via: [],
  ...changes,
});

function list(changes: Partial<NetworkStatus>) {
  const network = {
    nodes: [node("lnd"), node("bob"), node("carol")],
    channels: [channel("lnd", "bob"), channel("carol", "bob")],
    invoices: [],
    payments: [],
    missedEvents: [],
    eventCounts: {
      sent: 0,
      pending: 0,
      unresolved: 0,
      spontaneous: 0,
      deposits: 0,
      foreign: 0,
      untracked: 0,
    },
    nextFailure: null,
    allowsDirectPayments: false,
  };
  return listActivityRows({ ...network, ...changes }, "lnd", 2000);
}

/** Returns a row's state and the kinds of its actions, on one line. */
function summarize({ state, detail, code, actions = [] }: ActivityRow): string {
  return [state, detail, code, ...actions.map(({ kind }) => `[${kind}]`)].filter(Boolean).join(" ");
}

test("a released invoice waits, and a lost one says what was collected", () => {
  const describe = (changes: Partial<NetworkInvoice>) => {
    const status = {
      invoices: [invoice({ isReleased: true, ...changes })],
      payments: [],
      missedEvents: [],
    };
    const [row] = listActivityRows(status as unknown as NetworkStatus, "lnd", 0).invoices;
    return [row?.state, row?.tone, row?.actions?.map(({ kind }) => kind) ?? []];
  };
  assert.deepEqual(describe({ state: "released" }), ["Released.", "waiting", []]);
  assert.deepEqual(describe({ state: "released", canCollect: true })[2], ["collect", "lose"]);
  assert.deepEqual(describe({ state: "canceled" }), ["Lost.", "bad", []]);
  assert.equal(describe({ state: "canceled", paidSatoshis: 3750 })[0], "Only 3,750 sat collected.");
});

test("an invoice offers only the actions that the lab can carry out", () => {
  const cases: readonly (readonly [Partial<NetworkInvoice>, string])[] = [
    [{}, "Open. Expires in 59 min. [pay] [expire]"],
    [{ payee: "bob" }, "Open. Waiting for your app to pay it. [show] [expire]"],
    [{ state: "held", canSettle: true, payer: "bob" }, "Held. bob is waiting. [settle] [cancel]"],
    [{ state: "held" }, "Held. Only your app can settle it. [cancel]"],
    [{ state: "held", invoice: "" }, "Held. Only your app can settle it."],
    [{ state: "settled", payer: "bob" }, "Paid by bob."],
    [{ state: "settled" }, "Paid."],
    [{ state: "expired" }, "Expired."],
  ];
  for (const [changes, expected] of cases) {
    assert.deepEqual(list({ invoices: [invoice(changes)] }).invoices.map(summarize), [expected]);
  }
});

test("an invoice without an amount shows what was paid", () => {
  const paid = invoice({ satoshis: null, state: "settled", paidSatoshis: 77 });
  assert.equal(list({ invoices: [paid] }).latest[0]?.satoshis, 77);
});

test("a held payment comes first, stands for its invoice, and is resolved through it", () => {
  const held = invoice({ payee: "carol", state: "held", canSettle: true });
  const newer = invoice({ paymentHash: "bb", unixMs: 1000, memo: "Order 2" });
  const payments = [payment({ status: "held", via: ["bob"] })];
  const { latest, invoices } = list({ invoices: [newer, held], payments });
  assert.deepEqual(
    latest.map((row) => `${row.title}: ${summarize(row)}`),
    [
      "Payment to carol, via bob: Held by carol. Your app sees IN_FLIGHT [settle] [cancel]",
      "Invoice “Order 2”: Open. Expires in 59 min. [pay] [expire]",
    ],
  );
  assert.deepEqual(latest[0]?.actions?.[0], { kind: "settle", invoice: "lnbcrt1" });
  assert.equal(invoices[0]?.title, "carol’s invoice");
});

test("a stuck keysend is resolved by its hash", () => {
  const [row] = list({ payments: [payment({ status: "held", invoice: "" })] }).payments;
  assert.deepEqual(row?.actions?.[1], { kind: "cancel", invoice: "aa" });
});

test("an invoice stays among the latest after a failed payment, while it can still be paid", () => {
  const payments = [payment({ status: "failed", code: "FAILURE_REASON_TIMEOUT" })];
  const count = (state: NetworkInvoice["state"]) =>
    list({ payments, invoices: [invoice({ payee: "carol", state })] }).latest.length;
  assert.deepEqual([count("open"), count("canceled")], [2, 1]);
});

test("a payment without a route names what is in its way, and nothing if the way is clear", () => {
  const payments = [payment({ status: "failed", code: "FAILURE_REASON_NO_ROUTE" })];
  const first = channel("lnd", "bob");
  const cases: readonly (readonly [Partial<NetworkStatus>, string])[] = [
    [{}, ""],
    [{ channels: [first] }, " carol has no channel. [openChannel]"],
    [
      { channels: [first, channel("bob", "carol", { status: "pending", isActive: false })] },
      " A channel to carol is still opening.",
    ],
    [
      { channels: [first, channel("carol", "bob", { toBalance: 0 })] },
      " No path to carol can carry it. [openChannel]",
    ],
    [
      { nodes: [node("lnd", { canSend: 1200 }), node("carol")] },
      " lnd can send only 1,200 sat. [openChannel]",
    ],
    [
      { nodes: [node("lnd"), node("carol", { canReceive: 0 })] },
      " carol can receive only 0 sat. [openChannel]",
    ],
    [{ nodes: [node("lnd"), node("carol", { isOnline: false })] }, " carol is offline. [start]"],
    [{ nodes: [node("lnd")] }, " The payee is not in this lab."],
    [{ nodes: [node("lnd", { onChain: null }), node("carol")], channels: [] }, ""],
  ];
  for (const [changes, expected] of cases) {
    const rows = list({ payments, ...changes }).payments;
    assert.deepEqual(rows.map(summarize), [
      `Failed: no route.${expected && " Right now:"}${expected}`,
    ]);
  }
});

test("a long memo is shortened to one line, between two characters", () => {
  const memo = `Order\n 1 ${"👩‍👩‍👧".repeat(100)}`;
  const [row] = list({ invoices: [invoice({ memo })] }).latest;
  assert.equal(row?.title, `Invoice “Order 1 ${"👩‍👩‍👧".repeat(4)}…”`);
  assert.equal(row?.memo, memo);
});

test("a memo cannot reverse the text after it", () => {
  const [row] = list({ invoices: [invoice({ memo: "Order \u202e1" })] }).latest;
  assert.equal(row?.title, "Invoice “Order 1”");
});

test("a missed event marks its own row, which comes first", () => {
  const missed = {
    kind: "invoice",
    paymentHash: "old",
    state: "settled",
    unixMs: 1,
    message: "",
    cause: "",
  } as const;
  const invoices = [
    invoice({ paymentHash: "new", unixMs: 9 }),
    invoice({ paymentHash: "old", unixMs: 1 }),
  ];
  const rows = list({ invoices, missedEvents: [missed] }).latest;
  assert.deepEqual(
    rows.map((row) => row.missed),
    [missed, undefined],
  );
});
