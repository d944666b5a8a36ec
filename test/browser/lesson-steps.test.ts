import assert from "node:assert/strict";
import { join } from "node:path";
import { afterEach, test } from "node:test";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { drawn, inEveryLook } from "../harness/every-look.ts";
import {
  announced,
  atMoment,
  button,
  copyWith,
  holdBack,
  isOnScreen,
  skipToAnswer,
  useLessonPage,
  withFrozenClock,
} from "../harness/lesson-page.ts";
import { describeInLooks, type Look } from "../harness/looks.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

/** Checks a screen in every look. The laptop's suite does that, so the phone's checks only its own. */
function checkScreen(
  page: Page,
  look: Look,
  check = async (_name: string): Promise<void> => {},
): Promise<void> {
  return look.isPhone ? check(look.name) : inEveryLook(page, check);
}

/** Checks that a step's heading and its single primary button are visible. */
async function assertStepFits(page: Page, next: string, message = next): Promise<void> {
  assert.ok(await isOnScreen(page.locator("[data-part=step-heading]")), message);
  assert.ok(await isOnScreen(page.locator("[data-part=next-step]", { hasText: next })), message);
  assert.equal(await button(page, "Break …").count(), 0, message);
}

function checkStep(page: Page, look: Look, next: string): Promise<void> {
  return checkScreen(page, look, (name) => assertStepFits(page, next, name));
}

/** Returns everything that the page has stored, as JSON. */
function readProgress(page: Page): Promise<string> {
  return page.evaluate("JSON.stringify({ ...localStorage })");
}

