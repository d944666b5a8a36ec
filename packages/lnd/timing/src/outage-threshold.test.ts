import assert from "node:assert/strict";
import { test } from "node:test";
import {
  explainAdviceLimit,
  explainSplitBrainOutage,
  splitBrainOutageMs,
  toleratedOutageMs,
} from "./outage-threshold.ts";

test("an etcd outage can cause split brain once a reconnect can come after the session's deadline", () => {
  for (const [ttlSeconds, ms] of [
    [2, 0],
    [3, 1000],
    [10, 4000],
    [45, 17_000],
    [60, 21_000],
    [90, 34_000],
    [180, 68_000],
    [600, 256_000],
  ] as const)
    assert.equal(splitBrainOutageMs({ ttlSeconds }), ms, `TTL ${ttlSeconds} s`);
});

test("the watchdog shortens the tolerated outage only if it kills sooner, and never below 1 s", () => {
  for (const [settings, ms] of [
    [{ ttlSeconds: 2 }, 1000],
    [{ ttlSeconds: 10, watchdog: true }, 1000],
    [{ ttlSeconds: 15 }, 5000],
    [{ ttlSeconds: 15, watchdog: true }, 4000],
    [{ ttlSeconds: 90, watchdog: true }, 34_000],
  ] as const)
    assert.equal(toleratedOutageMs(settings), ms, JSON.stringify(settings));
});

test("the explanations name the harm that these safeguards leave", () => {
  const [unguarded, guarded] = [{ ttlSeconds: 90 }, { ttlSeconds: 90, watchdog: true }];
  assert.match(
    explainSplitBrainOutage(unguarded),
    /of 34 s or more can cause split brain, although the TTL is 90 s: .* second leader$/,
  );
  assert.match(
    explainSplitBrainOutage(guarded),
    /can make the watchdog kill nodes, .* a node's lease$/,
  );
  assert.match(
    explainAdviceLimit(unguarded),
    /below 34 s, and a longer one can cause split brain$/,
  );
});
