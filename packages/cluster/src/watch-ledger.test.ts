import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { type AttemptChange, Ledger } from "@leaderlab/ledger";
import { createTimeline } from "./timeline.ts";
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
