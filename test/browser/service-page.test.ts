import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, afterEach, before, test } from "node:test";
import { writeTimeline } from "@leaderlab/cluster-core";
import type { Page } from "playwright-core";
import {
  buildTimeline,
  etcdStarts,
  invoiceAdded,
  invoiceFails,
  leads,
} from "../../apps/page/src/testing/timelines.ts";
import { type BrowserPage, openPage } from "../harness/browser.ts";
import { drawn, inEveryLook } from "../harness/every-look.ts";
import { describeInLooks } from "../harness/looks.ts";
import { type StaticServer, serveFolder } from "../harness/static-server.ts";
import { root } from "../tidy/source-files.ts";

let site: StaticServer;
let opened: BrowserPage;
let page: Page;

const part = (name: string) => page.locator(`[data-part="${name}"]`);
const textOf = async (selector: string) =>
  (await page.locator(selector).allTextContents()).join("|");
const ticks = () => textOf(".tick");

/**
 * Navigates to another run in the same page, and waits for an element that is unique to that run.
 */
async function visit(hash: string, selector: string): Promise<void> {
  await page.goto(`${site.url}#${hash}`);
  await page.locator(selector).first().waitFor();
}

async function press(...keys: readonly string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
  await drawn(page);
}

/** Drops a file on the page, and returns whether it was left to the browser. */
const drop = (text: string) =>
  page.evaluate(`{
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([${JSON.stringify(text)}], "dropped.jsonl"));
    dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
  }`);

/** Returns the timeline labels that overlap another label. */
const overlappingLabels = () =>
  page.evaluate(`{
    const labels = [...document.querySelectorAll(".lanes text:not(.covered), .cursor span")];
    const boxes = labels.map((label) => label.getBoundingClientRect());
    const touch = (a, b) =>
      a !== b && a.left < b.right && b.left < a.right && a.top + 1 < b.bottom && b.top + 1 < a.bottom;
    labels.filter((_, at) => boxes.some((box) => touch(box, boxes[at]))).map((label) => label.textContent);
  }`);

