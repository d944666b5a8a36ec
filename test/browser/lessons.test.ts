import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { describe, test } from "node:test";
import { type Lesson, readLesson } from "../../apps/page/src/lessons/lesson.ts";
import { getPrompt } from "../../apps/page/src/lessons/prompt.ts";
import { drawn } from "../harness/every-look.ts";
import { findLayoutProblems } from "../harness/legibility.ts";
import {
  announced,
  atMoment,
  button,
  skipToAnswer,
  useLessonPage,
} from "../harness/lesson-page.ts";
import { commonViewports, laptop, shortLaptop } from "../harness/looks.ts";
import { needs, parts } from "../harness/required-part.ts";
import { compareShownParts } from "../harness/shown-parts.ts";
import { root } from "../tidy/source-files.ts";

const folder = `${root}/apps/page/lessons`;
const lessons = readdirSync(folder)
  .filter((file) => file.endsWith(".md"))
  .map((file) => readLesson(readFileSync(`${folder}/${file}`, "utf8"), file));

const viewports = [shortLaptop.viewport, ...commonViewports];

/** Runs in the page. A phone stacks its rows, and a very short window shrinks the minor ones. */
const countNodeSizes = `innerWidth < 1000 || innerHeight < 800 ? 1 :
  new Set([...document.querySelectorAll(".mechanism-rows .node-box")].map((box) =>
    Math.round(box.parentElement.getBoundingClientRect().height))).size`;

const plainSentence = ({ text, title }: Lesson["moments"][number]) =>
  (text || title).replaceAll(/\*\*|`/g, "");

// All tests share one page, which simulates each lesson's first run only once.
describe("the lessons in a browser", { ...needs(parts.chromium), timeout: 1_200_000 }, () => {
  const site = useLessonPage(laptop);

  for (const { lesson, question, moments } of lessons) {
    test(`${lesson}: every moment draws what its sentence names, and no text covers another`, async () => {
      const isComplete = moments.every(({ shows = {} }) => Object.keys(shows).length > 0);
      assert.ok(isComplete, "every moment has `shows`");
      const page = await site.visit(`#lesson=${lesson}`);
      await announced(page, question.ask);
      const problems: string[] = [];
      for (const [pass, viewport] of viewports.entries()) {
        await page.setViewportSize(viewport);
        await drawn(page);
        await button(page, pass === 0 ? "Skip the guess" : "Start again").click();
        for (const [index, moment] of moments.entries()) {
          if (index > 0) await page.keyboard.press("n");
          const sentence = plainSentence(moment);
          assert.ok((await atMoment(page, index + 1)).endsWith(`: ${sentence}`), sentence);
          assert.match(sentence, /^(?!.*[.!?] ).+\.”?$/, "one sentence");
          const found = [
            ...(await compareShownParts(page, moment.shows ?? {})),
            ...(await findLayoutProblems(page)),
            ...(Number(await page.evaluate(countNodeSizes)) > 1 ? ["nodes differ in size"] : []),
          ];
          problems.push(
            ...found.map((each) => `moment ${index + 1} at ${viewport.width} px: ${each}`),
          );
        }
      }
      assert.deepEqual([...problems, ...site.errors], []);
    });
  }

  for (const lesson of lessons) {
    test(`${lesson.lesson}: exactly one guess is correct, its actors are drawn, and it can be solved`, async () => {
      const page = await site.visit(`#lesson=${lesson.lesson}`);
      const { ask, choices } = getPrompt(lesson);
      const assertHidden = async (...spoilers: readonly string[]) => {
        const text = await page.locator("body").innerText();
        assert.ok(!spoilers.some((spoiler) => text.includes(spoiler)), text);
      };
      const problems: string[] = [];
      const checkLayout = async (step: string) => {
        for (const viewport of commonViewports.toReversed()) {
          await page.setViewportSize(viewport);
          await drawn(page);
          const found = await findLayoutProblems(page);
          problems.push(...found.map((each) => `${step} at ${viewport.width} px: ${each}`));
        }
      };
      let rightGuesses = 0;
      for (const [index, choice] of choices.entries()) {
        if (index > 0) await page.keyboard.press("r");
        await announced(page, ask);
        await assertHidden(
          lesson.idea,
          ...lesson.moments.filter(({ text }) => text).map(plainSentence),
        );
        if (index === 0) await checkLayout("the question");
        const isTime = typeof choice === "number";
        if (isTime) await page.getByLabel("Your guess in seconds").fill(String(choice / 1000));
        else await page.keyboard.press(String(index + 1));
        if (isTime) await button(page, "See what happens").click();
        const verdict = await skipToAnswer(page);
        assert.ok(
          verdict.startsWith(`You guessed ${isTime ? `${choice / 1000} s` : `“${choice}”`}.`),
          verdict,
        );
        if (verdict.includes("Right")) rightGuesses += 1;
      }
      assert.equal(rightGuesses, 1);
      await checkLayout("the verdict");
      assert.equal(await page.locator(".idea").textContent(), lesson.idea);
      assert.equal(await page.locator(".moments li").count(), lesson.moments.length);
      assert.equal(await page.locator(".marker").count(), lesson.moments.length);

      const drawing = await page.locator(".cluster").allTextContents().then(String);
      const story = [ask, lesson.text.split("\n## ")[0], JSON.stringify(lesson.moments)].join(" ");
      for (const [name] of story.matchAll(/\b(lnd|etcd|worker|shop)-\w\b/g)) {
        assert.ok(drawing.includes(name), `${name} is not in the drawing`);
      }
      if (!lesson.scenario.startsNodes) assert.doesNotMatch(drawing, /lnd|wallet|invoice/);

      await button(page, "Now fix it").click();
      await assertHidden("In a terminal", "Trade-off");
      await checkLayout("the task");
      await button(page, "Show a solution").click();
      await announced(page, "Solved.");
      assert.equal(await page.locator(".cost").count(), lesson.task.cost === undefined ? 0 : 1);
      await checkLayout("the solution");
      assert.deepEqual([...problems, ...site.errors], []);
    });
  }

  test("after a reload, every lesson is listed under its topic and marked as done", async () => {
    const page = await site.visit("");
    await page.locator(".tick").first().waitFor();
    assert.equal(await page.locator(".topic [data-lesson] .tick").count(), lessons.length);
    assert.deepEqual(await page.locator(".topic h3").allTextContents(), [
      "Split brain",
      "Quorum",
      "Leases",
      "Fencing",
      "Probes and proxies",
      "Running lnd",
    ]);
  });
});
