import assert from "node:assert/strict";
import { test } from "node:test";
import { abortable, createVirtualClock } from "@leaderlab/clock";
import type { SweepControls } from "./lab-sweeps.ts";
import { RemoteSweep } from "./remote-sweep.ts";
import { inconclusive } from "./sweep-errors.ts";
import type { SweepOptions } from "./sweep-options.ts";

const wait = { action: "wait" };
const gain = { gainedMsat: 2, gainedInRunMsat: 1 };

/** Starts a sweep that waits for one run and one check, and is then inconclusive. */
function setUp() {
  const clock = createVirtualClock(0, { settle: "microtasks" });
  const start = async ({ run, check }: SweepOptions, { signal }: SweepControls = {}) => {
    await abortable(Promise.resolve(run()), signal);
    await abortable(Promise.resolve(check(gain)), signal);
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
    const hangUp = new AbortController();
    await sweep.next(hangUp.signal);
    if (hasHungUp) hangUp.abort();
    assert.equal(await compete(), waitMs);
    assert.match(JSON.stringify(await sweep.next()), /"end".*stopped asking/);
  }
});

test("a request that its client has given up takes no step", async () => {
  const hungUp = setUp().sweep;
  await hungUp.next();
  const hangUp = new AbortController();
  const abandoned = hungUp.next(hangUp.signal);
  hangUp.abort();
  hungUp.complete(1, undefined);
  assert.deepEqual(
    [await abandoned, await hungUp.next()],
    [wait, { action: "check", id: 2, ...gain }],
  );

  // This client's timeout leaves the connection open.
  const { clock, sweep } = setUp();
  await sweep.next();
  const [first, second] = [sweep.next(), sweep.next()];
  sweep.complete(1, undefined);
  assert.deepEqual(await second, { action: "check", id: 2, ...gain });
  sweep.complete(2, undefined);
  await clock.advance("10s");
  assert.deepEqual(await first, wait);
});

test("a sweep whose client asks again goes on, and ends with its findings", async () => {
  const { sweep, compete } = setUp();
  assert.deepEqual(await sweep.next(), { action: "run", id: 1 });
  const check = sweep.next().then(() => sweep.next());
  assert.ok((await compete()) < 100);
  sweep.complete(1, undefined);
  await check;
  sweep.complete(2, undefined);
  assert.deepEqual(JSON.parse(JSON.stringify(await sweep.next())), {
    action: "end",
    status: "inconclusive",
    message: "The sweep is inconclusive: no reason.\n  It hung.",
    findings: [{ kind: "stalled", text: "It hung.", isInLaterRun: false }],
    failures: [],
  });
});

test("a check step has the gains, and not the fault", async () => {
  const start = async ({ check }: SweepOptions) => {
    await check({ ...gain, fault: "kill", point: "unpaid" });
    throw inconclusive("no reason.");
  };
  const sweep = new RemoteSweep({ start }, createVirtualClock(0), {});
  assert.deepEqual(await sweep.next(), { action: "check", id: 1, ...gain });
});
