import assert from "node:assert/strict";
import { afterEach, describe, test } from "node:test";
import type { Locator, Page } from "playwright-core";
import { coreQuestions } from "../../apps/page/src/course/curriculum.ts";
import { deployment, deploymentGuides } from "../../apps/page/src/course/deployment.ts";
import { assertAccessible, drawn, inEveryLook } from "../harness/every-look.ts";
import { findLayoutProblems } from "../harness/legibility.ts";
import {
  announced,
  atMoment,
  button,
  copyWith,
  isOnScreen,
  skipToAnswer,
  useLessonPage,
} from "../harness/lesson-page.ts";
import { type Look, laptop, phone, shortLaptop } from "../harness/looks.ts";
import { needs, parts } from "../harness/required-part.ts";

/** Each question of the core path with a guess, of which the second and the fourth are wrong. */
const guesses = [
  ["How many requests fail", "Two out of three", "Right"],
  ["How long are payments down?", 20, "It took"],
  ["What stops lnd-1?", "It asks etcd", "Right"],
  ["lnd-2 starts on the same database", "It finds the database locked", "The answer: Both serve"],
  ["What is the risk?", "The channel is lost", "Right"],
  ["How much does the supplier get", "10,000 sat", "Right"],
] as const;

const screens = [laptop, shortLaptop, phone] as const;

/** Runs `check` on each screen, and ends on `last`. Resizing is far cheaper than playing again. */
async function onEveryScreen(
  page: Page,
  last: Look,
  check: (look: Look) => Promise<void>,
): Promise<void> {
  for (const look of [...screens.filter((screen) => screen !== last), last]) {
    await page.setViewportSize(look.viewport);
    await page.emulateMedia({ colorScheme: look.colorScheme });
    await drawn(page);
    await check(look);
  }
}

/** Continues through every moment to the verdict, and runs axe at the last moment. */
async function playMoments(page: Page, player: Look): Promise<void> {
  await atMoment(page, 1);
  const count = await page.locator(".moments li").count();
  // The two laptops draw the same elements, so they take turns with axe.
  const audited = [phone, player.isPhone ? laptop : player];
  for (let number = 1; number <= count; number++) {
    const spoken = await atMoment(page, number);
    assert.equal(await page.getByText("Still to come").count(), count - number);
    await onEveryScreen(page, player, async (look) => {
      const message = `${look.name}: ${spoken}`;
      assert.ok(await isOnScreen(page.locator("[data-part=step-heading]")), message);
      assert.ok(await isOnScreen(page.locator("[data-part=next-step]")), message);
      if (number === count && audited.includes(look)) await assertAccessible(page, message);
    });
    await button(page, "Continue").click();
  }
}

/** Whether an element is visible without scrolling the text behind the step's buttons. */
async function isAboveButtons(element: Locator): Promise<boolean> {
  const box = await element.boundingBox();
  const buttons = await element.page().locator(".step-buttons").boundingBox();
  return box !== null && buttons !== null && box.y + box.height <= buttons.y;
}

type Site = ReturnType<typeof useLessonPage>;

// The tests share one page, which keeps each lesson's first run until it is reloaded.
describe("the course", { ...needs(parts.chromium), timeout: 1_200_000 }, () => {
  const site = useLessonPage(laptop);
  afterEach(() => assert.deepEqual(site.errors, []));
  testVerdicts(site);
  testCorePath(site);
  testEarlierVersions(site);

  test("a small laptop shows the way from the simulator to the course without scrolling", async () => {
    const page = await site.visit("#seed=1");
    await page.setViewportSize(shortLaptop.viewport);
    await button(page, "Stop etcd").waitFor();
    await drawn(page);
    assert.ok(await isOnScreen(button(page, "Take the 15-minute course")));
  });
});

function testVerdicts(site: Site): void {
  test("a verdict stops at its moment, and the numbered moments jump to theirs", async () => {
    const page = await site.visit("#result=three-leaders");
    await announced(page, "The answer: Three.");
    const keyless = page.locator("[data-look=keyless]").filter({ visible: true });
    const current = page.locator(".moments [aria-current]");
    assert.match((await current.textContent()) ?? "", /^7\+138\.9 s/);
    await page.getByText("in 7 of 10 runs").waitFor();
    assert.equal(await button(page, "Share this result").count(), 0, "others can't open 127.0.0.1");
    await inEveryLook(page, async (name) => {
      assert.equal(await keyless.count(), 2, name);
      assert.ok(await isOnScreen(page.getByText("Confirmed on real lnd").first()), name);
    });
    await page.locator('.markers [data-marker="8"]').click();
    await current.filter({ hasText: "one leader is left" }).waitFor();
    await drawn(page);
    assert.equal(await keyless.count(), 0);

    await page.setViewportSize(phone.viewport);
    await drawn(page);
    await page.locator(".moments button", { hasText: "all three act as leader" }).click();
    await keyless.nth(1).waitFor();
  });

  test("a link to a result does not use up the guess at a question of the core path", async () => {
    const page = await site.visit("#result=frozen");
    await announced(page, "The answer");
    assert.doesNotMatch(await page.evaluate("JSON.stringify({ ...localStorage })"), /frozen/);
    await page.evaluate("localStorage.clear()");
  });

  test("the phone's diagram lists members in order, and shows notes and wallet states", async () => {
    const open = async (hash: string, heading: string) => {
      await announced(await site.visit(hash), heading);
      await site.page.setViewportSize(phone.viewport);
      await drawn(site.page);
      return site.page.locator(".small-mechanism");
    };
    const members = await open("#result=one-cable", "The answer");
    assert.match(await members.innerText(), /etcd-1.*etcd-2.*etcd-3/s);
    const notes = await open("#lesson=one-id", "When does it notice");
    await notes.locator("[data-node=lnd-1]").getByText("cluster.id=twin").waitFor();
    const states = await open("#result=documented-probe", "The answer");
    assert.match(await states.locator("[data-node=lnd-1]").innerText(), /SERVER_ACTIVE/);
  });
}

