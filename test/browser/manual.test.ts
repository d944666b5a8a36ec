// Builds the whole site, as `npm run site` does, and reads the manual in Chromium.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import type { Page } from "playwright-core";
import { type BrowserPage, openPage } from "../harness/browser.ts";
import { runToEnd } from "../harness/child-process.ts";
import { assertAccessible, drawn } from "../harness/every-look.ts";
import { laptop, phone } from "../harness/looks.ts";
import { needs, parts } from "../harness/required-part.ts";
import { type StaticServer, serveFolder } from "../harness/static-server.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

/** VitePress needs inline styles, scripts and icons. Chromium reports a request to another host. */
const policy = "default-src 'self' 'unsafe-inline' 'unsafe-eval' data:";

describe("the manual", { ...needs(parts.chromium, parts.vitepress), timeout: 900_000 }, () => {
  const folder = temporaryFolder();
  let site: StaticServer;
  let browser: BrowserPage;
  let page: Page;

  before(async () => {
    site = await serveFolder(folder.path, policy);
    const script = `const { writeSite } = await import("./scripts/write-site.mjs");
      process.exitCode = await writeSite(${JSON.stringify(folder.path)}, "${site.url}");`;
    const command = [process.execPath, "--input-type=module", "-e", script] as const;
    const { code, output } = await runToEnd(command, { cwd: root });
    assert.equal(code, 0, output);
    browser = await openPage(site.url);
    page = browser.page;
  });
  after(async () => {
    await browser?.[Symbol.asyncDispose]();
    await site?.[Symbol.asyncDispose]();
    folder[Symbol.dispose]();
  });

  /** Opens a page, and waits until Vue has taken it over. */
  async function open(name: string): Promise<void> {
    await page.goto(`${site.url}manual/${name}`);
    await page.waitForFunction('document.querySelector("#app").__vue_app__ !== undefined');
  }

  /** Runs axe on a light laptop and on a dark phone. */
  async function checkLooks(): Promise<void> {
    for (const { name, viewport, colorScheme } of [phone, laptop]) {
      await page.setViewportSize(viewport);
      await page.emulateMedia({ colorScheme });
      await drawn(page);
      await page.waitForFunction("document.getAnimations().length === 0");
      assert.equal(await page.evaluate("document.documentElement.scrollWidth"), viewport.width);
      await assertAccessible(page, name);
    }
  }

  test("the course and the manual link to each other", async () => {
    await page.getByRole("link", { name: "Manual" }).click();
    await page.getByRole("link", { name: "Get started" }).waitFor();
    await checkLooks();
    await page.getByRole("link", { name: "Course", exact: true }).click();
    await page.locator("body[data-screen]").waitFor();
    assert.equal(page.url().split("#")[0], site.url);
  });

  test("a guide shows its examples in full, and Helm's braces as text", async () => {
    await open("check.html");
    const path = "examples/check/chart/templates/lnd.yaml";
    const shown = page.locator("figure", { hasText: path }).locator("code");
    assert.equal(await shown.textContent(), readFileSync(join(root, path), "utf8").trimEnd());
    await checkLooks();
  });

  test("the API reference links a function to its options, and omits internal names", async () => {
    await open("api-lnd.html");
    await page.locator("#startlnd + pre").getByRole("link", { name: "LndOptions" }).click();
    assert.match(
      (await page.locator("#lndoptions ~ dl").first().textContent()) ?? "",
      /seed\?: number/,
    );
    assert.equal(await page.locator("#createcallrecorder").count(), 0);
    await checkLooks();
  });

  for (const { name, viewport } of [laptop, phone]) {
    test(`search finds a guide and an API name (${name})`, async () => {
      await page.setViewportSize(viewport);
      await open("start.html");
      for (const [query, address] of [
        ["redis lock", "race.html#race-a-redis-lock"],
        ["ttl", "timing.html#which-ttl"],
        ["readiness probe", "probes.html#check-a-readiness-probe"],
        ["ROLLOUT002", "rules.html#rollout002-a-rolling-update-that-never-finishes"],
        ["PROBE020", "rules.html#probe020-a-check-that-fails-even-when-lnd-serves"],
        ["startCluster", "api-cluster.html#startcluster"],
      ] as const) {
        await page.getByRole("button", { name: "Search" }).click();
        await page.getByRole("searchbox").fill(query);
        const hit = page.locator(`#localsearch-item-0[href$="${address}"]`);
        await hit.waitFor();
        if (query === "redis lock") await assertAccessible(page, "search");
        await hit.click();
        await page.locator(`main #${address.split("#")[1]}`).waitFor();
      }
    });
  }

  test("no page scrolls sideways on a phone", async () => {
    await page.setViewportSize(phone.viewport);
    const names = readdirSync(join(folder.path, "manual")).filter((name) => name.endsWith(".html"));
    assert.ok(names.length > 30);
    for (const name of names) {
      await page.goto(`${site.url}manual/${name}`);
      assert.equal(await page.evaluate("document.documentElement.scrollWidth"), 390, name);
    }
  });

  test("the manual carries the licenses of the packages that it bundles", () => {
    const licenses = readFileSync(join(folder.path, "manual", "LICENSES.txt"), "utf8");
    for (const name of ["@vue/runtime-core", "minisearch", "vitepress"])
      assert.match(licenses, new RegExp(`^${name} .*\\n(?:.+\\n)*\\n.*(Copyright|MIT)`, "m"));
  });

  test("no page has logged an error, missed a file or asked another host", () => {
    assert.deepEqual(browser.errors, []);
  });
});
