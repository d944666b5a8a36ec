import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { inEveryLook } from "../harness/every-look.ts";
import { button, skipToAnswer, useLessonPage } from "../harness/lesson-page.ts";
import { laptop } from "../harness/looks.ts";
import { needs, parts } from "../harness/required-part.ts";

describe("a recording of real lnd beside a lesson", {
  ...needs(parts.chromium),
  timeout: 600_000,
}, () => {
  const site = useLessonPage(laptop);

  test("the answer links to the comparison, which loads on demand and leads back", async () => {
    const reports: string[] = [];
    site.page.on("request", (request) => {
      if (request.url().endsWith(".report.json")) reports.push(request.url());
    });
    const page = await site.visit("#lesson=three-leaders");
    const link = page.getByRole("link", { name: "Compare with a recording of real lnd" });
    await button(page, /One/).waitFor();
    assert.equal(await link.count(), 0);
    await button(page, /One/).click();
    await skipToAnswer(page);
    await page.getByText("It has the same settings and the same fault as this lesson.").waitFor();
    assert.deepEqual(reports, []);

    await link.click();
    await page.getByRole("heading", { name: /^Real lnd (agrees|differs)/ }).waitFor();
    assert.equal(reports.length, 1);
    const row = (name: string) => page.locator(".fact-table tr", { hasText: name }).textContent();
    assert.match((await row("Most leaders")) ?? "", /3✓ Agrees/);
    assert.match((await row("Exit codes")) ?? "", /not measured/);
    assert.doesNotMatch(await page.locator("body").innerHTML(), /undefined|NaN/);
    await inEveryLook(page);

    await page.getByRole("link", { name: "Back to the lesson" }).click();
    await page.waitForURL(/#result=three-leaders$/);
    assert.deepEqual(site.errors, []);
  });
});
