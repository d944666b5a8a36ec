import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { formatReports } from "@leaderlab/check-report";
import { writeTimeline } from "@leaderlab/cluster-core";
import { writeReport } from "@leaderlab/experiments/comparison";
import type { Page } from "playwright-core";
import { corePath, coreQuestions } from "../../apps/page/src/course/curriculum.ts";
import { raceRecording, raceScript } from "../../apps/page/src/testing/race.ts";
import { buildTimeline } from "../../apps/page/src/testing/timelines.ts";
import {
  brokenReport,
  sampleSource,
} from "../../packages/check/report/src/testing/sample-reports.ts";
import {
  buildReport,
  partitionRun,
} from "../../packages/cluster/experiments/src/comparison/testing/partition-run.ts";
import { inEveryFont, openPage } from "../harness/browser.ts";
import { drawn } from "../harness/every-look.ts";
import { freePorts } from "../harness/lab-command.ts";
import { openLabPage } from "../harness/lab-page.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { findIllegibleText, findLayoutProblems } from "../harness/legibility.ts";
import { announced, isOnScreen, useLessonPage } from "../harness/lesson-page.ts";
import { commonViewports, laptop, phone, shortLaptop } from "../harness/looks.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const options = { ...needs(parts.chromium), timeout: 600_000 };
/** A small laptop, the same at 200 % zoom, a common laptop and a phone. */
const viewports = [shortLaptop.viewport, { width: 683, height: 325 }, ...commonViewports];

/** Lists what is misdrawn on the current screen, at each size and in each font. */
async function findProblems(page: Page, screen: string, sizes = commonViewports) {
  const problems: string[] = [];
  for (const viewport of sizes) {
    await page.setViewportSize(viewport);
    // A new size changes a diagram's layout and then its height, each in a frame of its own.
    await drawn(page);
    await inEveryFont(page, async (font) => {
      await drawn(page);
      const found = [...(await findIllegibleText(page))];
      if (commonViewports.includes(viewport)) found.push(...(await findLayoutProblems(page)));
      problems.push(...found.map((each) => `${screen} at ${viewport.width} in ${font}, ${each}`));
    });
  }
  return problems;
}

test("Live fits a small laptop without scrolling, also after a failover", options, async () => {
  await using lab = await openLabPage("#live", "--proxy", "--proxy-ports=0,0,0");
  const { page } = lab;
  await page.setViewportSize(shortLaptop.viewport);
  const assertFits = () =>
    inEveryFont(page, async (font) => {
      await drawn(page);
      const overflow = await page
        .locator(".stage")
        .evaluate((stage) => stage.scrollHeight - stage.clientHeight);
      assert.equal(overflow, 0, font);
    });
  await lab.see("open channel");
  await assertFits();
  await lab.api("nodes/lnd-1/kill", {});
  await lab.see("default lease of");
  await assertFits();
});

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
      problems.push(...(await findProblems(page, screen, viewports)));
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

for (const nodes of [1, 3, 5]) {
  test(`a ${nodes}-node lab is legible with 0 to 4 channels`, options, async () => {
    using folder = temporaryFolder();
    const flags =
      nodes === 1
        ? ["--dir", folder.path, "--port=0", "--rest-port=0", "--rpc-port=0", "--no-bitcoind"]
        : [`--nodes=${nodes}`, "--proxy-ports=0,0,0", ...freePorts];
    await using up = leaderlab(["up", "--json", "--peers=alice,bob", ...flags]);
    const { webUrl } = JSON.parse(await up.line(/"kind":"ready"/));
    await using opened = await openPage(webUrl);
    const { page, errors } = opened;
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.getByRole("link", { name: "Live" }).click();
    await page.locator("[data-look=leads]").waitFor();
    assert.equal(await page.locator(".channel").count(), 0);
    const problems = await findProblems(page, "no channel");
    const channels = [
      ["lnd", "alice"],
      ["alice", "bob"],
      ["bob", "lnd"],
      ["alice", "lnd"],
    ];
    for (const [index, [from, to]] of channels.entries()) {
      const data = { from, to, capacity: 10_000_000, pushed: 5_000_000 };
      await page.request.post(new URL("/api/channels", webUrl).href, {
        data,
        failOnStatusCode: true,
      });
      await page.locator(".channel").nth(index).waitFor();
      problems.push(...(await findProblems(page, `channel ${index + 1}`)));
    }
    await page.locator('[data-node="lnd-1"]').click();
    problems.push(...(await findProblems(page, "a node's details")));
    const name = await page.locator(".channel.own b").first().textContent();
    await page.getByRole("link", { name: "Develop" }).click();
    await page.locator(".graph").waitFor();
    assert.deepEqual([...problems, ...(await findProblems(page, "Develop")), ...errors], []);
    assert.equal(await page.locator(".vertex.own .name").textContent(), name);
  });
}

describe("the lessons and Simulation", options, () => {
  const site = useLessonPage(laptop);

  test("a phone shows every answer of the core path above the buttons, in any font", async () => {
    for (const [index, { lesson }] of coreQuestions.entries()) {
      const page = await site.visit(`#lesson=${lesson}`);
      await page.getByText(`question ${index + 1} of`).waitFor();
      await page.setViewportSize(phone.viewport);
      await page.locator(".small-mechanism").waitFor();
      await inEveryFont(page, async (font) => {
        const answer = await page.locator(".choice, .guess-field").last().boundingBox();
        const buttons = await page.locator(".step-buttons").boundingBox();
        assert.ok(answer && buttons && answer.y + answer.height <= buttons.y, `${lesson}, ${font}`);
      });
    }
  });

  test("a laptop shows the lanes of all three leaders, in any font", async () => {
    const page = await site.visit("#result=three-leaders");
    await announced(page, "The answer");
    await page.setViewportSize({ width: 1280, height: 800 });
    await inEveryFont(page, async (font) => {
      await drawn(page);
      assert.ok(await isOnScreen(page.locator('[data-lane="lnd-3"]')), font);
    });
  });

  test("a laptop shows the lanes of every lesson on the core path", async () => {
    for (const { lesson } of coreQuestions) {
      const page = await site.visit(`#result=${lesson}`);
      await page.setViewportSize({ width: 1280, height: 800 });
      await page.getByText(`question ${corePath.indexOf(lesson)} of`).waitFor();
      await announced(page, /The answer|It took/);
      await drawn(page);
      assert.ok(await isOnScreen(page.locator("[data-lane]").last()), lesson);
    }
  });

  test("a split brain has a final length only once it has ended", async () => {
    const page = await site.visit("#seed=1&ttl=6s&do=10s.cut.lnd-1:etcd&at=25s");
    const label = page.locator(".lanes").getByText("split brain:");
    assert.match((await label.textContent()) ?? "", /\d s so far$/);
    await site.visit("#result=three-leaders");
    await announced(page, "The answer");
    assert.match((await label.textContent()) ?? "", /\d s$/);
  });
});
