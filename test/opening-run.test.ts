import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { openingRunFile, renderOpeningRun } from "../scripts/write-opening-run.ts";

test("the recorded run for the first question matches the current simulation", async () => {
  const recorded = JSON.parse(readFileSync(openingRunFile, "utf8"));
  assert.deepEqual(recorded, JSON.parse(await renderOpeningRun()), "run `npm run gen`");
});
