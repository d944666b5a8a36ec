import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, test } from "node:test";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { announced, button, copyWith, useLessonPage } from "../harness/lesson-page.ts";
import { laptop } from "../harness/looks.ts";
import { readDiagram, serveReplay } from "../harness/replay-page.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const guarded = "fence=1&watchdog=1&handover=1&seed=1&do=20s.pause.lnd-1,100s.resume.lnd-1&at=50s";

/** Clicks a button that saves a file, and returns the file's path. */
async function saveWith(page: Page, name: string, folder: string): Promise<string> {
  const started = page.waitForEvent("download");
  await button(page, name).click();
  const download = await started;
  const path = join(folder, download.suggestedFilename());
  await download.saveAs(path);
  return path;
}

async function openQuizDialog(page: Page): Promise<void> {
  await button(page, /^More$/).click();
  await button(page, "Turn this into a quiz").click();
  await page.getByLabel("Your question").waitFor();
}

describe("a run that moves", { ...needs(parts.chromium), timeout: 600_000 }, () => {
  const site = useLessonPage(laptop);
  afterEach(() => assert.deepEqual(site.errors, []));
  const open = (hash: string) => site.visitAfresh(`#${hash}`);
  testFiles(open);
  testQuizzes(open);
  testEarlierRuns(open);
});

type Open = (hash: string) => Promise<Page>;

function testFiles(open: Open): void {
  test("a copied link, a saved page and saved events, replayed or dropped, show the same moment", async () => {
    using folder = temporaryFolder();
    const page = await open(guarded);
    const shown = await readDiagram(page, "frozen");
    assert.match(shown, /\d s left.*fenced/);
    const files = [];
    for (const name of ["A standalone HTML replay", "The events"]) {
      await button(page, /^Save$/).click();
      files.push(await saveWith(page, name, folder.path));
    }
    await button(page, "Copy link").click();
    const link = await copyWith(page, "Copy the link anyway");
    const [html = "", events = ""] = files;
    await using replay = await serveReplay(events);
    for (const url of [pathToFileURL(html).href, replay.url, link]) {
      await page.goto(url);
      assert.equal(await readDiagram(page, "frozen"), shown, url);
    }
    await page.evaluate(`{
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([${JSON.stringify(readFileSync(events, "utf8"))}], "run.jsonl"));
      dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
    }`);
    await page.getByText("Recording (read-only)").waitFor();
    assert.equal(await readDiagram(page, "frozen"), shown);
  });
}

function testQuizzes(open: Open): void {
  for (const [hash, look, expected] of [
    ["seed=1&do=20s.kill.lnd-1&at=50s", "dead", /Stale key \? s left/],
    [guarded, "frozen", /watchdog.*Lease \? s left.*fenced/i],
  ] as const) {
    test(`a quiz about a ${look} leader hides its lease and keeps the safeguards, by link and by file`, async () => {
      using folder = temporaryFolder();
      const page = await open(hash);
      await readDiagram(page, look);
      await openQuizDialog(page);
      await page.getByLabel("Your question").selectOption("How long until a lease ends?");
      const link = await copyWith(page, "Copy the link anyway");
      const file = await saveWith(page, "Save one HTML file", folder.path);
      for (const url of [pathToFileURL(file).href, link]) {
        await page.goto(url);
        await announced(page, "How long until a lease ends?");
        assert.match(await readDiagram(page, look), expected, url);
        await page.getByText("60 s after its last renewal").waitFor();
      }
    });
  }

  test("a quiz can ask about anything in the next ten minutes", async () => {
    const page = await open("ttl=6s&seed=1&do=20s.cut.lnd-1:etcd&at=31s");
    await readDiagram(page, "keyless");
    await openQuizDialog(page);
    assert.match(
      await page.getByLabel("Your question").innerText(),
      /until the split brain ends.*Which node exits next/s,
    );
  });

  test("a quiz's look ahead does not make a safeguard seem to shorten the downtime", async () => {
    const page = await open("nodes=2&seed=1&do=20s.kill.lnd-2,20s.kill.lnd-1&at=40s");
    await page.getByText("No standby is running").waitFor();
    await openQuizDialog(page);
    await page.keyboard.press("Escape");
    await page.getByRole("switch", { name: "Watchdog" }).click();
    assert.match(await page.locator(".harm").innerText(), /at least 5 min.*→\s*at least 5 min/s);
  });

  test("a quiz about a run of Your cluster offers no link, which would open that run instead", async () => {
    const page = await open("cluster&broke=kill&seconds=200&run=1");
    await readDiagram(page, "dead");
    await openQuizDialog(page);
    assert.equal(await button(page, "Copy the link").count(), 0);
  });
}

function testEarlierRuns(open: Open): void {
  const partition = "seed=1&do=20s.cut.lnd-1:etcd&at=70s";

  test("every branch stays listed, also after a reload, and the URL names the one on screen", async () => {
    const page = await open(partition);
    await readDiagram(page, "keyless");
    await page.keyboard.press("Home");
    for (let second = 0; second < 15; second++) await page.keyboard.press("Shift+ArrowRight");
    await page.locator('[data-deed="kill lnd-1"]').click();
    await page.waitForURL(/do=15s\.kill\.lnd-1$/);
    await button(page, "Run 1").click();
    await readDiagram(page, "keyless");
    assert.equal(new URL(page.url()).hash, `#${partition}`);
    await page.reload();
    await readDiagram(page, "keyless");
    await button(page, "Run 2").click();
    await readDiagram(page, "dead");
    assert.match(page.url(), /do=15s\.kill\.lnd-1/);
    assert.equal(await button(page, /^Run \d/).count(), 2);
  });

  test("the Simulation tab returns to the run, and starting over keeps it in the list", async () => {
    const page = await open(partition);
    const shown = await readDiagram(page, "keyless");
    await page.getByRole("link", { name: "See the lesson" }).click();
    await page.locator(".lesson-title").waitFor();
    await page.getByRole("link", { name: "Simulation" }).click();
    await page.getByRole("switch", { name: "Fence" }).waitFor();
    assert.equal(await readDiagram(page, "keyless"), shown);
    await page.locator("body:not([data-loading])").waitFor();
    await page.keyboard.press("r");
    await readDiagram(page, "leads");
    assert.equal(new URL(page.url()).hash, "#seed=1");
    await button(page, "Run 1").click();
    assert.equal(await readDiagram(page, "keyless"), shown);
  });

  test("a switch that turns on several safeguards explains the one that acted", async () => {
    const page = await open(partition);
    await readDiagram(page, "keyless");
    await page.getByRole("switch", { name: "Handover" }).click();
    const text = await page.locator(".harm").innerText();
    assert.match(text, /Watchdog: It kills a partitioned leader/);
    assert.doesNotMatch(text, /Kill/);
  });
}
