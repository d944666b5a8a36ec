import assert from "node:assert/strict";
import { test } from "node:test";
import { compareSteps, readRecording } from "../recording.ts";
import { replay } from "../replay.ts";

test("the wallet and the chain notifier report replacements and reorgs as lnd 0.22.0 does", async () => {
  const recording = { story: "reorgs", release: "0.22.0" };
  const differing = compareSteps(readRecording(recording), await replay(recording));
  assert.deepEqual(Object.fromEntries(differing), {});
});
