import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { explainMiss } from "./explain-miss.ts";
import {
  type AppStream,
  finalProgress,
  heldProgress,
  type ObservedChange,
  type TrackedItem,
} from "./tracked-item.ts";

const clock = createVirtualClock();
const hash = "0123456789abcdef";
const held = { state: "held", progress: heldProgress } as const;

const stream = (fields: Partial<AppStream> = {}): AppStream => ({
  kind: "invoice",
  method: "SubscribeInvoices",
  node: "lnd-1",
  openedUnixMs: 1000,
  settleIndex: 0,
  ...fields,
});
const end = (code: string, message = "") => ({ end: { unixMs: 2000, code, message } });

/** Explains the settlement of an invoice, with the given differences. */
function explain(change: Partial<ObservedChange>, item: Partial<TrackedItem> = {}) {
  const observed: ObservedChange = {
    state: "settled",
    progress: finalProgress,
    memo: "",
    satoshis: 18_000,
    settleIndex: 7,
    unixMs: 3000.4,
    node: "lnd-1",
    openStream: undefined,
    globalStream: undefined,
    ...change,
  };
  return explainMiss({ kind: "invoice", hash, ...item } as TrackedItem, observed, clock);
}

test("an event names its item by the start of its memo, or else of its hash", () => {
  const { message, cause, ...fields } = explain({ memo: " " });
  assert.deepEqual(fields, { kind: "invoice", paymentHash: hash, state: "settled", unixMs: 3000 });
  assert.match(message, /invoice 0123456789ab… \(18,000 sat\) was paid\.$/);
  assert.match(cause, /at \d\d:\d\d:03,/);
  assert.match(explain({ memo: "🍕".repeat(60) }).message, /"🍕{60}" /u);
  assert.match(explain({ memo: `a${"🍕".repeat(60)}` }).message, /"a🍕{59}…" /u);
  assert.match(explain({ state: "canceled" }).message, /canceled while it held/);
  assert.match(explain({}, { kind: "payment" }).message, /payment .* succeeded/);
});

test("the cause says why the stream that was open did not carry the change", () => {
  const single = stream({ method: "SubscribeSingleInvoice" });
  for (const [change, pattern] of [
    [{}, /no stream was open/],
    [{ openStream: stream() }, /not sent on that stream/],
    [{ openStream: single }, /not sent on that stream/],
    [{ openStream: single, ...held }, /not sent on that stream/],
    [{ openStream: stream(), progress: 8 }, /not sent on that stream/],
    [{ openStream: stream(), ...held }, /only new and paid invoices/],
    [{ openStream: single, progress: 8 }, /does not report AMP/],
    [{ openStream: stream(), node: "lnd-2" }, /on lnd-2, .* still open on lnd-1/],
  ] as const)
    assert.match(explain(change).cause, pattern);
});

test("the cause says why a later subscription did not replay the change", () => {
  for (const [next, change, pattern] of [
    [{}, {}, /subscribed at .*, without a settle_index/],
    [end("CANCELLED"), { globalStream: stream() }, /subscribed again at/],
    [end("OK"), {}, /subscribed at/],
    [end("UNKNOWN", "server shutting down"), {}, /subscribed at/],
    [{ settleIndex: 6 }, {}, /settle_index 6\. No lookup/],
    [{ settleIndex: 7 }, {}, /settle_index 7, which skips/],
    [{}, held, /but SubscribeInvoices reports only/],
    [{ kind: "payment" }, {}, /TrackPayments does not replay/],
    [end("UNKNOWN", "permission denied"), {}, /error "permission denied"/],
  ] as const)
    assert.match(explain({ ...change, nextGlobalStream: stream(next) }).cause, pattern);
});

test("without a later subscription, the cause says how the latest useful stream ended", () => {
  const globalStream = stream(end("OK"));
  const own = (openedUnixMs: number) => ({
    ownStream: stream({ method: "SubscribeSingleInvoice", openedUnixMs, ...end("CANCELLED") }),
  });
  assert.match(explain({ globalStream }, own(500)).cause, /SubscribeInvoices ended .* status OK/);
  assert.match(explain({ globalStream }, own(1500)).cause, /SubscribeSingleInvoice was canceled/);
  assert.match(explain({ globalStream, ...held }).cause, /No lookup or list/);
  assert.match(explain({ globalStream: stream() }).cause, /No lookup or list/);
});
