import assert from "node:assert/strict";
import { test } from "node:test";
import { abortable, createVirtualClock } from "@leaderlab/clock";
import { RemoteSweep } from "./remote-sweep.ts";
import { inconclusive } from "./sweep-errors.ts";
import type { SweepOptions } from "./sweep-options.ts";

/** Starts a sweep that waits for one run, and is then inconclusive. */
function setUp() {
  const clock = createVirtualClock(0, { settle: "microtasks" });
  const start = async ({ run }: SweepOptions, signal = new AbortController().signal) => {
    await abortable(Promise.resolve(run()), signal);
    throw inconclusive("no reason.", [{ kind: "stalled", text: "It hung.", cause: new Error() }]);
  };
  const sweep = new RemoteSweep({ start }, clock, {});
  /** Lets another client ask for the lab, and returns how long it had to wait. */
  async function compete(): Promise<number> {
    let hasEnded = false;
    void sweep.cancelIfAbandoned().then(() => (hasEnded = true));
    await clock.runUntil(() => hasEnded, "1m");
    return clock.now();
  }
  return { clock, sweep, compete };
}

test("a sweep whose client is silent gives way after 15 s, or after 1 s if it hung up", async () => {
  for (const [hasHungUp, waitMs] of [
    [false, 15_000],
    [true, 1000],
  ] as const) {
    const { sweep, compete } = setUp();
    await sweep.next();
    if (hasHungUp) sweep.noteHangUp();
    assert.equal(await compete(), waitMs);
    assert.match(JSON.stringify(await sweep.next()), /"end".*stopped asking/);
  }
});

test("a sweep whose client asks again goes on, and ends with its findings", async () => {
  const { sweep, compete } = setUp();
  assert.deepEqual(await sweep.next(), { action: "run", id: 1 });
  const end = sweep.next().then(() => sweep.next());
  assert.ok((await compete()) < 100);
  sweep.complete(1, undefined);
  assert.deepEqual(JSON.parse(JSON.stringify(await end)), {
    action: "end",
    status: "inconclusive",
    message: "The sweep is inconclusive: no reason.\n  It hung.",
    findings: [{ kind: "stalled", text: "It hung.", isInLaterRun: false }],
    failures: [],
  });
});
