import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { readLesson } from "../../apps/playground-page/src/lessons/lesson.ts";
import { getPrompt } from "../../apps/playground-page/src/lessons/prompt.ts";
import { announced, button, useLessonPage } from "../harness/lesson-page.ts";
import { describeInLooks } from "../harness/looks.ts";
import { root } from "../tidy/source-files.ts";

const folder = `${root}/apps/playground-page/lessons`;
const lessons = readdirSync(folder)
  .filter((file) => file.endsWith(".md"))
  .map((file) => readLesson(readFileSync(`${folder}/${file}`, "utf8"), file));

describeInLooks("the lessons in a browser", (look) => {
  const site = useLessonPage(look);

  for (const lesson of lessons) {
    test(`${lesson.lesson}: exactly one guess is correct, and the key idea appears only after the repair`, async () => {
      const page = await site.visit(`#lesson=${lesson.lesson}`);
      const { ask, choices } = getPrompt(lesson);
      const assertNoSpoiler = async () => {
        const text = await page.locator("body").innerText();
        assert.ok(!text.includes(lesson.idea) && !text.includes("In a terminal"), text);
      };
      let rightGuesses = 0;
      for (const [index, choice] of choices.entries()) {
        if (index > 0) await page.keyboard.press("r");
        await announced(page, ask);
        await assertNoSpoiler();
        const isTime = typeof choice === "number";
        if (isTime) await page.getByLabel("Your guess in seconds").fill(String(choice / 1000));
        else await page.keyboard.press(String(index + 1));
        if (isTime || look.isPhone) await button(page, "See what happens").click();
        const verdict = await announced(page, /Right|It took|The answer/);
        assert.ok(
          verdict.startsWith(`You said ${isTime ? `${choice / 1000} s` : `“${choice}”`}.`),
          verdict,
        );
        if (verdict.includes("Right")) rightGuesses += 1;
      }
      assert.equal(rightGuesses, 1);
      await assertNoSpoiler();
      await page.keyboard.press("n");
      await button(page, "Show a solution").click();
      await assertNoSpoiler();
      await page.keyboard.press("n");
      await announced(page, "Solved.");
      assert.equal(await page.locator(".idea").textContent(), lesson.idea);
      assert.deepEqual(site.errors, []);
    });
  }

  test("after a reload, the list has the idea of each solved lesson, in two chapters", async () => {
    const page = await site.visit("");
    await page.locator(".tick").first().waitFor();
    assert.deepEqual(
      await page.locator("[data-lesson] strong").allTextContents(),
      lessons.map(({ idea }) => idea),
    );
    assert.deepEqual(await page.locator(".course h2").allTextContents(), [
      "Clusters",
      "Probes and proxies",
    ]);
  });
});
