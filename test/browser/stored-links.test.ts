import assert from "node:assert/strict";
import { afterEach, describe, test } from "node:test";
import { readStored, storedPath } from "../compatibility/older-versions.ts";
import { announced, useLessonPage } from "../harness/lesson-page.ts";
import { laptop } from "../harness/looks.ts";
import { readDiagram, serveReplay } from "../harness/replay-page.ts";
import { needs, parts } from "../harness/required-part.ts";

const stored = JSON.parse(readStored("0.10.0", "web-ui/stored.json"));

describe("what the web UI of 0.10.0 stored", { ...needs(parts.chromium), timeout: 600_000 }, () => {
  const site = useLessonPage(laptop);
  afterEach(() => assert.deepEqual(site.errors, []));

  test("a reader's progress is kept", async () => {
    const page = await site.visitAfresh("#lessons", stored.localStorage);
    for (const name of [
      /An HTTP health check.*Done/,
      /The leader loses power.*This one surprised you$/,
      /A network partition.*Up next/,
    ])
      await page.getByRole("link", { name }).waitFor();
  });

  test("links open their run, their quiz and their run of Your cluster", async () => {
    const page = await site.visitAfresh(stored.run);
    assert.match(await readDiagram(page, "frozen"), /watchdog.*lease 11 s left.*fenced/);
    await site.visitAfresh(stored.quiz);
    await announced(page, "How long until a lease ends?");
    await site.visitAfresh(stored.clusterRun);
    await page.getByRole("heading", { name: /Split brain: lnd-2 and lnd-1/ }).waitFor();
  });

  test("a saved run opens, and doesn't claim to know a lease's end that it lacks", async () => {
    await using replay = await serveReplay(storedPath("0.10.0", "web-ui/run.jsonl"));
    await site.page.goto(replay.url);
    assert.match(await readDiagram(site.page, "frozen"), /watchdog.*lease ≤ \d+ s left.*fenced/);
  });
});