async function playBasics(page: Page): Promise<void> {
  const start = page.getByRole("link", { name: "Start: Leader election in one minute" });
  const steps = ["Add a second server", "Who picks the leader?", "Crash lnd-1"];
  for (const control of [start, ...steps.map((action) => button(page, action))]) {
    await control.waitFor();
    await onEveryScreen(page, laptop, async ({ name }) =>
      assert.ok(await isOnScreen(control), `${name}: ${control}`),
    );
    await control.click();
  }
  await announced(page, "The lease runs out");
  await onEveryScreen(page, laptop, async ({ name }) => {
    const picture = await page.locator(".basics .cluster").boundingBox();
    const title = await page.locator("[data-part=step-heading]").boundingBox();
    assert.ok(picture !== null && title !== null);
    const isBeside = picture.x + picture.width <= title.x + 1;
    const isAbove = picture.y + picture.height <= title.y + 1;
    assert.ok(isBeside || isAbove, `${name}: the picture covers no text`);
  });
  await page.getByText("3 s left", { exact: true }).waitFor();
  await button(page, /^lease$/).press("Enter");
  await page.getByRole("status").getByText("A timer in etcd").waitFor();
  await inEveryLook(page);
  await page.keyboard.press("Escape");
  await button(page, "Let the lease expire").click();
  await announced(page, "That was a failover");
}

/** Plays the next question on one screen, and checks its steps on all of them. */
async function playQuestion(
  page: Page,
  player: Look,
  [question, guess, verdict]: (typeof guesses)[number],
): Promise<void> {
  await button(page, "Next lesson").click();
  await announced(page, question);
  assert.doesNotMatch(await page.locator("main:visible").innerText(), /Leader check/);
  await onEveryScreen(page, player, async ({ name }) => {
    for (const choice of await page.locator(".choice").all())
      assert.ok(await isAboveButtons(choice), `${name}: ${question}`);
  });
  if (typeof guess === "string") await button(page, guess).click();
  else await page.getByLabel("Your guess in seconds").fill(String(guess));
  if (player.isPhone || typeof guess === "number") await button(page, "See what happens").click();
  await playMoments(page, player);
  await announced(page, verdict);
  await onEveryScreen(page, laptop, async ({ name, viewport }) => {
    assert.ok(await isOnScreen(page.locator(".idea")), `${name}: ${question}`);
    assert.equal(await page.evaluate("document.documentElement.scrollWidth"), viewport.width);
  });
}

/** Checks that a phone shows the diagram's first node without scrolling. */
async function assertDiagramOnPhone(page: Page): Promise<void> {
  await onEveryScreen(page, laptop, async ({ isPhone }) => {
    const node = page.locator(".small-mechanism [data-node]").first();
    if (isPhone) assert.ok(await isAboveButtons(node), page.url());
  });
}

/** Takes the solution of the lesson whose verdict is shown. It adds the path's next part. */
async function solve(page: Page, partCount: number): Promise<void> {
  await page.locator("[data-part=next-step]", { hasText: "Now fix it" }).click();
  await assertDiagramOnPhone(page);
  await button(page, "Show a solution").click();
  await announced(page, "Solved.");
  await assertDiagramOnPhone(page);
  assert.equal(await page.locator(".parts-so-far .cluster-part").count(), partCount);
  const text = await page.locator(".step-text").innerText();
  for (const { part } of coreQuestions.slice(partCount).filter(({ part }) => !part.includes(" ")))
    assert.doesNotMatch(text, new RegExp(part, "i"), "a later lesson introduces it");
  await onEveryScreen(page, laptop, async ({ name }) =>
    assert.ok(await isAboveButtons(page.locator(".verdicts")), `${name}: the goals`),
  );
}

