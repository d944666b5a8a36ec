import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, afterEach, before, test } from "node:test";
import type { Page } from "playwright-core";
import { type BrowserPage, openPage } from "../harness/browser.ts";
import { inEveryLook } from "../harness/every-look.ts";
import { copyWith } from "../harness/lesson-page.ts";
import { describeInLooks } from "../harness/looks.ts";
import { type StaticServer, serveFolder } from "../harness/static-server.ts";
import { root } from "../tidy/source-files.ts";

let site: StaticServer;
let opened: BrowserPage;
let page: Page;

const part = (name: string) => page.locator(`[data-part="${name}"]`);
const textOf = async (selector: string) =>
  (await page.locator(selector).allTextContents()).join("|");

describeInLooks("Your cluster", (look) => {
  before(async () => {
    site = await serveFolder(`${root}/dist/site`);
    opened = await openPage("about:blank", look);
    ({ page } = opened);
  });
  afterEach(() => assert.deepEqual(opened.errors, []));
  after(async () => {
    await opened[Symbol.asyncDispose]();
    await site[Symbol.asyncDispose]();
  });

  test("a mistake is selected, and an incident gives figures, advice and a run to open", async () => {
    await page.goto(`${site.url}#cluster&tries=3&conf=alias=mine%0Acluster.ttl=15`);
    await page.getByText("lnd rejects line 2").waitFor();
    await page.keyboard.insertText(
      "cluster.leader-session-ttl=15\nhealthcheck.leader.interval=30s",
    );
    await page.locator("[name=nodes]").selectOption("2");
    await page.locator("[name=broke]").selectOption("freeze");
    await page.getByLabel("Duration (seconds)").fill("20");
    await page.keyboard.press("Enter");
    assert.match(
      (await part("bounds").textContent()) ?? "",
      /has no leader for up to 18\.5 s\. .* split brain can last for up to \d+\.\d s\. .*without channels/,
    );
    await part("tradeoff").waitFor({ timeout: 180_000 });
    assert.match(page.url(), /conf=cluster\.leader-session-ttl%3D15.*&seconds=20&tries=3$/);
    const line = "cluster.leader-session-ttl=60";
    assert.equal(await textOf("ins"), `+ ${line}`);
    assert.match(await textOf("[data-part=tradeoff] th"), /^Worst downtime if\|Before\|After\|\w/);
    assert.match(await textOf("[data-part=tradeoff] td"), /^\d+\.\d s\|\d+\.\d s/);
    assert.match(await textOf("[data-harm=twoLeadersMs]"), /none after in 3 of 3 runs; .* in 0$/);
    const [worst = "?"] = await page.locator("[data-harm=noInvoiceMs] strong").allTextContents();
    assert.equal(
      await part("title").textContent(),
      `Up to ${worst} of downtime. Split brain in 3 of 3 runs.`,
    );
    const bars = page.locator(".incident-trial");
    await inEveryLook(page, async () => assert.equal(await bars.count(), 3));
    await page.getByRole("button", { name: /^2nd run/ }).click();
    await page.getByRole("button", { name: /^2nd run/, pressed: true }).waitFor();

    assert.equal(await copyWith(page, "Copy the line"), line);

    const downloading = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save as a scenario" }).click();
    assert.match(
      readFileSync(await (await downloading).path(), "utf8"),
      /--seed 2, it predicts split brain/,
    );

    const link = await page.getByRole("link", { name: "Open in the player" }).getAttribute("href");
    assert.match(link ?? "", /&run=2$/);
    await page.goto(`${site.url}${link}`);
    await page.getByRole("heading", { name: /lnd-[12] and lnd-[12]/ }).waitFor();
    assert.equal(await page.locator(".incident, .incident-form").count(), 0);
  });
});
