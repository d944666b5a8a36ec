import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";
import { type TimelineEvent, writeTimeline } from "@leaderlab/cluster-core";
import type { Page } from "playwright-core";
import { readLink } from "../../apps/page/src/run-link.ts";
import { startRun } from "../../apps/page/src/simulation/start-run.ts";
import { openPage } from "../harness/browser.ts";
import { drawn } from "../harness/every-look.ts";
import { freePorts } from "../harness/lab-command.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { button, withFrozenClock } from "../harness/lesson-page.ts";
import { serveReplay } from "../harness/replay-page.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

/** Has `record` write a file, opens that with `leaderlab replay`, and runs `check` on the page. */
async function replay(record: (path: string) => unknown, check: (page: Page) => Promise<void>) {
  using folder = temporaryFolder();
  const path = join(folder.path, "run.jsonl");
  await record(path);
  await using served = await serveReplay(path);
  await using opened = await openPage(served.url);
  await opened.page.locator("body:not([data-loading]) [data-node]").first().waitFor();
  await check(opened.page);
  assert.deepEqual(opened.errors, []);
}

async function simulate(link: string): Promise<readonly TimelineEvent[]> {
  const { spec, atMs = 0 } = readLink(link);
  const run = await startRun(spec);
  await run.runTo(atMs);
  return run.events;
}

/** Steps through a recording, and returns the clock, the current line and the headline of each step. */
async function listSteps(page: Page): Promise<string> {
  const steps: string[] = [];
  await page.keyboard.press("Home");
  do {
    await page.keyboard.press("ArrowRight");
    await drawn(page);
    const shown = page.locator(".story [aria-current], [data-part=title], .transport .clock");
    steps.push((await shown.allTextContents()).join(" | "));
  } while (await page.locator("[data-part=past]").isVisible());
  return steps.join("\n");
}

describe("the replay of a recording", { ...needs(parts.chromium), timeout: 600_000 }, () => {
  test("a lab's recording ends before its shutdown, and Play starts it from the beginning", () =>
    replay(
      async (path) => {
        await using up = leaderlab(["up", "--json", "--timeline", path, ...freePorts]);
        const { webUrl } = JSON.parse(await up.line(/"kind":"ready"/));
        await up.line(/"state":"SERVER_ACTIVE"/);
        await fetch(`${webUrl}api/nodes/lnd-1/kill`, { method: "POST" });
        await up.line(/"kind":"failover"/);
        await up.kill("SIGINT");
      },
      async (page) => {
        assert.match(await page.locator("[data-part=title]").innerText(), /lnd-2 is the leader/);
        await withFrozenClock(page, async () => {
          await button(page, "Play").click();
          await page.locator("[data-part=past]").waitFor();
        });
        await button(page, "Play").waitFor();
        const ending = await page.locator("[data-part=title], .source > span").allInnerTexts();
        assert.deepEqual(ending, ["run.jsonl", "lnd-2 is the leader."]);
        const steps = await listSteps(page);
        assert.match(steps, /lnd-1 started \|/);
        assert.match(steps, /lnd-1 was killed \| No leader: the service is down/);
        assert.match(steps, /\| \d+\.\d s before “lnd-1 was killed”/);
      },
    ));

  test("every step of a long story is visited and shown, however close to the last one", () =>
    replay(
      async (path) => {
        await using run = leaderlab(["scenario", "run", "three-leaders", "--timeline", path]);
        await run.ended;
      },
      async (page) => {
        const steps = await listSteps(page);
        assert.match(steps, /Split brain: lnd-1 also became leader \| Split brain: lnd-1 and/);
        assert.match(steps, /Split brain: lnd-2 also became leader \| Split brain: 3 leaders/);
      },
    ));

  test("the return of Postgres is a step", async () => {
    const events = await simulate("postgres=1&do=20s.stop.postgres,30s.start.postgres&at=40s");
    await replay(
      (path) => writeFileSync(path, writeTimeline(events)),
      async (page) => assert.match(await listSteps(page), /Postgres is back \|/),
    );
  });

  test("a recording whose last line is cut off opens, and says so", async () => {
    const text = writeTimeline(await simulate("members=3&do=20s.cut.etcd&at=30s"));
    await replay(
      (path) => writeFileSync(path, text.slice(0, -20)),
      async (page) => {
        assert.match(await page.getByRole("alert").innerText(), /incomplete.*cut off/);
        assert.match(await page.locator(".transport .clock").innerText(), /“etcd went down”/);
      },
    );
  });
});
