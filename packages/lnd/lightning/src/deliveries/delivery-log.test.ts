import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { DeliveryLog, maxOpenItems } from "./delivery-log.ts";
import { DeliveryTracker } from "./delivery-tracker.ts";
import type { ItemKind, StoredInvoice, StoredPayment } from "./tracked-item.ts";

/** The grace period of an app that has not shown how it reads. */
const longGraceMs = 20_000;

/** Creates the log of a wallet whose node serves, and whose app owns invoice and payment `a`. */
function createLog() {
  const { timeZone } = createVirtualClock();
  let nowMs = 0;
  const log = new DeliveryLog("self", { timeZone, unixNow: () => nowMs });
  const stopping = new AbortController();
  log.noteServing(stopping.signal);
  log.claim("invoice", "a");
  log.claim("payment", "a");
  const advance = (ms: number) => {
    nowMs += ms;
    return log.report();
  };
  return {
    log,
    advance,
    stop: () => stopping.abort(),
    invoice(state: StoredInvoice["state"], fields: Partial<StoredInvoice> = {}) {
      const settleIndex = state === "SETTLED" ? 1 : 0;
      const invoice = { hash: "a", memo: "", paymentRequest: "lnbcrt", htlcs: [], settleIndex };
      log.noteInvoice({ ...invoice, state, ...fields }, "lnd-1");
    },
    payment(status: StoredPayment["status"], fields: Partial<StoredPayment> = {}) {
      const payment = { hash: "a", destination: "peer", index: 1, valueMsat: "5000000" };
      log.notePayment({ ...payment, status, ...fields }, "lnd-1");
    },
    open: (kind: ItemKind, method: string, hash?: string, settleIndex = 0) =>
      log.noteStream({ kind, method, node: "lnd-1", settleIndex }, hash),
    /** Lets the grace period pass, and returns the missed events. */
    listMissed: () => advance(longGraceMs).missed.map(({ kind, state }) => `${kind} ${state}`),
    readCause: () => advance(longGraceMs).missed[0]?.cause ?? "",
  };
}

test("a change is pending, then missed, until a reply that contains it has been sent", () => {
  const { log, invoice, advance } = createLog();
  const count = (afterMs: number) => {
    const { pendingCount, missed, sentCount } = advance(afterMs);
    assert.equal(log.pending.length, pendingCount);
    return [pendingCount, missed.length, sentCount];
  };
  assert.equal(log.noteReply("invoice", "a"), undefined);
  invoice("SETTLED");
  assert.deepEqual(count(longGraceMs - 1), [1, 0, 0]);
  invoice("SETTLED");
  const [first, second] = [log.noteReply("invoice", "a"), log.noteReply("invoice", "a")];
  assert.deepEqual(count(1), [0, 1, 0]);
  first?.();
  second?.();
  assert.deepEqual(count(0), [0, 0, 1]);
  assert.equal(log.noteReply("invoice", "a"), undefined);
});

test("a stale reply does not clear a newer change, nor undo a newer reply", () => {
  const { log, invoice, listMissed } = createLog();
  invoice("ACCEPTED");
  const sendHeld = log.noteReply("invoice", "a") ?? assert.fail();
  invoice("SETTLED");
  sendHeld();
  assert.deepEqual(listMissed(), ["invoice settled"]);
  log.noteReply("invoice", "a")?.();
  sendHeld();
  assert.deepEqual([listMissed(), log.noteReply("invoice", "a")], [[], undefined]);
});

test("a state that was sent before the node reported it counts as sent", () => {
  const { log, invoice, listMissed } = createLog();
  log.noteReply("invoice", "a", Infinity)?.();
  invoice("SETTLED");
  assert.deepEqual([listMissed(), log.report().sentCount], [[], 1]);
});

test("a retry replaces a failure, and neither an old record nor an old reply affects it", () => {
  const { log, payment, listMissed } = createLog();
  payment("IN_FLIGHT");
  payment("FAILED");
  payment("IN_FLIGHT");
  assert.deepEqual([listMissed(), log.unresolvedCount], [["payment failed"], 0]);
  const sendFailure = log.noteReply("payment", "a") ?? assert.fail();
  payment("IN_FLIGHT", { index: 2 });
  payment("FAILED");
  assert.deepEqual([listMissed(), log.unresolvedCount], [[], 1]);
  assert.equal(log.report().pendingCount, 0);
  payment("SUCCEEDED", { index: 2 });
  sendFailure();
  assert.deepEqual(listMissed(), ["payment settled"]);
  assert.match(log.report().missed[0]?.message ?? "", /5,000 sat/);
});