describeInLooks("learning on the page", (look) => {
  const site = useLessonPage(look);
  afterEach(() => assert.deepEqual(site.errors, []));
  // A test runs on both devices only if it takes different steps on them.
  const onLaptop = (name: string, run: () => Promise<void>) => look.isPhone || test(name, run);
  const onPhone = (name: string, run: () => Promise<void>) => look.isPhone && test(name, run);

  onLaptop(
    "the first question needs no page.js, keeps an early click, and is explained without the simulator",
    async () => {
      await site.page.route("**/simulation.js", () => {});
      const release = await holdBack(site.page, "page.js");
      const page = await site.visit("");
      await page
        .getByRole("heading", { name: "Both think they're the leader. For how long?" })
        .waitFor();
      await inEveryLook(page, async (name) =>
        assert.ok(await isOnScreen(button(page, "About 43 seconds")), name),
      );
      await button(page, "About 8 seconds").click();
      await page.getByRole("progressbar", { name: "Loading" }).waitFor();
      release();
      await announced(page, "For 43 seconds. You guessed 8.");
      await inEveryLook(page);
      await button(page, "Why?").click();
      assert.match(await skipToAnswer(page), /You guessed 8 s\. It took 43\.\d s/);
      assert.match(page.url(), /#lesson=two-leaders$/);
      assert.equal(await readProgress(page), "{}", "the guess is not scored");

      await page.goBack();
      await page.emulateMedia({ reducedMotion: "no-preference" });
      await button(page, "About 43 seconds").click();
      await announced(page, "You were right.");
      await page.keyboard.press("n");
      assert.match(await skipToAnswer(page), /Right: it took/);
      await page.unrouteAll({ behavior: "ignoreErrors" });
    },
  );

  test("the latest navigation wins over a slower one, and keys pressed in the meantime still apply", async () => {
    await site.page.goto("about:blank");
    const release = await holdBack(site.page, "simulation.js");
    const page = await site.visit("#nodes=5&seed=1");
    await page.getByText("Loading the simulator …").waitFor();
    await site.visit("#lesson=which-price");
    await page.getByRole("heading", { name: "The shop asks etcd-3" }).waitFor();
    const progress = page.getByRole("progressbar", { name: "Loading" });
    await checkScreen(page, look, () => progress.waitFor());
    // On a phone, a choice must be confirmed.
    await page.keyboard.type(look.isPhone ? "2n" : "2");
    release();
    assert.equal(
      await skipToAnswer(page),
      "You guessed “An error”. The answer: 10, the old price.",
    );
    assert.equal(await page.locator("[data-node]:visible").count(), 2);
  });

  onLaptop("a key breaks a cluster that was still loading when it was pressed", async () => {
    await site.page.goto("about:blank");
    const release = await holdBack(site.page, "page.js");
    const page = await site.visit("#seed=1");
    await page.getByRole("progressbar").waitFor();
    await page.keyboard.press("k");
    release();
    await page.locator('[data-node="lnd-1"][data-look=dead]').waitFor();
  });

  onLaptop(
    "a fix after the landing page's question uses custom settings, keeps the explanation and costs no point",
    async () => {
      const page = await site.visitAfresh("");
      await button(page, "About 43 seconds").click();
      await announced(page, "You were right.");
      await button(page, "Why?").click();
      await skipToAnswer(page);
      const explanation = await page.locator(".step-text").textContent();
      await button(page, "Now fix it").click();
      await page.getByText("With your own settings").click();
      await page.getByLabel("Lines of your lnd.conf").fill("alias=bob");
      await button(page, "Run again").click();
      await page.getByText("Your lnd.conf has no election timings").waitFor();
      await page
        .getByLabel("Lines of your lnd.conf")
        .fill(
          "cluster.leader-session-ttl=30\r\n[healthcheck]\r\nhealthcheck.leader.interval=10s\r\n",
        );
      await button(page, "killed by a script").click();
      await button(page, "Run again").click();
      await announced(page, "Solved.");
      assert.doesNotMatch(await readProgress(page), /first-guesses/);
      assert.equal(await page.locator(".moments").count(), 0);
      await button(page, "Try other settings").click();
      await button(page, "Back to the explanation").click();
      await announced(page, "Right: it took");
      assert.equal(await page.locator(".step-text").textContent(), explanation);
      await inEveryLook(page, async (name) =>
        assert.match(
          (await page.locator(".step-text").textContent()) ?? "",
          /= 43\.0\ss.*\+8\ss: lnd-1.s leader check times out/s,
          name,
        ),
      );
      await page.locator(".moments button", { hasText: "leader check times out" }).click();
      const keyless = '[data-node="lnd-1"][data-look=keyless]';
      await page.locator(keyless).filter({ visible: true }).waitFor();
    },
  );

  test("each step focuses its heading and has one button to the next step", async () => {
    const page = await site.visitAfresh("#lesson=crash-or-goodbye");
    await announced(page, "How long are payments down?");
    assert.equal(await page.locator(".guess").count(), 0, "no flag before a guess");
    assert.ok(await button(page, "See what happens").isDisabled());
    await checkStep(page, look, "See what happens");
    await page.getByLabel("Your guess in seconds").fill("90");
    await button(page, look.isPhone ? "See what happens" : "▶ Play").click();
    await atMoment(page, 1);
    await checkStep(page, look, "Continue");
    assert.match(await skipToAnswer(page), /You guessed 90 s\. Right, roughly: it took 74/);
    await assertStepFits(page, "Now fix it");
    await button(page, "Now fix it").click();
    if (!look.isPhone) {
      await button(page, "180s").click();
      await button(page, "Run again").click();
      await announced(page, "Not yet.");
      await page.getByText(/at most 50\ss \(down for 2 min/).waitFor();
      await checkStep(page, look, "Run again");
    }
    await button(page, "45s").click();
    await button(page, "Run again").click();
    await announced(page, "Solved.");
    assert.match(await page.locator(".step .harm").innerText(), /Downtime: 7\d\.\d s → 4\d\.\d s/);
    assert.match(await readProgress(page), /solved-lessons.*crash-or-goodbye/);
    await checkStep(page, look, "Next lesson: A network partition");
    await button(page, "Next lesson").click();
    await announced(page, "What stops lnd-1?");
  });

  onLaptop(
    "playback travels to each moment and waits there, and the keys move between moments",
    async () => {
      const page = await site.visit("#lesson=lock-of-six-seconds");
      await announced(page, "worker-2");
      await page.emulateMedia({ reducedMotion: "no-preference" });
      await button(page, "Skip the guess").click();
      await atMoment(page, 1);
      const upcoming = page.getByText("Still to come");
      await page.keyboard.press("Space");
      await atMoment(page, 2);
      await drawn(page);
      await page.getByText("Paused at moment 2 of 4").waitFor();
      assert.equal(await upcoming.count(), 2);

      await withFrozenClock(page, async () => {
        await button(page, "Continue").click();
        await page.getByText("Playing to moment 3 of 4").waitFor();
        assert.equal(await upcoming.count(), 2);
        assert.equal(await page.locator("[data-emphasis], [data-quiet]").count(), 0);
        // A second Continue cuts the travel short, and Space does not also click the focused button.
        await page.keyboard.press("Space");
        await atMoment(page, 3);
      });
      await button(page, /^leader$/).click();
      await page.getByRole("status").getByText("etcd's members have elected").waitFor();
      await page.keyboard.press("ArrowLeft");
      await atMoment(page, 2);
      assert.ok(await page.locator("[data-part=definition]").isHidden());
      assert.equal(await upcoming.count(), 1);
      await button(page, "Start again").click();
      await atMoment(page, 1);
      assert.equal(await upcoming.count(), 3);

      for (const _ of [2, 3, 4, "verdict"]) await page.keyboard.press("ArrowRight");
      await announced(page, "It took");
      await page.locator(".moments button").last().click();
      await atMoment(page, 4);
    },
  );

  onPhone("on a phone the small timeline takes the guess and pauses the run", async () => {
    const page = await site.visit("#lesson=crash-or-goodbye");
    await announced(page, "How long are payments down?");
    await page.setViewportSize({ width: 390, height: 667 });
    await page.emulateMedia({ reducedMotion: "no-preference" });
    const lanes = page.locator(".small-lanes svg");
    await lanes.getByText("30 s").click();
    await button(page, "5 s more").click();
    await button(page, "See what happens").click();
    await atMoment(page, 1);
    await page.getByText("Your guess: 35 s").waitFor();
    await withFrozenClock(page, async () => {
      await button(page, "Continue").click();
      await page.getByText("Playing to moment 2").waitFor();
      await lanes.click();
      await page.getByText(/^Paused (at moment 1|before moment 2)/).waitFor();
    });
    assert.doesNotMatch(await page.locator("body").innerText(), /Space/);
    await button(page, "Skip to the answer").click();
    const [took] = /\d+\.\d s/.exec(await announced(page, "It took")) ?? [];
    await lanes.getByText(`downtime: ${took}`).waitFor();
    await page.locator('[data-node="lnd-2"][data-look=leads]').waitFor();
    // A phone has no Present button, but may be connected to a keyboard and a projector.
    await page.keyboard.press("p");
    await page.setViewportSize({ width: 1920, height: 1080 });
    await button(page, "Leave").click();
    await button(page, /^More$/).waitFor();
  });

  onLaptop(
    "the picture does not answer the question, and a phone shows no service during an outage",
    async () => {
      const page = await site.visit("#lesson=documented-probe");
      await announced(page, "does this probe pass?");
      assert.doesNotMatch(await page.locator("main:visible").innerText(), /downtime|invoices fail/);
      await page.setViewportSize({ width: 390, height: 844 });
      await page.locator(".small-mechanism").waitFor();
      await button(page, "In none").click();
      await button(page, "See what happens").click();
      assert.match(await skipToAnswer(page), /Right\./);
      await page.locator(".small-lanes").getByText("downtime").waitFor();
      // No request reaches the leader, so it is not the one that fails.
      await page.locator('[data-node="lnd-1"][data-look=leads]').waitFor();
    },
  );

  onLaptop(
    "Present shows question, choices and verdict, and digits and N lead through a lesson",
    async () => {
      const page = await site.visit("#lesson=half-are-left");
      await announced(page, "What happens to payments");
      await button(page, /^More$/).click();
      await button(page, "Present").click();
      await inEveryLook(page, async (name) =>
        assert.ok(await isOnScreen(button(page, "They stop")), name),
      );
      await page.setViewportSize({ width: 1920, height: 1080 });
      await drawn(page);
      const drawingTop = async () => (await page.locator(".mechanism").boundingBox())?.y;
      await page.keyboard.press("1");
      await atMoment(page, 1);
      const top = await drawingTop();
      await page.keyboard.type("nnnn");
      await button(page, "They carry on ✕ wrong").waitFor();
      await button(page, "every node ✓ right").waitFor();
      assert.equal(await drawingTop(), top);
      await inEveryLook(page);
      await button(page, "Now fix it").click();
      await button(page, "5 members").click();
      await page.keyboard.press("n");
      await announced(page, "Solved.");
      await button(page, "Leave").click();
      await button(page, /^More$/).waitFor();
    },
  );

  onLaptop(
    "a wrongly answered question returns after a week, until it is answered correctly",
    async () => {
      await site.visit("#lessons");
      await site.page.evaluate(
        `localStorage.clear(); localStorage["leaderlab-solved-lessons"] = '["frozen","crash-or-goodbye"]'`,
      );
      const page = await site.visit("#lesson=crash-or-goodbye");
      const again = page.getByRole("region", { name: "Time to review" });
      const guess = async (seconds: string) => {
        await announced(page, "How long are payments down?");
        await page.getByLabel("Your guess in seconds").fill(seconds);
        await page.keyboard.press("n");
        await skipToAnswer(page);
        await page.getByRole("link", { name: "← Lessons" }).click();
        await page.locator("[data-lesson=frozen] .tick").waitFor({ state: "attached" });
      };
      const passDays = async (days: number) => {
        await page.evaluate(`{
        const value = performance.timeOrigin + ${days} * 86400000;
        Object.defineProperty(performance, "timeOrigin", { value, configurable: true });
      }`);
        await page.keyboard.press("r");
        await drawn(page);
      };
      await guess("1");
      await passDays(6);
      assert.equal(await again.count(), 0);
      await passDays(1);
      await inEveryLook(page, async (name) => assert.ok(await isOnScreen(again), name));
      await again.getByRole("link", { name: "The leader loses power" }).click();
      await guess("75");
      assert.equal(await again.count(), 0);
    },
  );

  onLaptop(
    "a link to an unknown lesson, or to a question without an answer, shows an error",
    async () => {
      for (const [hash, hasText] of [
        ["#lesson=gone", "There is no lesson “gone”."],
        ["#seed=1&ask=constructor", "ask must be one of invoice, "],
        ["#nodes=1&at=5s&ask=who-exits", "does not answer its question"],
      ] as const) {
        await (await site.visit(hash)).getByRole("alert").filter({ hasText }).waitFor();
      }
    },
  );

  test("a moment becomes a question, as a link and, on a local address, as one file", async () => {
    using folder = temporaryFolder();
    const page = await site.visit("#seed=1&do=66s.cut.lnd-1:etcd&at=70s");
    await page.locator("[data-look=failing]").waitFor();
    await button(page, "Copy link").click();
    await page.locator("dialog .main", { hasText: "Save one HTML file" }).waitFor();
    await page.keyboard.press("Escape");

    const sentence = "A cut </script><b>cable</b> & 100%.";
    await button(page, look.isPhone ? /^Save$/ : /^More$/).click();
    await button(page, look.isPhone ? "A quiz about this moment" : "Turn this into a quiz").click();
    await page.getByLabel("What has happened").fill(sentence);
    await checkScreen(page, look);
    const link = await copyWith(page, "Copy the link anyway");
    await page.getByLabel("Your question").selectOption("Which node becomes leader next?");
    const download = page.waitForEvent("download");
    await button(page, "Save one HTML file").click();
    const file = join(folder.path, "question.html");
    await (await download).saveAs(file);

    await page.goto(pathToFileURL(file).href);
    await announced(page, `${sentence} Which node becomes leader next?`);
    if (look.isPhone) {
      await button(page, "lnd-3").click();
      await button(page, "See what happens").click();
    } else await page.locator('[data-node="lnd-3"]').click();
    await announced(page, "You guessed “lnd-3”. The answer: lnd-2.");

    await page.goto(link);
    await announced(page, `${sentence} How long until the service recovers?`);
    await page.getByLabel("Your guess in seconds").fill("52");
    await button(page, "See what happens").click();
    await announced(page, /Right: it took 5[5-7]\.\d s/);
    await checkStep(page, look, "Open in the simulator");
  });
});
