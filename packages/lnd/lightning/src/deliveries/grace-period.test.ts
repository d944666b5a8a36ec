import assert from "node:assert/strict";
import { test } from "node:test";
import { GracePeriod, maxGraceMs, PollDetector } from "./grace-period.ts";

/** Returns what a detector makes of the last of some reads. */
function detect(...readsMs: readonly number[]) {
  const polls = new PollDetector();
  return readsMs.map((nowMs) => polls.noteRead(nowMs)).at(-1);
}

/** Returns the grace period of an app that uses streams, on a node that serves from time 0. */
function createServing(): GracePeriod {
  const grace = new GracePeriod();
  grace.noteServing(0);
  grace.noteSubscription();
  return grace;
}

function assertEndsAt(grace: GracePeriod, changedMs: number, endMs: number): void {
  assert.equal(grace.isOver(changedMs, endMs - 1), false);
  assert.equal(grace.isOver(changedMs, endMs), true);
}

test("a poll interval is a gap that repeats to within a quarter", () => {
  assert.equal(detect(0, 8000), undefined);
  assert.equal(detect(0, 8000, 16_000), 8000);
  assert.equal(detect(0, 6000, 14_000), 8000);
  assert.equal(detect(0, 5999, 13_999), undefined);
});

test("reads less than a second apart are one poll, and polls over 65 s apart earn no time", () => {
  assert.equal(detect(0, 999, 1998), undefined);
  assert.equal(detect(0, 1000, 2000), 1000);
  assert.equal(detect(0, 8000, 8010, 16_010), 8000);
  assert.equal(detect(0, 65_000, 130_000), 65_000);
  assert.equal(detect(0, 65_001, 130_002), 0);
});

test("an app gets 5 s if it uses streams, and 20 s until it shows how it reads", () => {
  assertEndsAt(createServing(), 0, 5000);
  const unknown = new GracePeriod();
  unknown.noteServing(0);
  assertEndsAt(unknown, 100, 20_100);
  for (const nowMs of [0, 2000, 4000]) unknown.noteRead(nowMs, "list", undefined);
  assertEndsAt(unknown, 100, 7100);
});

test("the longest interval counts, whether of lists, of lookups or of one item's lookups", () => {
  const grace = createServing();
  for (const nowMs of [0, 9000, 18_000]) grace.noteRead(nowMs, "list", undefined);
  const item = new PollDetector();
  for (let nowMs = 20_000; nowMs <= 44_000; nowMs += 2000)
    grace.noteRead(nowMs, "lookup", (nowMs - 20_000) % 12_000 === 0 ? item : undefined);
  assertEndsAt(grace, 0, 17_000);
});

test("no period ends during an outage, and then the app gets as long again to reconnect", () => {
  const grace = createServing();
  grace.noteStopped(1000);
  assert.equal(grace.isOver(0, 30_000), false);
  grace.noteServing(31_000);
  assertEndsAt(grace, 0, 66_000);
  grace.noteReconnected(40_000);
  assertEndsAt(grace, 0, 45_000);
  grace.noteReconnected(44_000);
  assertEndsAt(grace, 0, 45_000);
});

test("a second leader that starts while the first serves is no outage", () => {
  const grace = createServing();
  grace.noteStopped(0);
  grace.noteServing(0);
  grace.noteServing(30_000);
  grace.noteStopped(31_000);
  assertEndsAt(grace, 0, 35_000);
});

test("the longest outage and the slowest polls add up to maxGraceMs", () => {
  const grace = createServing();
  for (const nowMs of [0, 65_000, 130_000]) grace.noteRead(nowMs, "list", undefined);
  grace.noteStopped(130_000);
  grace.noteServing(900_000);
  assertEndsAt(grace, 0, 900_000 + maxGraceMs);
});