test("a cancellation is an event only if the invoice held a payment, whose amount it keeps", () => {
  const { log, invoice, listMissed } = createLog();
  invoice("CANCELED");
  assert.deepEqual([listMissed(), log.unresolvedCount], [[], 0]);
  const htlcs = (["ACCEPTED", "CANCELED", "ACCEPTED"] as const).map((state) => ({
    state,
    amountMsat: "700000",
  }));
  invoice("ACCEPTED", { htlcs });
  invoice("OPEN");
  invoice("ACCEPTED", { htlcs });
  assert.deepEqual([listMissed(), log.unresolvedCount], [["invoice held"], 1]);
  invoice("CANCELED");
  assert.deepEqual([log.pending.length, listMissed()], [1, ["invoice canceled"]]);
  assert.match(log.report().missed[0]?.message ?? "", /1,400 sat/);
});

test("what the app did not start is counted, but not judged", () => {
  const { log, invoice, payment, listMissed } = createLog();
  invoice("OPEN", { hash: "unpaid" });
  invoice("SETTLED", { hash: "foreign" });
  invoice("SETTLED", { hash: "keysend", paymentRequest: "", settleIndex: 2 });
  payment("IN_FLIGHT", { hash: "unfinished" });
  for (const hash of ["foreign", "another", "claimed"]) payment("FAILED", { hash });
  log.claim("payment", "claimed");
  const { foreignCount, spontaneousCount, unresolvedCount } = log.report();
  assert.deepEqual([foreignCount, spontaneousCount, unresolvedCount, listMissed()], [3, 1, 0, []]);
});

test("a refused payment is released, unless an earlier one with its hash has started", () => {
  const { log, payment, listMissed } = createLog();
  log.claim("payment", "refused");
  log.release("refused");
  payment("SUCCEEDED", { hash: "refused" });
  payment("IN_FLIGHT");
  log.claim("payment", "a");
  log.release("a");
  payment("FAILED");
  assert.deepEqual(listMissed(), ["payment failed"]);
});

test("the success of a payment to oneself also tells of the invoice, in either order", () => {
  for (const [status, destination, missed] of [
    ["SUCCEEDED", "self", []],
    ["SUCCEEDED", "peer", ["invoice settled"]],
    ["FAILED", "self", ["invoice settled"]],
  ] as const) {
    for (const isInvoiceFirst of [true, false]) {
      const { log, invoice, payment, listMissed } = createLog();
      if (isInvoiceFirst) invoice("SETTLED");
      payment(status, { destination });
      assert.equal(log.pending.length, isInvoiceFirst ? 2 : 1);
      log.noteReply("payment", "a")?.();
      invoice("SETTLED");
      assert.deepEqual(listMissed(), missed);
    }
  }
});

test("an AMP payment to oneself tells of its own settlement, but not of an earlier one", () => {
  for (const isEarlierSent of [true, false]) {
    const { log, invoice, payment, listMissed } = createLog();
    invoice("OPEN", { settledSets: { other: 1 } });
    if (isEarlierSent) log.noteReply("invoice", "a")?.();
    log.claim("payment", "own");
    invoice("OPEN", { settledSets: { other: 1, own: 2 } });
    assert.equal(log.pending.length, 1);
    payment("SUCCEEDED", { hash: "own", destination: "self" });
    log.noteReply("payment", "own")?.();
    assert.deepEqual(listMissed(), isEarlierSent ? [] : ["invoice settled"]);
  }
});

test("a miss stays one during an outage, in which no other change becomes one", () => {
  const { log, invoice, payment, advance, stop, listMissed } = createLog();
  invoice("SETTLED");
  advance(longGraceMs);
  payment("FAILED");
  stop();
  log.noteServing(AbortSignal.abort());
  assert.deepEqual(listMissed(), ["invoice settled"]);
});

test("the cause names the stream that was open, and the first later one that was not refused", () => {
  const { invoice, open, readCause } = createLog();
  open("payment", "TrackPayments");
  open("invoice", "SubscribeSingleInvoice", "a")("OK", "");
  open("invoice", "SubscribeInvoices")("CANCELLED", "");
  invoice("SETTLED");
  open("payment", "TrackPayments");
  open("invoice", "SubscribeInvoices", undefined, 7)("UNKNOWN", "permission denied");
  open("invoice", "SubscribeInvoices", undefined, 8)("OK", "");
  open("invoice", "SubscribeInvoices", undefined, 9);
  assert.match(readCause(), /no stream was open.* again .* settle_index 8,/);

  for (const hash of [undefined, "a"]) {
    const { invoice, open, readCause } = createLog();
    open("invoice", "Global");
    if (hash !== undefined) open("invoice", "Own", hash);
    invoice("SETTLED");
    assert.match(readCause(), hash === undefined ? /Global was open/ : /Own was open/);
  }
});

