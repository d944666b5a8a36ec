import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { writeReport } from "@leaderlab/experiments/comparison";
import {
  buildReport,
  partitionRun,
} from "../../packages/cluster/experiments/src/comparison/testing/partition-run.ts";
import { openPage } from "../harness/browser.ts";
import { inEveryLook } from "../harness/every-look.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const options = { ...needs(parts.chromium), timeout: 600_000 };

test("leaderlab replay opens a report at its first difference", options, async () => {
  using folder = temporaryFolder();
  const path = join(folder.path, "partition.report.json");
  const log = [{ node: "lnd-1", atMs: 80_000, text: "<b>Stopping RPC Server</b>" }];
  const text = writeReport({ ...buildReport(partitionRun({ fault: 20, exit: 94.4 })), log });
  writeFileSync(path, text);
  await using replay = leaderlab(["replay", path, "--port=0"]);
  const [url = ""] = /http:\S+/.exec(await replay.line(/differs on 2 of 8 facts/)) ?? [];
  await using opened = await openPage(url);
  const { page, errors } = opened;
  const clockShows = (time: string) => page.locator(".clock", { hasText: time }).waitFor();

  await page.getByRole("heading", { name: "Real lnd differs on 2 of 8 facts." }).waitFor();
  await clockShows("+64.0 s after the fault: the first difference");
  await page.locator('[data-run="Real"]', { hasText: "still running: not predicted" }).waitFor();
  await page.getByRole("button", { name: "Open lnd-1's real log at +64.0 s" }).click();
  await page.getByText("+60.0 s <b>Stopping RPC Server</b>").waitFor();
  await inEveryLook(page, async (look) => {
    const isPhone = look.startsWith("390");
    assert.equal(await page.locator(".fact-table tbody tr").count(), isPhone ? 2 : 9);
    assert.equal(await page.locator("[data-lane]").count(), isPhone ? 2 : 6);
  });
  await page.keyboard.press("ArrowRight");
  await clockShows("+94.4 s");

  await page.evaluate(`{
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([${JSON.stringify(text.slice(0, 200))}], "cut.json"));
    dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
  }`);
  await page.getByText("cut.json is a damaged report").waitFor();
  assert.deepEqual(errors, []);
});
