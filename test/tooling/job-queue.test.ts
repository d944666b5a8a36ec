import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { nextTurn } from "@leaderlab/clock";
import { runJobs } from "../../scripts/tests/job-queue.mjs";

/** Starts ten jobs that run until the test ends them. */
function startJobs(t: TestContext) {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const running: (() => void)[] = [];
  const job = () => new Promise<void>((resolve) => void running.push(resolve));
  let idleCores = 0;
  const done = runJobs(Array(10).fill(job), { min: 2, max: 4 }, () => idleCores);
  return {
    running,
    done,
    sample(cores: number) {
      idleCores = cores;
      t.mock.timers.tick(1000);
      return running.length;
    },
    async endOne() {
      running.shift()?.();
      await nextTurn();
      return running.length;
    },
  };
}

test("another job starts each second while a core is idle, up to the maximum", (t) => {
  const { sample } = startJobs(t);
  assert.deepEqual([0, 0.3, 1, 0, 1, 1].map(sample), [2, 2, 3, 3, 4, 4]);
});

test("a job that ends is replaced unless the cores are saturated, and two always run", async (t) => {
  const { sample, endOne, running, done } = startJobs(t);
  assert.deepEqual([1, 1, 0.2].map(sample), [3, 4, 4]);
  assert.equal(await endOne(), 4);
  sample(0);
  assert.deepEqual([await endOne(), await endOne(), await endOne()], [3, 2, 2]);
  while (running.length > 0) await endOne();
  await done;
});
