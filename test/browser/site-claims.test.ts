import assert from "node:assert/strict";
import { afterEach, describe, test } from "node:test";
import type { Page } from "playwright-core";
import { coreQuestions } from "../../apps/page/src/course/curriculum.ts";
import { drawn } from "../harness/every-look.ts";
import { announced, button, isOnScreen, useLessonPage } from "../harness/lesson-page.ts";
import { laptop } from "../harness/looks.ts";
import { needs, parts } from "../harness/required-part.ts";

const options = { ...needs(parts.chromium), timeout: 600_000 };
const questions = coreQuestions.map(({ lesson }) => lesson);

type Site = ReturnType<typeof useLessonPage>;

const read = async (page: Page, selector: string) =>
  (await page.locator(selector).first().innerText()).replaceAll(/\s+/g, " ");

describe("what the site says", options, () => {
  const site = useLessonPage(laptop);
  afterEach(() => assert.deepEqual(site.errors, []));
  testSimulator(site);
  testCourse(site);
  testYourCluster(site);
});

function testSimulator(site: Site): void {
  const partition = "#seed=1&do=20s.cut.lnd-1:etcd";

  test("the fence is not credited with the downtime that Postgres saves", async () => {
    const page = await site.visitAfresh(`${partition}&at=150s`);
    await page.locator(".outage").first().waitFor();
    await page.getByRole("switch", { name: "Fence" }).click();
    const text = await read(page, ".harm");
    assert.match(text, /Downtime: (\d+\.\d s) → \1/);
    assert.match(text, /both runs use it\. With the data in etcd, the downtime was 4\d\.\d s/);
  });

  test("a quiz names the later actions on which its answer depends", async () => {
    const page = await site.visitAfresh(`${partition},50s.heal.lnd-1:etcd&at=25s&ask=invoice`);
    await announced(page, "How long until the service recovers?");
    assert.match(await read(page, ".step-text"), /Partition healed \(in 25\.0 s\)/);
  });
}

function testCourse(site: Site): void {
  const openTask = async (lesson: string) => {
    const page = await site.visitAfresh(`#result=${lesson}`);
    await button(page, "Now fix it").click();
    return page;
  };
  const runAgain = async (page: Page) => {
    await button(page, "Run again").click();
    await announced(page, /Solved|Not yet/);
    return read(page, ".step-text");
  };

  test("a lease of the reader's own that solves Tuesday comes with the warning", async () => {
    const page = await openTask("crash-or-goodbye");
    await page.getByText("With your own settings").click();
    await page.getByLabel("Lines of your lnd.conf").fill("cluster.leader-session-ttl=10");
    assert.match(await runAgain(page), /Solved.*Trade-off.*below 45/);
  });

  test("a liveness probe that outlasts its timeout gets nodes restarted", async () => {
    const page = await openTask("liveness");
    await page.getByLabel("The liveness probe").fill("sleep 100");
    assert.match(await runAgain(page), /✕ No node is restarted ✓ The probe fails if lnd hangs/);
  });

  test("a friend reads the learner's own score, and the ending begins with it", async () => {
    const guesses = [true, true, undefined, true, null, true];
    const page = await site.visitAfresh("#score=1111", {
      "leaderlab-solved-lessons": questions,
      "leaderlab-first-guesses": guesses.flatMap((guess, index) =>
        guess === undefined ? [] : [[questions[index], guess]],
      ),
    });
    const score = await read(page, "[data-part=score]");
    assert.match(await read(page, ".course"), /A friend got 4 of 4.*You predicted 4 of 4/);
    assert.match(score, /never asked: A network partition/);
    assert.ok(await isOnScreen(page.locator("[data-part=score]")));
  });

  test("a small phone shows each question's story before its answers", async () => {
    for (const lesson of questions) {
      const page = await site.visit(`#lesson=${lesson}`);
      await page.setViewportSize({ width: 360, height: 640 });
      await page.getByText(`question ${questions.indexOf(lesson) + 1} of`).waitFor();
      await page.locator("body[data-screen=small-lesson]:not([data-loading])").waitFor();
      await drawn(page);
      const story = await page.locator(".step-text > p:not(.hint)").last().boundingBox();
      const field = await page.locator(".answers, .guess-field").boundingBox();
      assert.ok(story && field && story.y + story.height <= field.y, lesson);
    }
  });
}

function testYourCluster(site: Site): void {
  const getConf = () => site.page.getByLabel("lnd.conf", { exact: true });
  /** Waits for the recommendation or a refusal, and returns it. */
  const readOutcome = () => read(site.page, ".recommendation, #settings-problem");
  const simulate = async () => {
    await button(site.page, "Simulate your cluster").click();
    await drawn(site.page);
    return readOutcome();
  };

  test("the recommended lines can be appended to lnd.conf", async () => {
    const page = await site.visitAfresh("#cluster");
    await simulate();
    const lines = await page.locator(".profiles dd").first().innerText();
    await getConf().fill(`${await getConf().inputValue()}\n${lines}`);
    assert.match(await simulate(), /With the handover Your lease .* already the tested ones/);
  });

  test("a refused lnd.conf is still there, and refused, after a reload", async () => {
    const conf = "[db]\ndb.backend=etcd\nleader election\n";
    const page = await site.visitAfresh("#cluster");
    await getConf().fill(conf);
    const refusal = await simulate();
    await page.reload();
    assert.equal(await readOutcome(), refusal);
    await page.getByRole("link", { name: "Lessons" }).first().click();
    await page.getByRole("link", { name: "Your cluster" }).click();
    assert.equal(await getConf().inputValue(), conf);
  });

  test("a probe that never asks lnd is told so", async () => {
    const page = await site.visitAfresh("#cluster&probe=true");
    await readOutcome();
    assert.match(await read(page, "[data-part=answer]"), /no command that queries lnd/);
  });
}
