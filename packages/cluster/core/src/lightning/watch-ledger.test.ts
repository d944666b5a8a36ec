import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { type AttemptChange, type Channel, Ledger, type LedgerEvent } from "@leaderlab/ledger";
import { createTimeline } from "../timeline/timeline.ts";
import { watchLedger } from "./watch-ledger.ts";

/** The timeline of a payment of 10 sat whose attempts, of 5 sat each, report these changes. */
async function eventsOf(...statuses: readonly AttemptChange["status"][]) {
  const clock = createVirtualClock();
  const timeline = createTimeline(clock);
  const ledger = new Ledger(() => clock.unixNow());
  await watchLedger(ledger, { timeline, clock }, []);
  const hops = [{ channelId: "1", to: "b", forwardMsat: 5000n, feeMsat: 0n, expiry: 0 }];
  const route = { hops, totalMsat: 5000n, totalTimeLock: 0 };
  const whole = { hash: "whole", amountMsat: 10_000n };
  for (const status of statuses)
    ledger.payments.onChange({ id: "", from: "a", hash: "part", route, whole, status });
  await clock.advance(1000);
  return timeline.events.map((event) =>
    "satoshis" in event
      ? `${event.kind} ${event.satoshis}`
      : "isSettled" in event && event.isSettled,
  );
}

test("retries and parts are one payment, with a route for each", async () => {
  assert.deepEqual(await eventsOf("sent", "failed", "sent", "sent", "settled", "settled"), [
    "paymentSent 10",
    ...Array(3).fill("paymentRouted 5"),
    true,
  ]);
});

test("a payment fails when no attempt follows its last one", async () => {
  assert.deepEqual(await eventsOf("sent", "failed"), ["paymentSent 10", "paymentRouted 5", false]);
});

async function watching() {
  const clock = createVirtualClock();
  const timeline = createTimeline(clock);
  const ledger = new Ledger(() => clock.unixNow());
  await watchLedger(ledger, { timeline, clock }, []);
  let seen = 0;
  /** What is newly recorded within this time, without its place on the timeline. */
  const recorded = async (ms = 0) => {
    await clock.advance(ms);
    const events = timeline.events.slice(seen);
    seen += events.length;
    return events.map(({ seq: _seq, atMs: _atMs, unixMs: _unixMs, ...body }) => body);
  };
  return { ledger, timeline, recorded };
}

test("blocks that are mined together are one event, which does not count their rewards", async () => {
  const { ledger, recorded } = await watching();
  const mine = (height: number, count: number) =>
    ledger.onEvent({
      kind: "block",
      block: { height, transactions: Array(count) },
    } as unknown as LedgerEvent);
  ledger.onEvent({ kind: "backup" });
  mine(7, 3);
  mine(8, 2);
  assert.deepEqual(await recorded(), [
    { kind: "blocksMined", blocks: 2, height: 8, transactions: 3 },
  ]);
  mine(9, 1);
  assert.deepEqual(await recorded(), [
    { kind: "blocksMined", blocks: 1, height: 9, transactions: 0 },
  ]);
});

test("a channel is recorded when it opens, when its balances or its status change, and when it closes", async () => {
  const { ledger, recorded } = await watching();
  const view = { localMsat: 6_000_999n, remoteMsat: 3_000_000n, unsettledMsat: 0n };
  const terms = {
    point: { txid: "t", index: 1 },
    funder: "0123456789",
    fundee: "b",
    capacity: 10_000n,
  };
  const state = { terms, status: "pending", viewOf: () => view };
  const channel = state as unknown as Channel;
  const change = (changes: object) => {
    Object.assign(state, changes);
    for (const _ of [1, 2]) ledger.onEvent({ kind: "channel", change: "CHANNEL_UPDATE", channel });
    return recorded();
  };
  const pending = {
    ...{
      kind: "channelChanged",
      channelPoint: "t:1",
      status: "pending",
      from: "01234567",
      to: "b",
    },
    capacity: 10_000,
    fromBalance: 6000,
    toBalance: 3000,
    inFlight: 0,
  };
  assert.deepEqual(await change({}), [pending]);
  assert.deepEqual(await change({ status: "open" }), [
    { ...pending, kind: "channelOpened", status: "open" },
  ]);
  ledger.onClosing(channel);
  assert.deepEqual(await change({}), []);
  view.unsettledMsat = 2000n;
  assert.deepEqual(await change({}), [{ ...pending, status: "open", inFlight: 2 }]);
  Object.assign(state, { status: "closing", closing: { by: "b", isForced: true } });
  ledger.onClosing(channel);
  assert.deepEqual(await recorded(), [
    { kind: "channelClosed", by: "b", isForced: true },
    { ...pending, status: "closing", inFlight: 2 },
  ]);
});

test("a payment fails 500 ms after its last attempt; one that a scenario records gets only its routes", async () => {
  const { ledger, timeline, recorded } = await watching();
  const hop = (to: string) => ({ channelId: "1", to, forwardMsat: 5000n, feeMsat: 0n, expiry: 0 });
  const route = { hops: [hop("b"), hop("c")], totalMsat: 5012n, totalTimeLock: 0 };
  const attempt = (end: AttemptChange["status"]) => {
    for (const status of ["sent", end] as const) {
      ledger.payments.onChange({ id: "", from: "a", hash: "h", route, status });
    }
  };
  const sent = { kind: "paymentSent", payment: "h", from: "a", to: "c", satoshis: 5 } as const;
  const routed = {
    kind: "paymentRouted",
    payment: "h",
    route: ["a", "b", "c"],
    satoshis: 5,
    feeMsat: 12,
  };
  attempt("failed");
  assert.deepEqual(await recorded(499), [sent, routed]);
  assert.deepEqual(await recorded(1), [{ kind: "paymentEnded", payment: "h", isSettled: false }]);
  timeline.append(sent);
  attempt("settled");
  assert.deepEqual(await recorded(1000), [sent, routed]);
});
