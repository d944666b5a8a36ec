import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { watchLeadership } from "./health-check.ts";
import type { LeaderElector } from "./leader-elector.ts";

const config = { intervalMs: 60_000, attempts: 1, timeoutMs: 5_000, backoffMs: 5_000 };

/** Runs the check with an elector that answers with `isLeader`; the log is recorded. */
function watch(isLeader: (signal: AbortSignal) => Promise<boolean>, settings = config) {
  const clock = createVirtualClock();
  const lines: string[] = [];
  const stop = new AbortController();
  const outcome = watchLeadership(settings, {
    elector: { isLeader } as unknown as LeaderElector,
    clock,
    log: (level, subsystem, text) => lines.push(`[${level}] ${subsystem}: ${text}`),
    signal: stop.signal,
  });
  let ended: string | undefined;
  void outcome.then((value) => {
    ended = value;
  });
  return { clock, lines, stop, ended: () => ended };
}

test("a leader continues as long as etcd names it", async () => {
  let asked = 0;
  const { clock, ended } = watch(async () => {
    asked += 1;
    return true;
  });
  await clock.advance(600_000);
  assert.deepEqual([asked, ended()], [10, undefined]);
});

test("the first check comes after the interval, and a negative answer ends it with lnd's text", async () => {
  const { clock, lines, ended } = watch(async () => false);
  await clock.advance(59_999);
  assert.equal(ended(), undefined);
  await clock.advance(1);
  assert.equal(ended(), "lost");
  assert.deepEqual(lines, [
    "[DBG] SRVR: Not the current leader",
    "[CRT] SRVR: Health check: leader status failed after 1 calls",
  ]);
});

test("no answer within the timeout counts as a failure", async () => {
  const { clock, ended } = watch(
    (signal) =>
      new Promise((_resolve, reject) =>
        signal.addEventListener("abort", () => reject(signal.reason)),
      ),
  );
  await clock.advance(64_999);
  assert.equal(ended(), undefined);
  await clock.advance(1);
  assert.equal(ended(), "lost");
});

test("further attempts are made, a backoff apart, before leadership counts as lost", async () => {
  const answers = [false, false, true, false, false, false];
  const { clock, ended } = watch(async () => answers.shift() ?? true, { ...config, attempts: 3 });
  await clock.advance(70_000);
  assert.equal(ended(), undefined);
  await clock.advance(70_000);
  assert.equal(ended(), "lost");
});

test("with an interval of 0, each check follows the last one at once", async () => {
  const startsMs: number[] = [];
  const isLeader = async (): Promise<boolean> => {
    await clock.sleep(10);
    return startsMs.push(clock.now() - 10) < 3;
  };
  const { clock } = watch(isLeader, { ...config, intervalMs: 0 });
  await clock.advance(100);
  assert.deepEqual(startsMs, [0, 10, 20]);
});

test("without attempts, and after the end, nothing is checked", async () => {
  const never = async () => assert.fail("asked");
  assert.equal(watch(never, { ...config, attempts: 0 }).ended(), undefined);
  const { clock, stop, ended } = watch(never);
  stop.abort();
  await clock.advance(120_000);
  assert.equal(ended(), "stopped");
});

test("a stop during a check is not a lost leadership", async () => {
  const { clock, lines, stop, ended } = watch(
    (signal) =>
      new Promise((_resolve, reject) =>
        signal.addEventListener("abort", () => reject(signal.reason)),
      ),
  );
  await clock.advance(61_000);
  stop.abort();
  await clock.advance(1);
  assert.deepEqual([ended(), lines], ["stopped", []]);
});
