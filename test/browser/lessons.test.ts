import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { describe, test } from "node:test";
import { type Lesson, readLesson } from "../../apps/page/src/lessons/lesson.ts";
import { getPrompt } from "../../apps/page/src/lessons/prompt.ts";
import { drawn } from "../harness/every-look.ts";
import {
  announced,
  atMoment,
  button,
  skipToAnswer,
  useLessonPage,
} from "../harness/lesson-page.ts";
import { laptop, shortLaptop } from "../harness/looks.ts";
import { needs, parts } from "../harness/required-part.ts";
import { compareShownParts } from "../harness/shown-parts.ts";
import { root } from "../tidy/source-files.ts";

const folder = `${root}/apps/page/lessons`;
const lessons = readdirSync(folder)
  .filter((file) => file.endsWith(".md"))
  .map((file) => readLesson(readFileSync(`${folder}/${file}`, "utf8"), file));

const smallViewports = [shortLaptop.viewport, { width: 390, height: 844 }];

const plainSentence = ({ text, title }: Lesson["moments"][number]) =>
  (text || title).replaceAll(/\*\*|`/g, "");

// All tests share one page, which simulates each lesson's first run only once.
describe("the lessons in a browser", { ...needs(parts.chromium), timeout: 1_200_000 }, () => {
  const site = useLessonPage(laptop);

  for (const { lesson, question, moments } of lessons) {
    test(`${lesson}: every moment draws what its sentence names, on a small laptop and a phone`, async () => {
      const isComplete = moments.every(({ shows = {} }) => Object.keys(shows).length > 0);
      assert.ok(isComplete, "every moment has `shows`");
      const page = await site.visit(`#lesson=${lesson}`);
      await announced(page, question.ask);
      const problems: string[] = [];
      for (const [pass, viewport] of smallViewports.entries()) {
        await page.setViewportSize(viewport);
        await drawn(page);
        await button(page, pass === 0 ? "Skip the guess" : "Start again").click();
        for (const [index, moment] of moments.entries()) {
          if (index > 0) await page.keyboard.press("n");
          const sentence = plainSentence(moment);
          assert.ok((await atMoment(page, index + 1)).endsWith(`: ${sentence}`), sentence);
          assert.match(sentence, /^(?!.*[.!?] ).+\.”?$/, "one sentence");
          for (const problem of await compareShownParts(page, moment.shows ?? {}))
            problems.push(`moment ${index + 1} at ${viewport.width} px: ${problem}`);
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
      let rightGuesses = 0;
      for (const [index, choice] of choices.entries()) {
        if (index > 0) await page.keyboard.press("r");
        await announced(page, ask);
        await assertHidden(
          lesson.idea,
          ...lesson.moments.filter(({ text }) => text).map(plainSentence),
        );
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
      await button(page, "Show a solution").click();
      await announced(page, "Solved.");
      assert.equal(await page.locator(".cost").count(), lesson.task.cost === undefined ? 0 : 1);
      assert.deepEqual(site.errors, []);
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
