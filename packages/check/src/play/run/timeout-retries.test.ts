import assert from "node:assert/strict";
import { test } from "node:test";
import type { ProbeRun } from "../../model/check-report.ts";
import { TimeoutRetries } from "./timeout-retries.ts";

const late: ProbeRun = {
  variant: "",
  outcome: "timeout",
  exitCode: null,
  durationMs: 1000,
  output: "",
};
const early: ProbeRun = { ...late, outcome: "success", exitCode: 0, durationMs: 10 };

test("a run that was late is made again, until it is not or has been late three times", async () => {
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

test("a probe that is late wherever it is tried is not tried everywhere", async () => {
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

test("only runs that stay late one after the other end the repetitions", async () => {
  const retries = new TimeoutRetries();
  const runs = [late, late, early, late, late, late, early].map((again) =>
    retries.toRetriable(late, async () => again),
  );
  await retries.settle();
  assert.deepEqual([runs[2]?.run, runs[6]?.run], [early, late]);
});
