import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { readTaskResults } from "../../scripts/tests/task-results.mjs";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const task = {
  taskId: "//#lint",
  logFile: "none.log",
  cache: { status: "MISS" },
  execution: { exitCode: 0 },
};

test("a run is complete only if turbo's summary has a result for every task that started", () => {
  using folder = temporaryFolder();
  const isComplete = (attempted: number, tasks: readonly object[]) => {
    const summary = { execution: { attempted, exitCode: 0 }, tasks };
    writeFileSync(join(folder.path, "run.json"), JSON.stringify(summary));
    return readTaskResults(folder.path).isComplete;
  };
  assert.equal(readTaskResults(folder.path).isComplete, false);
  assert.equal(isComplete(0, []), false);
  // After SIGTERM, turbo counts the interrupted tasks, but does not list them.
  assert.equal(isComplete(3, [task]), false);
  assert.equal(isComplete(1, [task]), true);
});
