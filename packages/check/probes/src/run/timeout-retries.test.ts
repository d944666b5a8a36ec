import assert from "node:assert/strict";
import { test } from "node:test";
import type { ProbeRun } from "@leaderlab/check-model";
import { TimeoutRetries } from "./timeout-retries.ts";

const late: ProbeRun = {
  variant: "",
  outcome: "timeout",
  exitCode: null,
  durationMs: 1000,
  output: "",
};
const early: ProbeRun = { ...late, outcome: "success", exitCode: 0, durationMs: 10 };

test("a run that timed out is retried at most twice", async () => {
  const retries = new TimeoutRetries();
  const made: string[] = [];
  const replies = [late, early];
  const once = retries.toRetriable(late, async () => {
    made.push("once");
    return replies.shift() ?? assert.fail();
  });
  const never = retries.toRetriable(late, async () => {
    made.push("never");
    return late;
  });
  const fine = retries.toRetriable(early, assert.fail);
  await retries.settle();
  assert.deepEqual(made, ["once", "once", "never", "never"]);
  assert.deepEqual([once.run, never.run, fine.run], [early, late, early]);
});

test("a probe that always times out is not retried in every state", async () => {
  const retries = new TimeoutRetries();
  let made = 0;
  for (let count = 0; count < 50; count++) {
    retries.toRetriable(late, async () => {
      made += 1;
      return late;
    });
  }
  await retries.settle();
  assert.equal(made, 6);
});

test("only consecutive confirmed timeouts stop the retries", async () => {
  const retries = new TimeoutRetries();
  const runs = [late, late, early, late, late, late, early].map((again) =>
    retries.toRetriable(late, async () => again),
  );
  await retries.settle();
  assert.deepEqual([runs[2]?.run, runs[6]?.run], [early, late]);
});

test("a run is retried if its own time limit expired, but not after another failure", async () => {
  const retries = new TimeoutRetries();
  const runs = [124, 1].map((exitCode) =>
    retries.toRetriable({ ...late, outcome: "failure", exitCode }, async () => early),
  );
  await retries.settle();
  assert.deepEqual(
    runs.map(({ run }) => run.outcome),
    ["success", "failure"],
  );
});
