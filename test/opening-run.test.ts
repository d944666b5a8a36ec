import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { openingPrompt } from "../apps/page/src/lessons/opening-prompt.ts";
import { openingRunFile, renderOpeningRun } from "../scripts/write-opening-run.ts";

test("the recorded run for the first question matches the current simulation", async () => {
  const recorded = JSON.parse(readFileSync(openingRunFile, "utf8"));
  assert.deepEqual(recorded, JSON.parse(await renderOpeningRun()), "run `npm run gen`");
});

test("the landing page offers the length of that run's split brain as a choice", () => {
  const { events } = JSON.parse(readFileSync(openingRunFile, "utf8"));
  const [fromMs, toMs] = events
    .filter(({ window }: { window?: string }) => window === "overlap")
    .map(({ atMs }: { atMs: number }) => atMs);
  const shownMs = Math.round((toMs - fromMs) / 1000) * 1000;
  assert.ok(openingPrompt.choices.includes(shownMs), `${shownMs} ms`);
});
