import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { after, afterEach, before, describe, test } from "node:test";
import type { Page } from "playwright-core";
import { deploymentGuides } from "../../apps/page/src/course/deployment.ts";
import { type BrowserPage, openPage } from "../harness/browser.ts";
import { announced, button, skipToAnswer } from "../harness/lesson-page.ts";
import { needs, parts } from "../harness/required-part.ts";
import { type StaticServer, serveFolder } from "../harness/static-server.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { pack } from "../installation/installed-copy.ts";

const options = { ...needs(parts.chromium), timeout: 600_000 };

describe("the package's dist/site, in a subfolder of a static host", options, () => {
  let folder: ReturnType<typeof temporaryFolder>;
  let site: StaticServer;
  let opened: BrowserPage;
  let page: Page;
  const badRequests: string[] = [];

  before(async () => {
    folder = temporaryFolder();
    execFileSync("tar", ["-xzf", pack(folder.path), "-C", folder.path, "package/dist/site"]);
    site = await serveFolder(join(folder.path, "package", "dist", "site"));
    opened = await openPage("about:blank");
    ({ page } = opened);
    await page.emulateMedia({ reducedMotion: "reduce" });
    page.context().on("response", (response) => {
      if (!response.ok()) badRequests.push(`${response.status()} ${response.url()}`);
    });
    page.context().on("request", (request) => {
      if (!request.url().startsWith(site.url)) badRequests.push(`outside: ${request.url()}`);
    });
  });
  afterEach(() => assert.deepEqual([...badRequests, ...opened.errors], []));
  after(async () => {
    await opened[Symbol.asyncDispose]();
    await site[Symbol.asyncDispose]();
    folder[Symbol.dispose]();
  });

  test("a lesson is played and solved, with the shell that its probe needs", async () => {
    await page.goto(site.url);
    await page.getByRole("link", { name: /The 15-minute course/ }).waitFor();
    await page.goto(`${site.url}#lesson=proxy-lies`);
    await button(page, "Two out of three").click();
    await skipToAnswer(page);
    await button(page, "Now fix it").click();
    await button(page, "Show a solution").click();
    await announced(page, "Solved.");
  });

  test("a lesson's own page, its recording of real lnd and the guides open", async () => {
    await page.goto(`${site.url}lesson-frozen.html`, { waitUntil: "commit" });
    await announced(page, "What is the risk?");
    await page.goto(`${site.url}#result=two-leaders`);
    await page.getByRole("link", { name: "Compare with a recording of real lnd" }).click();
    await page.getByRole("table").first().waitFor();
    for (const { name } of deploymentGuides)
      assert.equal((await fetch(`${site.url}${name}.txt`)).status, 200, name);
  });

  test("the views that need a lab are hidden, and a link to one says what it needs", async () => {
    await page.goto(`${site.url}#lessons`);
    await page.getByRole("link", { name: "Your cluster", exact: true }).waitFor();
    assert.equal(await page.getByRole("link", { name: /^(Live|Develop)$/ }).count(), 0);
    for (const view of ["Develop", "Live"]) {
      await page.goto(`${site.url}#${view.toLowerCase()}`);
      await page.getByText(`The ${view} view needs a running lab`).waitFor();
    }
  });
});
