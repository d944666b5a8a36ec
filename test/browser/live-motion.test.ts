import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { openPage } from "../harness/browser.ts";
import { freePorts } from "../harness/lab-command.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { describeInLooks, type Look, laptop } from "../harness/looks.ts";
import { needs, parts } from "../harness/required-part.ts";

const options = { ...needs(parts.chromium), timeout: 600_000 };

async function openLab(look: Look, ...flags: readonly string[]) {
  const up = leaderlab(["up", "--json", "--ttl", "9s", ...freePorts, ...flags]);
  const { webUrl } = JSON.parse(await up.line(/"kind":"ready"/)) as { webUrl: string };
  const opened = await openPage(webUrl, look);
  await opened.page.locator('[data-node="lnd-1"][data-look="leads"]').waitFor();
  return {
    ...opened,
    up,
    post: (path: string) => fetch(new URL(`api/${path}`, webUrl), { method: "POST" }),
    async [Symbol.asyncDispose]() {
      await opened[Symbol.asyncDispose]();
      await up[Symbol.asyncDispose]();
    },
  };
}

/** Headless Chromium never hides a tab, so this tells the page what a browser would. */
const setHidden = (page: Page, isHidden: boolean) =>
  page.evaluate(`
    Object.defineProperty(document, "hidden", { value: ${isHidden}, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  `);

/** Checks a condition on every frame, because a packet is too short-lived for a locator's polling. */
const awaitFrame = (page: Page, condition: string) =>
  page.evaluate(`new Promise(function check(resolve, reject) {
    if (${condition}) resolve();
    else if (performance.now() > 120_000) reject(new Error("The page never met the condition."));
    else requestAnimationFrame(() => check(resolve, reject));
  })`);

const findPacket = (part: string) => `document.querySelector('[data-shows="${part}"] .packet')`;

const awaitPacket = (page: Page, part: string) =>
  awaitFrame(page, `${findPacket(part)}?.checkVisibility({ opacityProperty: true })`);

describeInLooks("a healthy lab", (look) => {
  test("shows its keep-alives and requests, and none from a killed node", async () => {
    await using lab = await openLab(look);
    const { page } = lab;
    for (const part of ["lnd-1.request", "lnd-1.link", "lnd-2.link", "lnd-3.link"])
      await awaitPacket(page, part);
    await page.locator('[data-shows="lnd-1.lease"]', { hasText: /\d s left/ }).waitFor();
    await lab.post("nodes/lnd-3/kill");
    await page.locator('[data-node="lnd-3"][data-look="dead"]').waitFor();
    const expired = `document.querySelector('[data-shows="lnd-3.lease"][data-state="expired"]')`;
    await awaitFrame(page, `(globalThis.hasArrived = !!${findPacket("lnd-3.link")}) || ${expired}`);
    assert.equal(await page.evaluate("globalThis.hasArrived"), false);
    assert.deepEqual(lab.errors, []);
  });
});

test("with reduced motion, leases count down but nothing travels", options, async () => {
  await using lab = await openLab(laptop);
  const { page } = lab;
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.locator('[data-shows="lnd-1.lease"]', { hasText: /\d s left/ }).waitFor();
  await awaitFrame(page, findPacket("lnd-1.link"));
  assert.equal(await page.evaluate("document.getAnimations().length"), 0);
});

test("a hidden tab leaves the dry runs on, and catches up later", options, async () => {
  await using lab = await openLab(laptop);
  const { page, up } = lab;
  await up.line(/"kind":"invoiceAdded"/);
  await setHidden(page, true);
  await up.nextLine(/"kind":"invoiceAdded"/);
  await lab.post("nodes/lnd-1/stop");
  await up.line(/"kind":"failover"/);
  assert.equal(await page.locator('[data-node="lnd-1"]').getAttribute("data-look"), "leads");
  await setHidden(page, false);
  await page.getByRole("heading", { name: /lnd-1 was stopped.*lnd-2 took over/ }).waitFor();
  await awaitPacket(page, "lnd-2.request");
  assert.deepEqual(lab.errors, []);
});

test("a tab that missed more events than the lab replays loads the timeline", options, async () => {
  await using lab = await openLab(laptop);
  const { page, up } = lab;
  await up.line(/"kind":"invoiceAdded"/);
  await setHidden(page, true);
  await lab.post("nodes/lnd-3/kill");
  for (let round = 0; round < 1001; round++) {
    await lab.post("nodes/lnd-2/pause");
    await lab.post("nodes/lnd-2/resume");
  }
  await setHidden(page, false);
  await page.locator('[data-node="lnd-3"][data-look="dead"]').waitFor();
});

test("the safeguards are named only once a split brain gives a reason", options, async () => {
  await using lab = await openLab(laptop);
  const { page, up } = lab;
  const status = page.getByRole("button", { name: "Fence off · Watchdog off" });
  await awaitPacket(page, "lnd-1.link");
  assert.equal(await status.count(), 0);
  await lab.post("nodes/lnd-1/pause");
  await up.line(/"kind":"failover"/);
  await lab.post("nodes/lnd-1/resume");
  await status.waitFor();
});
