import assert from "node:assert/strict";
import { after, afterEach, before, describe, test } from "node:test";
import { timingCaveats } from "@leaderlab/lnd-timing";
import type { Page } from "playwright-core";
import { type BrowserPage, openPage } from "../harness/browser.ts";
import { inEveryLook } from "../harness/every-look.ts";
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

  test("a mistake is selected, and a valid form gets three answers, a slider and a run", async () => {
    const probe = encodeURIComponent("lncli state | grep -q ACTIVE");
    await page.goto(`${site.url}#cluster&probe=${probe}&conf=alias=mine%0Acluster.ttl=15`);
    await page.getByText("lnd rejects line 2").waitFor();
    assert.doesNotMatch(await page.locator("main").innerText(), /watchdog|fence/);
    await page.keyboard.insertText(
      "cluster.enable-leader-election=1\ncluster.leader-session-ttl=30",
    );
    await page.getByRole("button", { name: "Simulate your cluster" }).click();
    await part("worst-run").waitFor({ timeout: 180_000 });
    assert.match(page.url(), /conf=cluster\.enable.*ttl%3D30&probe=/);
    assert.match(
      await textOf("[data-part=answer] .sentence"),
      /^No\. .*it passes in RPC_ACTIVE.*\|Up to 35\.5 s after a crash.*\|Yes, for up to 242\.2 s in a partition/,
    );
    assert.equal(await textOf(".probe-states .bad"), "RPC_ACTIVE passes, wrongly");
    assert.match(
      await textOf("[data-part=fix]"),
      /^Fix: Accept only SERVER_ACTIVE\.\|Fix: .*watchdog/,
    );
    await inEveryLook(page, () => page.locator("[data-part=worst-run] .cluster").waitFor());

    assert.match(await textOf("[data-part=lease]"), /12 s.*These settings conflict/);
    await page.getByRole("slider").fill("90");
    await page.getByText("These settings conflict").waitFor({ state: "detached" });
    assert.match(
      await textOf("[data-part=lease] .harm-figures, [data-part=safe-outage]"),
      /35\.5 s → up to 95\.5 s\|.*242\.2 s → up to 202\.2 s\|With a 90 s lease.* 34 s .*your 30 s lease, that limit is 12 s\.$/,
    );

    const outdated = page.getByText("These answers are out of date");
    assert.equal(await outdated.count(), 0);
    await page.getByLabel("Takeover (seconds)").fill("9");
    await outdated.waitFor();

    await page.getByRole("link", { name: "Play this run" }).click();
    await page.getByRole("heading", { name: /lnd-[12] and lnd-[12]/ }).waitFor();
    assert.equal(await part("answer").count(), 0);
  });

  describe("with the tested settings for Postgres", () => {
    before(async () => {
      const conf = encodeURIComponent(
        "db.backend=postgres\ncluster.enable-leader-election=1\ncluster.leader-session-ttl=45\nhealthcheck.leader.interval=20s",
      );
      await page.goto(`${site.url}#cluster&conf=${conf}`);
      await part("worst-run").waitFor({ timeout: 180_000 });
    });

    test("it begins with the recommendation", async () => {
      assert.match(
        await page.locator("main > :first-child").innerText(),
        /^Recommendation.*the fence.*have not run in production.*are already the tested ones.*ttl=180/s,
      );
    });

    test("it gives each caveat once", async () => {
      const text = await page.locator("main").innerText();
      const counts = Object.entries(timingCaveats).map(([name, caveat]) => [
        name,
        text.split(caveat).length - 1,
      ]);
      const expected = { simulation: 0, postgres: 1, handover: 0, watchdog: 1 };
      assert.deepEqual(Object.fromEntries(counts), expected);
    });

    test("it does not compare the lease with itself", async () => {
      assert.doesNotMatch(await part("lease").innerText(), /→/);
    });
  });
});
