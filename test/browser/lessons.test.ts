import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { describe, test } from "node:test";
import { readLesson } from "../../apps/playground-page/src/lessons/lesson.ts";
import { getPrompt } from "../../apps/playground-page/src/lessons/prompt.ts";
import { announced, button, useLessonPage } from "../harness/lesson-page.ts";
import { laptop } from "../harness/looks.ts";
import { needs, parts } from "../harness/required-part.ts";
import { root } from "../tidy/source-files.ts";

const folder = `${root}/apps/playground-page/lessons`;
const lessons = readdirSync(folder)
  .filter((file) => file.endsWith(".md"))
  .map((file) => readLesson(readFileSync(`${folder}/${file}`, "utf8"), file));

// The phone's layout is the same for every lesson, and course.test.ts plays the core path in it.
describe("the lessons in a browser", { ...needs(parts.chromium), timeout: 1_200_000 }, () => {
  const site = useLessonPage(laptop);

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
        await assertHidden(lesson.idea, ...lesson.moments.flatMap(({ text }) => text || []));
        const isTime = typeof choice === "number";
        if (isTime) await page.getByLabel("Your guess in seconds").fill(String(choice / 1000));
        else await page.keyboard.press(String(index + 1));
        if (isTime) await button(page, "See what happens").click();
        const verdict = await announced(page, /Right|It took|The answer/);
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

      const drawing = (await page.locator("[data-part=cluster]").textContent()) ?? "";
      const story = [ask, lesson.text.split("\n## ")[0], JSON.stringify(lesson.moments)].join(" ");
      for (const [name] of story.matchAll(/\b(lnd|etcd|worker|shop)-\w\b/g)) {
        assert.ok(drawing.includes(name), `${name} is not in the drawing`);
      }
      if (!lesson.scenario.startsNodes) assert.doesNotMatch(drawing, /lnd|wallet|invoice/);

      await button(page, "Now fix it").click();
      await button(page, "Show a solution").click();
      await assertHidden("In a terminal", "Trade-off");
      await page.keyboard.press("n");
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
