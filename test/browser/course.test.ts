import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import type { Page } from "playwright-core";
import { assertAccessible, drawn, inEveryLook } from "../harness/every-look.ts";
import {
  announced,
  atMoment,
  button,
  copyWith,
  isOnScreen,
  skipToAnswer,
  useLessonPage,
} from "../harness/lesson-page.ts";
import { describeInLooks, type Look, shortLaptop } from "../harness/looks.ts";

/** Each question of the core path with a guess, of which the second and the fourth are wrong. */
const guesses = [
  ["How long are payments down?", 75, "Right"],
  ["Both think they're the leader.", 1, "It took"],
  ["What happens to the write?", "It hangs", "Right"],
  ["What does shop-b read?", "An error", "The answer"],
  ["What does it get?", "10, the old price", "Right"],
  ["What stops it?", "Nothing stops it", "Right"],
] as const;

/** Continues through every moment to the verdict, and runs axe at the last moment. */
async function playMoments(page: Page, look: Look): Promise<void> {
  await atMoment(page, 1);
  const count = await page.locator(".moments li").count();
  for (let number = 1; number <= count; number++) {
    const spoken = await atMoment(page, number);
    assert.ok(await isOnScreen(page.locator("[data-part=step-heading]")), spoken);
    assert.ok(await isOnScreen(button(page, "Continue")), spoken);
    assert.equal(await page.getByText("Still to come").count(), count - number);
    if (number === count) await assertAccessible(page, `${look.name}: ${spoken}`);
    await button(page, "Continue").click();
  }
}

describeInLooks("the core path", testCorePath, [shortLaptop]);

function testCorePath(look: Look): void {
  const site = useLessonPage(look);
  afterEach(() => assert.deepEqual(site.errors, []));
  /** `inEveryLook` covers two sizes and both themes, so only the small laptop needs its own check. */
  const checkAccessibility = async () => {
    if (look === shortLaptop) await assertAccessible(site.page, look.name);
    else if (!look.isPhone) await inEveryLook(site.page);
  };

  test("the core path leads from lesson 0 to a score, whose link opens the path for a friend", async () => {
    const page = await site.visit("#lessons");
    const start = page.getByRole("link", { name: "Start: Leader election in one minute" });
    assert.ok(await isOnScreen(start));
    await start.click();
    for (const action of ["Add a second server", "Add a referee", "Crash server-1"]) {
      assert.ok(await isOnScreen(button(page, action)), action);
      await button(page, action).click();
    }
    await announced(page, "The lease runs out");
    await page.getByRole("img", { name: "Its lease has 3 seconds left" }).waitFor();
    await button(page, /^lease$/).press("Enter");
    await page.getByRole("status").getByText("A timer in etcd").waitFor();
    await checkAccessibility();
    await page.keyboard.press("Escape");
    await button(page, "Let the lease expire").click();
    await announced(page, "That was a failover");

    for (const [question, guess, verdict] of guesses) {
      await button(page, "Next lesson").click();
      await announced(page, question);
      if (typeof guess === "string") await button(page, guess).click();
      else await page.getByLabel("Your guess in seconds").fill(String(guess));
      if (look.isPhone || typeof guess === "number") await button(page, "See what happens").click();
      await playMoments(page, look);
      await announced(page, verdict);
      assert.ok(await isOnScreen(page.locator(".idea")), question);
      assert.equal(
        await page.evaluate("document.documentElement.scrollWidth"),
        look.viewport.width,
      );
    }
    await checkAccessibility();
    await button(page, "See your score").click();
    await announced(page, "4 of 6 outcomes predicted correctly");
    await page.getByRole("link", { name: /A network partition.*surprised you/ }).waitFor();
    await checkAccessibility();

    const link = await copyWith(page, "Copy link to share");
    assert.match(link, /\/score-101011\.html$/);
    const html = await (await fetch(link)).text();
    assert.match(html, /og:title" content="How clusters fail: I got 4 of 6/);
    const [, image = ""] = /og:image" content="([^"]+)"/.exec(html) ?? [];
    assert.equal((await fetch(new URL(image, link))).status, 200);

    // Only the first guess counts, so answering again does not change the score.
    await page.getByRole("link", { name: "Retry the ones you missed" }).click();
    await page.getByLabel("Your guess in seconds").fill("40");
    await button(page, "See what happens").click();
    await skipToAnswer(page);
    await button(page, "See your score").click();
    await announced(page, "4 of 6");

    await page.evaluate("localStorage.clear()");
    await page.goto(link, { waitUntil: "commit" });
    await page.getByText("A friend got 4 of 6").waitFor();
    await page.getByRole("link", { name: "Start: Leader election" }).waitFor();
  });
}

describeInLooks("the course", (look) => {
  const site = useLessonPage(look);
  afterEach(() => assert.deepEqual(site.errors, []));

  test("a verdict stops at its moment, and the numbered moments jump to theirs", async () => {
    const page = await site.visit("#result=three-leaders");
    await announced(page, "The answer: Three.");
    const keyless = page.locator("[data-look=keyless]").filter({ visible: true });
    assert.equal(await keyless.count(), 2);
    assert.match(
      (await page.locator(".moments [aria-current]").textContent()) ?? "",
      /^5\+139\.\d s/,
    );
    await page.getByText("timed the outage just before a keep-alive").waitFor();
    assert.ok(await isOnScreen(page.getByText("Confirmed on real lnd").first()));
    if (!look.isPhone) await inEveryLook(page);
    if (look.isPhone) await page.locator(".moments button").last().click();
    else await page.locator('.markers [data-marker="6"]').click();
    await page.locator(".moments [aria-current]", { hasText: "one leader is left" }).waitFor();
    await drawn(page);
    assert.equal(await keyless.count(), 0);
  });

  if (look.isPhone) {
    test("the phone's diagram lists members in order, and shows notes and wallet states", async () => {
      const boxes = site.page.locator(".small-cluster li");
      await announced(await site.visit("#lesson=wrong-second"), "The app writes right now");
      assert.match((await boxes.allInnerTexts()).join(), /etcd-1.*etcd-2.*etcd-3/s);
      const node = site.page.locator("[data-node=lnd-1]");
      await announced(await site.visit("#lesson=one-id"), "When does it notice");
      assert.match(await node.innerText(), /cluster\.id=twin/);
      await announced(await site.visit("#result=locked-unlocked"), "The answer");
      assert.match(await node.innerText(), /UNLOCKED/);
    });
  }

  if (!look.isPhone) {
    test("a small laptop shows the way from the simulator to the course without scrolling", async () => {
      const page = await site.visit("#seed=1");
      await page.setViewportSize(shortLaptop.viewport);
      await button(page, "Stop etcd").waitFor();
      assert.ok(await isOnScreen(button(page, "Take the ten-minute course")));
    });
  }

  test("the link of a merged lesson opens the lesson that replaced it", async () => {
    await announced(await site.visit("#lesson=200-is-not-ready"), "How many requests fail?");
  });
});
