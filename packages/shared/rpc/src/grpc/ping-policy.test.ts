import assert from "node:assert/strict";
import { test } from "node:test";
import { PingPolicy } from "./ping-policy.ts";

const policy = () => new PingPolicy({ minIntervalMs: 5000 });
const pings = (own: PingPolicy, times: readonly number[], hasCalls = true) =>
  times.map((time) => own.recordPing(time, hasCalls));

test("a client with open calls may ping every five seconds, forever", () => {
  assert.deepEqual(pings(policy(), [0, 5000, 10_000, 15_000, 20_000]).includes(true), false);
});

test("the third early ping is one too many", () => {
  assert.deepEqual(pings(policy(), [0, 10, 20, 30]), [false, false, false, true]);
});

test("a client without open calls may hardly ping at all", () => {
  assert.deepEqual(pings(policy(), [0, 60_000, 120_000, 180_000], false), [
    false,
    false,
    false,
    true,
  ]);
});

test("a client without open calls may ping like one with calls if the policy permits it", () => {
  const own = new PingPolicy({ minIntervalMs: 5000, permitWithoutStream: true });
  assert.equal(pings(own, [0, 5000, 10_000, 15_000, 20_000], false).includes(true), false);
});

test("early pings are forgiven when the server sends something", () => {
  const own = policy();
  assert.deepEqual(pings(own, [0, 10, 20]), [false, false, false]);
  own.resetStrikes();
  assert.deepEqual(pings(own, [30, 40, 50, 60]), [false, false, false, true]);
});
