import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { CrashLoop } from "./crash-loop.ts";
import { ProbeWorker, type ProbeWorkerParts } from "./probe-worker.ts";

type Options = Partial<Pick<ProbeWorkerParts, "role" | "startedMs" | "hasTurn">> & {
  readonly timings?: Partial<ProbeWorkerParts["timings"]>;
  readonly durationMs?: number;
  readonly isAsync?: boolean;
};

/** A probe every 100 ms with these results, `+` or `-`; the last one repeats. */
function probing(results: string, { timings, durationMs = 0, isAsync, ...parts }: Options = {}) {
  const clock = createVirtualClock(undefined, { settle: "microtasks" });
  const calls: number[] = [];
  const verdicts: string[] = [];
  const worker = new ProbeWorker({
    clock,
    role: "readiness",
    startedMs: () => 0,
    hasTurn: () => true,
    ...parts,
    timings: {
      periodMs: 100,
      timeoutMs: 50,
      failureThreshold: 2,
      successThreshold: 2,
      initialDelayMs: 0,
      ...timings,
    },
    answer() {
      const isSuccess = (results[calls.push(clock.now()) - 1] ?? results.at(-1)) === "+";
      return isAsync
        ? clock.sleep(durationMs).then(() => ({ isSuccess }))
        : { isSuccess, durationMs };
    },
    turn: (isSuccess) => verdicts.push(`${isSuccess ? "+" : "-"}${clock.now()}`),
  });
  worker.start(0);
  return { clock, worker, calls, verdicts };
}

test("a verdict needs its threshold of equal results in a row", async () => {
  for (const isAsync of [false, true]) {
    const { clock, verdicts } = probing("+-++-+---", { isAsync });
    await clock.advance(850);
    assert.deepEqual(verdicts, ["+300", "-700", "-800"]);
  }
});

test("liveness and startup need one success, and after a failure wait for a new container", async () => {
  for (const role of ["liveness", "startup"] as const) {
    const { clock, worker, calls, verdicts } = probing("+-", { role });
    await clock.advance(550);
    worker.renew();
    await clock.advance(500);
    assert.deepEqual(calls, [0, 100, 200, 600, 700]);
    assert.deepEqual(verdicts, ["+0", "-200", "-700"]);
  }
});

test("a probe runs from the initial delay on, while a container runs and the probe is due", async () => {
  const cases: readonly (readonly [Options, readonly number[]])[] = [
    [{ timings: { initialDelayMs: 200 } }, [200, 300]],
    [{ timings: { initialDelayMs: 200 }, startedMs: () => 1 }, [300]],
    [{ startedMs: () => undefined }, []],
    [{ hasTurn: () => false }, []],
  ];
  for (const [options, expected] of cases) {
    const { clock, calls } = probing("+", options);
    await clock.advance(350);
    assert.deepEqual(calls, expected);
  }
});

test("an answer at the timeout is a failure, and a slow call is followed by the next at once", async () => {
  for (const [durationMs, verdict] of [
    [49, "+149"],
    [50, "-150"],
    [Number.POSITIVE_INFINITY, "-150"],
  ] as const) {
    const { clock, verdicts } = probing("+", { durationMs });
    await clock.advance(199);
    assert.deepEqual(verdicts, [verdict]);
  }
  for (const isAsync of [false, true]) {
    const { clock, calls } = probing("+", {
      durationMs: 101,
      isAsync,
      timings: { timeoutMs: 500 },
    });
    await clock.advance(450);
    assert.deepEqual(calls, [0, 101, 202, 303, 404]);
  }
});

test("failures in the grace time do not count, unless the probe has succeeded before", async () => {
  for (const [results, verdict] of [
    ["-", "-400"],
    ["+-", "-200"],
    ["++", "+100"],
  ] as const) {
    const { clock, verdicts } = probing(results, { timings: { graceMs: 300 } });
    await clock.advance(450);
    assert.equal(verdicts[0], verdict);
  }
});

test("results about an old container do not count, and a stopped probe gives none", async () => {
  for (const isAsync of [false, true]) {
    const { clock, worker, calls, verdicts } = probing("-", { durationMs: 20, isAsync });
    await clock.advance(110);
    worker.renew();
    await clock.advance(300);
    worker.stop();
    await clock.advance(500);
    assert.deepEqual([verdicts, calls.length, clock.pending], [["-320"], 5, 0]);
  }
});

test("a crashing container waits 0 s, then 10 s doubled up to 5 min, until it has run for over 10 min", () => {
  const loop = new CrashLoop();
  const ends = [0, 1, 2, 3, 4, 5, 6, 600_006, 1_200_007, 1_200_008];
  assert.deepEqual(
    ends.map((nowMs) => loop.waitAfterEnd(nowMs) / 1000),
    [0, 10, 20, 40, 80, 160, 300, 300, 0, 10],
  );
});
