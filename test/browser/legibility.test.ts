import assert from "node:assert/strict";
import { test } from "node:test";
import { formatReports } from "@leaderlab/check";
import { writeReport } from "@leaderlab/experiments/comparison";
import { writeTimeline } from "@leaderlab/lnd-cluster";
import { raceRecording, raceScript } from "../../apps/page/src/testing/race.ts";
import { buildTimeline } from "../../apps/page/src/testing/timelines.ts";
import { brokenReport, sampleSource } from "../../packages/check/src/testing/sample-reports.ts";
import {
  buildReport,
  partitionRun,
} from "../../packages/experiments/src/comparison/testing/partition-run.ts";
import { openPage } from "../harness/browser.ts";
import { drawn } from "../harness/every-look.ts";
import { freePorts } from "../harness/lab-command.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { findIllegibleText, findLayoutProblems } from "../harness/legibility.ts";
import { commonViewports, shortLaptop } from "../harness/looks.ts";
import { needs, parts } from "../harness/required-part.ts";

const options = { ...needs(parts.chromium), timeout: 600_000 };
/** A small laptop, the same at 200 % zoom, a common laptop and a phone. */
const viewports = [shortLaptop.viewport, { width: 683, height: 325 }, ...commonViewports];

test(
  "no text is under 12 px, clipped or covered, and every form shows its button, on a laptop, at 200 % zoom or on a phone",
  options,
  async () => {
    await using up = leaderlab([
      "up",
      "--json",
      "--ttl",
      "60",
      "--proxy-ports",
      "0,0,0",
      "--peers",
      "alice",
      "--channel",
      "lnd:alice=1000000,500000",
      ...freePorts,
    ]);
    const { webUrl } = JSON.parse(await up.line(/"kind":"ready"/));
    await using opened = await openPage(webUrl, shortLaptop);
    const { page, errors } = opened;
    await page.emulateMedia({ reducedMotion: "reduce" });
    const problems: string[] = [];
    const check = async (screen: string, selector: string) => {
      await page.locator(selector).first().waitFor();
      for (const viewport of viewports) {
        await page.setViewportSize(viewport);
        await drawn(page);
        // A new size changes a diagram's layout and then its height, each in a frame of its own.
        await drawn(page);
        const found = [...(await findIllegibleText(page))];
        if (commonViewports.includes(viewport)) found.push(...(await findLayoutProblems(page)));
        problems.push(...found.map((problem) => `${screen} at ${viewport.width}, ${problem}`));
      }
      await page.setViewportSize(shortLaptop.viewport);
    };
    const visit = (hash: string) => page.evaluate(`location.hash = ${JSON.stringify(hash)}`);
    const drop = (text: string) =>
      page.evaluate(`{
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([${JSON.stringify(text)}], "dropped"));
      dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
    }`);

    await check("Live", "[data-look=leads]");
    await page.locator('[data-node="lnd-1"]').click();
    await check("a node's details", '.node-log:has-text("Elected as leader")');
    await page.getByRole("link", { name: "Develop" }).click();
    await check("Develop", ".graph");
    await page.getByRole("button", { name: /^Node alice/ }).click();
    for (const form of [
      "Open channel",
      "Fund",
      "Remove",
      "Add a node",
      "Paste an invoice",
      "Create an invoice",
    ]) {
      await page.getByRole("button", { name: form, exact: true }).click();
      await check(form, "form");
      await page.keyboard.press("Escape");
    }
    await visit("lessons");
    await check("the course", ".topic");
    await visit("seed=1&do=10s.kill.lnd-1&at=90s");
    await check("a failover", ".outage");
    await visit("members=3&seed=1&ttl=6s&do=10s.cut.lnd-1:etcd&at=25s");
    await check("members", "[data-look=keyless]");
    await visit("peers=2&seed=1&do=10s.pay.lnd:carol:10000&at=17s");
    await check("channels", "[data-payment]");
    await visit("cluster&conf=cluster.leader-session-ttl%3D30&probe=lncli state | grep -q ACTIVE");
    await check("Your cluster", "[data-part=worst-run]");
    await drop(writeTimeline(buildTimeline(...raceScript), { race: raceRecording }));
    await check("a race", '[data-node="copy-1"]');
    await drop(writeReport(buildReport(partitionRun({ fault: 20, exit: 94.4 }))));
    await check("a comparison", ".fact-table");
    await page.goto("about:blank");
    await page.setContent(formatReports([brokenReport], "html", { sourceOf: () => sampleSource }));
    await check("check's report", "svg");
    assert.deepEqual([...problems, ...errors], []);
  },
);
