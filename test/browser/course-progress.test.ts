import assert from "node:assert/strict";
import { afterEach, describe, test } from "node:test";
import type { Page } from "playwright-core";
import { coreQuestions } from "../../apps/page/src/course/curriculum.ts";
import { drawn } from "../harness/every-look.ts";
import { announced, button, skipToAnswer, useLessonPage } from "../harness/lesson-page.ts";
import { laptop } from "../harness/looks.ts";
import { needs, parts } from "../harness/required-part.ts";

const questions = coreQuestions.map(({ lesson }) => lesson);
const readStep = async (page: Page) =>
  (await page.locator(".step-text").innerText()).replaceAll(/\s+/g, " ");

describe("the course's progress", { ...needs(parts.chromium), timeout: 600_000 }, () => {
  const site = useLessonPage(laptop);
  afterEach(() => assert.deepEqual(site.errors, []));
  /** Opens a link as a reader who has made these first guesses, and nothing else. */
  const open: Open = (hash, guesses = []) =>
    site.visitAfresh(hash, {
      "leaderlab-first-guesses": guesses.map((guess, index) => [questions[index], guess]),
    });
  testSavedProgress(open);
  testTasks(open);

  test("a short phone shows every answer of the core path without scrolling", async () => {
    for (const lesson of questions) {
      const page = await site.visit(`#lesson=${lesson}`);
      await page.setViewportSize({ width: 390, height: 664 });
      await page.reload();
      await announced(page, "?");
      await drawn(page);
      const field = await page.locator(".answers, .guess-field").boundingBox();
      const buttons = await page.locator(".step-buttons").boundingBox();
      assert.ok(field && buttons && field.y + field.height <= buttons.y, lesson);
    }
  });
});

type Open = (hash: string, guesses?: readonly (boolean | null)[]) => Promise<Page>;

function testSavedProgress(open: Open): void {
  test("the lesson behind the first screen is saved once it is solved, and outlasts a reload", async () => {
    const page = await open("");
    await button(page, "About 43 seconds").click();
    await announced(page, "You were right.");
    await button(page, "Why?").click();
    const verdict = await skipToAnswer(page);
    await page.reload();
    assert.equal(await announced(page, /./), verdict);
    await button(page, "Now fix it").click();
    await button(page, "Show a solution").click();
    await announced(page, "Solved.");
    const solved = await readStep(page);
    await page.reload();
    await announced(page, "Solved.");
    assert.equal(await readStep(page), solved);
    await page.keyboard.press("r");
    await announced(page, "What stops lnd-1?");
    await page.getByRole("link", { name: "← Lessons" }).click();
    await page.getByText("1 of 7 done").waitFor();
    await page.getByRole("link", { name: /A network partition.*Done$/ }).waitFor();
  });

  test("the ending names the missed questions, until each is answered rightly", async () => {
    const page = await open("#lessons", [true, false, true, false, null, true]);
    const score = page.locator("[data-part=score]");
    assert.match(await score.innerText(), /3 of 5 outcomes correctly\. Only first guesses/);
    const missed = score.locator("p", { hasText: "you missed" }).getByRole("link");
    assert.equal(await missed.count(), 2);
    await missed.first().click();
    await page.getByLabel("Your guess in seconds").fill("75");
    await button(page, "See what happens").click();
    await skipToAnswer(page);
    await button(page, "Skip the fix").click();
    await score.getByText("3 of 5").waitFor();
    assert.deepEqual(await missed.allInnerTexts(), ["Two nodes, one Postgres"]);
  });

  test("a skipped guess is no miss, and a skipped fix is named", async () => {
    const page = await open("#lessons", Array(6).fill(null));
    const text = await page.locator("[data-part=score]").innerText();
    assert.match(text, /You skipped every guess.*fixes.*A frozen leader wakes up/s);
    assert.doesNotMatch(text, /missed|0 of/);
    await open("#lessons", [true]);
    await page.getByRole("link", { name: /An HTTP health check.*Not fixed yet/ }).waitFor();
  });
}

function testTasks(open: Open): void {
  const openTask = async (lesson: string, conf?: string) => {
    const page = await open(`#result=${lesson}`);
    await button(page, "Now fix it").click();
    if (conf === undefined) return page;
    await page.getByText("With your own settings").click();
    await page.getByLabel("Lines of your lnd.conf").fill(conf);
    return page;
  };
  const run = async (page: Page, caption = "Run again") => {
    await button(page, caption).click();
    return announced(page, /Solved|Not yet/);
  };

  test("the solution is shown without the reader's own settings", async () => {
    const page = await openTask("two-leaders", "cluster.leader-session-ttl=180");
    assert.match(await run(page, "Show a solution"), /Solved/);
  });

  test("a solved task credits only the settings that ran", async () => {
    const page = await openTask("frozen");
    await button(page, "180s").click();
    await button(page, "only the newest leader").click();
    await run(page);
    assert.match(await readStep(page), /Solved.*180s.*Trade-off/);
    assert.doesNotMatch(await readStep(page), /The cluster so far/);

    await openTask("crash-or-goodbye", "cluster.leader-session-ttl=10");
    await button(page, "180s").click();
    await run(page);
    assert.match(await readStep(page), /Solved.*leader-session-ttl=10/);
    assert.doesNotMatch(await readStep(page), /The cluster so far|180s/);

    await openTask("bad-timing", "cluster.leader-session-ttl=180");
    assert.match(await run(page), /Solved/);
    assert.doesNotMatch(await readStep(page), /Trade-off/);
  });

  test("a liveness probe must be able to fail, and a syntax error is named", async () => {
    const page = await openTask("liveness");
    const probe = page.getByLabel("The liveness probe");
    await probe.fill("true");
    assert.match(await run(page), /Not yet/);
    await probe.fill('lncli state | grep -q "SERVER_ACTIVE');
    await button(page, "Run again").click();
    assert.match(await page.getByRole("alert").innerText(), /unexpected EOF/);
  });
}