async function checkEnding(page: Page): Promise<void> {
  await announced(page, "What to deploy");
  const text = await page.locator("main").innerText();
  for (const expected of [
    ...coreQuestions.map(({ why }) => why),
    ...deployment.options,
    deployment.probe,
    deployment.command,
    "the watchdog and the fence have not run in production",
    "Should you run a cluster? Probably not.",
    "A real cluster belongs on Postgres.",
    "Postgres crashes or restarts",
    "You predicted 4 of 6",
  ])
    assert.ok(text.includes(expected), expected);
  assert.doesNotMatch(text, /share|you built|127\.0\.0\.1/i);
  assert.ok(await isOnScreen(page.getByRole("region", { name: "What it doesn't survive" })));
  await inEveryLook(page, async (name) => {
    assert.ok(await isOnScreen(page.getByRole("img", { name: "A proxy probes" })), name);
    assert.deepEqual(await findLayoutProblems(page), [], name);
  });
  assert.equal(await copyWith(page, "Copy the command"), deployment.command);
  for (const { title } of deploymentGuides) {
    const href = (await page.getByRole("link", { name: title }).getAttribute("href")) ?? "";
    assert.ok((await (await fetch(new URL(href, page.url()))).text()).includes(`# ${title}`), href);
  }
}

/** Returns the link to a score that the page offers once it has a public address. */
async function shareScore(page: Page): Promise<string> {
  const local = new URL(page.url());
  const progress = await page.evaluate("JSON.stringify({ ...localStorage })");
  await page.route("https://course.example/**", async (route) => {
    const url = new URL(new URL(route.request().url()).pathname, local).href;
    await route.fulfill({ response: await route.fetch({ url }) });
  });
  await page.goto(`https://course.example${local.pathname}#lesson=basics`);
  await page.evaluate(`Object.assign(localStorage, ${progress}); location.hash = "lessons"`);
  const link = await copyWith(page, "Copy link to share");
  await page.goto(local.href);
  await page.unrouteAll({ behavior: "ignoreErrors" });
  return new URL(new URL(link).pathname, local).href;
}

function testCorePath(site: Site): void {
  test("the core path leads from lesson 0 to what to deploy, and a score's link opens the path for a friend", async (t) => {
    const page = await site.visit("#lessons");
    await t.test("lesson 0", () => playBasics(page));
    for (const [index, row] of guesses.entries()) {
      const player = screens[index % screens.length] ?? laptop;
      await t.test(`${row[0]} (${player.name})`, async () => {
        await playQuestion(page, player, row);
        await solve(page, index + 1);
      });
    }
    await button(page, "See what to deploy").click();
    await checkEnding(page);

    const link = await shareScore(page);
    assert.match(link, /\/score-101011\.html$/);
    const html = await (await fetch(link)).text();
    assert.match(html, /og:title" content="How clusters fail: I got 4 of 6/);
    const [, image = ""] = /og:image" content="([^"]+)"/.exec(html) ?? [];
    assert.equal((await fetch(new URL(image, link))).status, 200);

    // Only the first guess counts, so answering again does not change the score.
    await page.locator("[data-part=score]").getByText("The leader loses power").click();
    await page.getByLabel("Your guess in seconds").fill("75");
    await button(page, "See what happens").click();
    await skipToAnswer(page);
    await button(page, "Skip the fix").click();
    await page.getByText("You predicted 4 of 6").waitFor();

    await page.evaluate("localStorage.clear()");
    await page.goto(link, { waitUntil: "commit" });
    await page.getByText("A friend got 4 of 6").waitFor();
    await page.getByRole("link", { name: "Start: Leader election" }).waitFor();
  });
}

function testEarlierVersions(site: Site): void {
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
    const store = (progress: Record<string, unknown>) => site.visitAfresh("#lessons", progress);
    const right = ["crash-or-goodbye", "two-leaders", "half-are-left", "timed-out", "which-price"];
    const page = await store({
      "leaderlab-first-guesses": [...right.map((name) => [name, true]), ["late-write", false]],
    });
    await page.getByText("You got 5 of 6 on the earlier core path").waitFor();
    await page.getByRole("link", { name: /A network partition.*guessed right/ }).waitFor();
    await page.getByRole("link", { name: "Continue: An HTTP health check" }).waitFor();

    const in080 = [
      "crash-or-goodbye",
      "pay-again",
      "two-leaders",
      "proxy-lies",
      "postgres-has-no-lock",
      "three-leaders",
    ];
    await store({ "leaderlab-first-guesses": in080.map((name) => [name, true]) });
    await page.getByText("You got 6 of 6 on the earlier core path").waitFor();
    await page.getByRole("link", { name: "Continue: A frozen leader wakes up" }).waitFor();

    const in050 = [...right.slice(0, 3), "pay-again", "etcd-away", "three-leaders"];
    await store({ "leaderlab-first-guesses": in050.map((name) => [name, true]) });
    await page.getByText("You got 6 of 6 on the earlier core path").waitFor();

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