test("a stream that ends within a second is a poll, and any other shows that the app subscribes", () => {
  for (const [method, hash, lastsMs, code, graceMs] of [
    ["TrackPaymentV2", "a", 999, "CANCELLED", 13_000],
    ["TrackPaymentV2", "a", 1000, "CANCELLED", 5000],
    ["TrackPaymentV2", "a", 0, "UNKNOWN", 5000],
    ["SendPaymentV2", "a", 0, "OK", longGraceMs],
    ["TrackPayments", undefined, 0, "OK", 5000],
  ] as const) {
    const { payment, open, advance } = createLog();
    for (let poll = 0; poll < 3; poll++) {
      const end = open("payment", method, hash);
      advance(lastsMs);
      end(code, "");
      advance(8000 - lastsMs);
    }
    payment("FAILED");
    const counts = [graceMs - 1, 1].map((ms) => advance(ms).missed.length);
    assert.deepEqual(counts, [0, 1], `${method} for ${lastsMs} ms`);
  }
});

test("a tracker keeps one log for each wallet, once it has started", () => {
  const tracker = new DeliveryTracker();
  assert.equal(tracker.open("a"), undefined);
  tracker.start(createVirtualClock());
  const logs = ["a", "b", "a"].map((identity) => tracker.open(identity) ?? assert.fail());
  assert.equal(new Set(logs).size, 2);
});

test("after an interrupted replay, the cause names the subscription that skipped the invoice", () => {
  const { invoice, open, readCause } = createLog();
  invoice("SETTLED", { settleIndex: 3 });
  // Native SQL replays 4 before 3, and the app resumes from 4.
  open("invoice", "SubscribeInvoices", undefined, 1)("CANCELLED", "");
  for (const settleIndex of [4, 5]) open("invoice", "SubscribeInvoices", undefined, settleIndex);
  assert.match(
    readCause(),
    /A replay from settle_index 1 did not deliver it\. The app subscribed again at \S+, with settle_index 4, which skips this invoice's 3\./,
  );
});

test("no miss and no open item is dropped, however many others follow", () => {
  const { log, invoice, payment, advance } = createLog();
  payment("IN_FLIGHT");
  for (let index = 0; index < 12_000; index++) {
    const hash = `${index}`;
    log.claim("invoice", hash);
    invoice("SETTLED", { hash });
    if (index >= 1100) log.noteReply("invoice", hash)?.();
    invoice("SETTLED", { hash: `keysend ${index}`, paymentRequest: "", settleIndex: index + 1 });
  }
  invoice("SETTLED");
  payment("FAILED");
  const { missed, sentCount, spontaneousCount, foreignCount } = advance(longGraceMs);
  assert.deepEqual(
    [missed.length, sentCount, spontaneousCount, foreignCount],
    [1102, 10_900, 12_000, 0],
  );
});

test("a full log counts what it cannot follow, and has room again once items are finished", () => {
  const { log, invoice } = createLog();
  for (let index = 0; index < maxOpenItems; index++) log.claim("invoice", `${index}`);
  assert.equal(log.report().untrackedCount, 2);
  invoice("CANCELED", { hash: "0" });
  invoice("SETTLED", { hash: "1" });
  log.noteReply("invoice", "1")?.();
  for (const hash of ["x", "y", "z"]) log.claim("invoice", hash);
  assert.equal(log.report().untrackedCount, 3);
});

test("an offer makes its payments judged, also after a restart, but not keysends", () => {
  const records = new Map<string, unknown>();
  const open = () => new DeliveryLog("self", createVirtualClock(), records);
  open().spontaneous.noteOffer();
  const log = open();
  const paid = { memo: "tea", paymentRequest: "", state: "SETTLED", htlcs: [] } as const;
  log.noteInvoice({ ...paid, hash: "a", settleIndex: 1 }, "lnd-1");
  log.noteInvoice({ ...paid, hash: "b", settleIndex: 2, offer: {} }, "lnd-1");
  for (const each of [log, open()]) {
    assert.deepEqual(
      each.listUnsent().map(({ message }) => message),
      ['Your app was never told that offer payment "tea" (0 sat) arrived.'],
    );
    assert.equal(each.report().spontaneousCount, 1);
  }
});