describeInLooks("customer impact on the page", (look) => {
  before(async () => {
    site = await serveFolder(`${root}/dist/site`);
    opened = await openPage("about:blank", look);
    ({ page } = opened);
    // A test that drops a file needs a page to drop it on.
    await visit("nodes=1&seed=1&at=10s", "text=No standby is in line.");
  });
  afterEach(() => assert.deepEqual(opened.errors, []));
  after(async () => {
    await opened[Symbol.asyncDispose]();
    await site[Symbol.asyncDispose]();
  });

  test("a partitioned leader serves no customers, and every part of the page shows that", async () => {
    await visit("seed=1&do=66s.cut.lnd-1:etcd&at=170s", ".outage");
    assert.equal(await textOf(".outage text"), look.isPhone ? "61.9 s" : "downtime: 61.9 s");
    assert.match(await textOf(".story"), /lnd-1 couldn't reach etcd.*Downtime ended/);
    await page.getByText("All events").click();
    await page.getByText("failover lnd-1 → lnd-2: downtime: 61.9 s").waitFor();
    await page.getByText("All events").click();
    await inEveryLook(page, async () => {
      await press("End");
      await page.locator(".outage").click();
      await page.locator('[data-node="lnd-1"][data-look=failing]').waitFor();
      assert.equal(
        await part("title").textContent(),
        "lnd-1 is the leader, but invoices are failing.",
      );
      assert.match(await textOf(".story [aria-current]"), /^\+0\.1 sFirst failure/);
      assert.equal(await page.locator(".story button:not(.later)").count(), 3);
      assert.deepEqual(await overlappingLabels(), []);
    });
    await press("End");
    await page.getByRole("button", { name: /Downtime for 61\.9 s/ }).press("Enter");
    await page.locator("[data-look=failing]").waitFor();
  });

  test("the wheel zooms with Ctrl, through round steps of one unit, and the future stays empty", async () => {
    await visit("nodes=2&seed=1&do=20s.pause.lnd-1&at=40s", "[data-look=frozen]");
    const steps = new Set<number>();
    const { width = 0 } = (await part("lanes").boundingBox()) ?? {};
    await part("lanes").hover({ position: { x: width - 30, y: 70 } });
    await page.keyboard.down("Control");
    for (let turn = 0; turn < 12; turn++) {
      const [first = 0, second] = (await ticks())
        .replaceAll("−", "-")
        .split("|")
        .map(Number.parseFloat);
      if (second !== undefined) steps.add(second - first);
      await page.mouse.wheel(0, -100);
      await drawn(page);
    }
    await page.keyboard.up("Control");
    assert.deepEqual([...steps], look.isPhone ? [30, 20, 10, 5] : [10, 5, 2, 1]);
    assert.equal(await page.locator(".span").count(), 0);
  });

  test("dead and frozen nodes are labeled as such", async () => {
    const kills = [3, 4, 5, 6, 7].map((node) => `5s.kill.lnd-${node}`).join();
    await visit(
      `nodes=7&seed=1&do=${kills},6s.pause.lnd-1&at=9s`,
      ".footer >> text=and 2 more, down",
    );
    assert.equal(await page.locator('[data-lane^="lnd-"]').count(), 5);
    await inEveryLook(page, async () => {
      await page.locator('[data-node="lnd-3"]').click();
      await page.locator('[data-node="lnd-3"][aria-pressed=true]').waitFor();
      await page.locator('[data-node="lnd-1"]').click();
      await page.getByText("no response (times out)").waitFor();
      assert.deepEqual(await overlappingLabels(), []);
    });
  });

  test("a phone has a button that brings up the faults", async () => {
    await visit("nodes=1&seed=1&at=10s", "text=No standby is in line.");
    for (const width of [640, 641, 1440]) {
      await page.setViewportSize({ width, height: 900 });
      await drawn(page);
      assert.equal(await part("break").isVisible(), width === 640);
    }
    await page.setViewportSize(look.viewport);
  });

  test("keys leave the cluster alone while a dialog is open, and Space after a click pauses", async () => {
    await visit("seed=2&at=10s", "text=lnd-2 is next in line.");
    await part("save").click();
    await inEveryLook(page, () => press("e"));
    await press("Escape");
    assert.equal(await part("saving").isVisible(), false);
    await page.locator('[data-deed="kill lnd-1"]').click();
    // Playback continues into the part of the run that was computed ahead.
    await page.locator(".outage").waitFor();
    await press(" ");
    await inEveryLook(page, async () => assert.match(await textOf("[data-part=play]"), /Play/));
    assert.match(page.url(), /do=10s\.kill\.lnd-1$/);
  });

  test("a screen reader announces no running counters, and at most one sentence in five seconds", async () => {
    await visit("seed=1&ttl=6s&do=10s.kill.lnd-1&at=30s", "[data-node=lnd-2][data-look=leads]");
    await part("spoken").getByText("lnd-2 is the leader.").waitFor();
    await page.evaluate(`{
      const region = document.querySelector("[data-part=spoken]");
      globalThis.heard = [];
      new MutationObserver(() => heard.push(performance.now())).observe(region, { childList: true });
    }`);
    await inEveryLook(page, async () => {
      for (const key of ["Home", "End", "Home"]) await press(key);
    });
    await part("spoken").getByText("No leader yet.").waitFor();
    await page.locator(".outage").click();
    await part("spoken").getByText("No leader: the service is down.", { exact: true }).waitFor();
    const heard = await page.evaluate<number[]>("heard");
    assert.ok(
      heard.slice(1).every((atMs, index) => atMs - (heard[index] ?? 0) > 4000),
      `${heard}`,
    );
  });

  test("a dropped recording without invoices plays as recorded", async () => {
    const text = readFileSync(`${root}/apps/page/lessons/postgres-election.jsonl`, "utf8");
    assert.equal(await drop(text), false);
    await page.locator("[data-lane=invoices]").waitFor({ state: "detached" });
    await page.locator("[data-look=leads]").waitFor();
    assert.equal(await page.locator(".outage").count(), 0);
  });

  test("the label of a short outage does not cover the time that was not measured", async () => {
    const outage = [9000, invoiceAdded, 10_000, invoiceFails, 11_000, invoiceAdded];
    const gap = [12_000, { kind: "invoicesPaused" } as const, 100_000, invoiceAdded];
    await drop(writeTimeline(buildTimeline(etcdStarts, leads("lnd-1"), ...outage, ...gap)));
    await page.getByText("not measured").waitFor();
    assert.deepEqual(await overlappingLabels(), []);
  });

  test("a payment travels through channels, moves their balances, and leaves a mark", async () => {
    await visit("peers=2&seed=1&do=10s.pay.lnd:carol:10000&at=17s", "[data-payment]");
    await inEveryLook(page, async () => {
      await page.locator('[data-channel="bob:carol"]').click();
      await part("channel-sum").getByText("110,000").waitFor();
      await page.getByRole("button", { name: /^lnd [\d,]+ sat.*bob/ }).click();
      await part("channel-sum").getByText("210,001").waitFor();
      assert.ok(await page.locator("[data-payment]").isVisible());
    });
    await page.getByRole("button", { name: "Let bob pay 5,000 sat" }).click();
    await part("channel-sum").getByText("205,001").waitFor();
    await page.locator(".payment-mark circle").first().click();
    await page.getByText("−10,000 to carol: settled. lnd → bob → carol, fee 1.01 sat.").waitFor();
  });
});
