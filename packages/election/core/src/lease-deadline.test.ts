import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { LeaseDeadline } from "./lease-deadline.ts";

const ttlMs = 10_000;

/** Sends `count` requests, the first at 1 ms and then one every millisecond. None is answered yet. */
async function sendRequests(count: number) {
  const clock = createVirtualClock();
  const deadline = new LeaseDeadline(clock, ttlMs);
  for (let sent = 0; sent < count; sent++) {
    await clock.advance(1);
    deadline.onRequest();
  }
  return { clock, deadline };
}

test("a response extends the lease from when its request was sent, not from its arrival", async () => {
  const { clock, deadline } = await sendRequests(2);
  await clock.advance(5000);
  // The third response has no request, so it proves nothing.
  for (const sentMs of [1, 2, 2]) {
    deadline.onResponse(ttlMs);
    assert.equal(deadline.atMs, sentMs + ttlMs);
  }
});

test("responses still match their requests after more went unanswered than are tracked", async () => {
  const count = 1500;
  const { deadline } = await sendRequests(count);
  deadline.onResponse(ttlMs);
  assert.equal(deadline.atMs, ttlMs, "the oldest send time was dropped");
  for (let sentMs = 2; sentMs <= count; sentMs++) {
    deadline.onResponse(ttlMs);
    assert.ok(deadline.atMs <= sentMs + ttlMs, `response ${sentMs} extends the lease too far`);
  }
  assert.equal(deadline.atMs, count + ttlMs);
});

test("the requests of a broken stream are not matched with the responses of the next one", async () => {
  const { clock, deadline } = await sendRequests(1500);
  deadline.clearRequests();
  await clock.advance(500);
  deadline.onRequest();
  deadline.onResponse(ttlMs);
  assert.equal(deadline.atMs, 2000 + ttlMs);
});
