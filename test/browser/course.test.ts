import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import type { Locator, Page } from "playwright-core";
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
  ["How much does the supplier get", "5,000 sat", "The answer"],
  ["What stops lnd-1?", "It asks etcd", "Right"],
  ["What happens to payments", "They carry on", "The answer"],
  ["etcd is down for 40 s", "lnd-1 exits", "Right"],
  ["How many leaders do you get?", "Three", "Right"],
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

/** Whether an element is visible without scrolling the text behind the step's buttons. */
async function isAboveButtons(element: Locator): Promise<boolean> {
  const box = await element.boundingBox();
  const buttons = await element.page().locator(".step-buttons").boundingBox();
  return box !== null && buttons !== null && box.y + box.height <= buttons.y;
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

  test("the core path leads from lesson 0 to a recap and a score, whose link opens the path for a friend", async () => {
    const page = await site.visit("#lessons");
    const start = page.getByRole("link", { name: "Start: Leader election in one minute" });
    assert.ok(await isOnScreen(start));
    await start.click();
    for (const action of ["Add a second server", "Add a referee", "Crash lnd-1"]) {
      assert.ok(await isOnScreen(button(page, action)), action);
      await button(page, action).click();
    }
    await announced(page, "The lease runs out");
    const picture = await page.locator(".basics [aria-current] svg").boundingBox();
    const title = await page.locator("[data-part=step-heading]").boundingBox();
    assert.ok(picture !== null && title !== null);
    const isBeside = picture.x + picture.width <= title.x + 1;
    assert.ok(isBeside || picture.y + picture.height <= title.y + 1, "the picture covers no text");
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
      assert.doesNotMatch(page.url(), /three/);
      for (const choice of await page.locator(".choice").all())
        assert.ok(await isAboveButtons(choice), question);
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
    await button(page, "See the recap").click();
    await announced(page, "4 of 6 outcomes predicted correctly");
    const recap = page.getByRole("region", { name: "Recap" }).getByRole("listitem");
    assert.equal(await recap.count(), guesses.length);
    await recap.getByRole("link", { name: /missed: Wednesday.*Two of four members die/ }).waitFor();
    await recap.getByText("Run three or five members.").waitFor();
    if (!look.isPhone) assert.ok(await isOnScreen(recap.last()));
    await checkAccessibility();

    const link = await copyWith(page, "Copy link to share");
    assert.match(link, /\/score-101011\.html$/);
    const html = await (await fetch(link)).text();
    assert.match(html, /og:title" content="How clusters fail: I got 4 of 6/);
    const [, image = ""] = /og:image" content="([^"]+)"/.exec(html) ?? [];
    assert.equal((await fetch(new URL(image, link))).status, 200);

    // Only the first guess counts, so answering again does not change the score.
    await page.getByRole("link", { name: "Retry the ones you missed" }).click();
    await button(page, "10,000 sat").click();
    if (look.isPhone) await button(page, "See what happens").click();
    await skipToAnswer(page);
    await button(page, "See the recap").click();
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
    await page.getByText("in 7 of 10 runs").waitFor();
    assert.ok(await isOnScreen(page.getByText("Confirmed on real lnd").first()));
    await button(page, "Share this result").waitFor();
    assert.equal(await page.evaluate("localStorage.length"), 0, "the question is still open");
    if (!look.isPhone) await inEveryLook(page);
    if (look.isPhone) await page.locator(".moments button").last().click();
    else await page.locator('.markers [data-marker="6"]').click();
    await page.locator(".moments [aria-current]", { hasText: "one leader is left" }).waitFor();
    await drawn(page);
    assert.equal(await keyless.count(), 0);
  });

  if (look.isPhone) {
    test("the phone's diagram lists members in order, and shows notes and wallet states", async () => {
      const diagram = site.page.locator(".small-mechanism");
      await announced(await site.visit("#result=one-cable"), "The answer");
      assert.match(await diagram.innerText(), /etcd-1.*etcd-2.*etcd-3/s);
      const node = site.page.locator("[data-node=lnd-1]");
      await announced(await site.visit("#lesson=one-id"), "When does it notice");
      assert.match(await node.innerText(), /cluster\.id=twin/);
      await announced(await site.visit("#result=documented-probe"), "The answer");
      assert.match(await node.innerText(), /SERVER_ACTIVE/);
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

  if (!look.isPhone) testEarlierVersions(site);
});

function testEarlierVersions(site: ReturnType<typeof useLessonPage>): void {
  test("an old link or shared page opens its lesson, or the one that replaced it", async () => {
    for (const [link, title] of [
      ["#lesson=200-is-not-ready", "An HTTP health check"],
      ["#lesson=clock-skew", "The leader loses power"],
      ["#lesson=lease-after-restart", "A dead worker's lock"],
      ["#result=locked-unlocked", "The probe from the docs"],
      ["#lesson=three-leaders", "A 45-second etcd outage"],
      ["#lesson=wrong-second", "The write that timed out"],
      ["lesson-two-addresses.html", "A network partition"],
    ] as const) {
      await (await site.visit(link)).locator(".lesson-title", { hasText: title }).waitFor();
    }
  });

  test("progress on the earlier core path and in merged lessons is kept", async () => {
    const store = async (progress: Record<string, unknown>) => {
      await site.page.evaluate(`{
        localStorage.clear();
        for (const [key, value] of Object.entries(${JSON.stringify(progress)}))
          localStorage.setItem(key, JSON.stringify(value));
      }`);
      await site.visit("#lesson=basics");
      return site.visit("#lessons");
    };
    const right = ["crash-or-goodbye", "two-leaders", "half-are-left", "timed-out", "which-price"];
    const page = await store({
      "leaderlab-first-guesses": [...right.map((name) => [name, true]), ["late-write", false]],
    });
    await page.getByText("You got 5 of 6 on the earlier core path").waitFor();
    await page.getByRole("link", { name: /A network partition.*guessed right/ }).waitFor();
    await page.getByRole("link", { name: "Continue: A retried payment" }).waitFor();

    await store({
      "leaderlab-solved-lessons": ["wrong-second", "two-addresses"],
      "leaderlab-missed-lessons": [["locked-unlocked", 0]],
    });
    const review = page.getByRole("region", { name: "Time to review" });
    await review.getByRole("link", { name: "The probe from the docs" }).waitFor();
    await page.locator("[data-lesson=timed-out] .tick").waitFor();
    // A merged lesson does not use up the guess at a question of the core path.
    await page.getByText("0 of 7 done").waitFor();
  });
}
