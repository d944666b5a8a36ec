import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { assertAccessible, drawn } from "../harness/every-look.ts";
import { announced, atMoment, button, useLessonPage } from "../harness/lesson-page.ts";
import { laptop } from "../harness/looks.ts";
import { needs, parts } from "../harness/required-part.ts";
import { compareShownParts } from "../harness/shown-parts.ts";

/** Two laptops, two phones, and a laptop and a monitor at 200 % zoom. */
const viewports = [
  [1440, 900],
  [1366, 650],
  [390, 844],
  [320, 568],
  [683, 325],
  [960, 470],
] as const;

/** Runs in the page, and lists the texts that are smaller than 12 px or leave their box. */
const findIllegibleTexts = `[
  ...document.querySelectorAll(".mechanism-grid :is(span, strong, code, b), :is(.lanes, .small-lanes) text"),
].filter((text) => text.checkVisibility() && text.textContent !== "").filter((text) => {
  const size = parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM?.().a ?? 1);
  const box = text.closest("[class*=-box], .mechanism, .timeline, .small-lanes").getBoundingClientRect();
  const { left, right, top, bottom } = text.getBoundingClientRect();
  return size < 11.95 || left < box.left - 1 || right > box.right + 1 || top < box.top - 1 || bottom > box.bottom + 1;
}).map((text) => text.textContent)`;

describe("the drawing of a cluster", needs(parts.chromium), () => {
  const site = useLessonPage(laptop);

  async function openMoment(lesson: string, number: number) {
    const hash = `#lesson=${lesson}`;
    const isOpen = site.page.url().endsWith(hash);
    const page = await site.visit(hash);
    // Going to the current URL does not open the lesson again.
    if (isOpen) await page.keyboard.press("r");
    await page.locator("body:not([data-loading]) .step[data-phase=guess]").waitFor();
    await button(page, "Skip the guess").click();
    await atMoment(page, 1);
    for (let next = 2; next <= number; next++) {
      await page.keyboard.press("n");
      await atMoment(page, next);
    }
    return page;
  }

  test("a click on a probe shows its command, output and exit code in the node's state", async () => {
    const page = await site.visit("#nodes=4&seed=1&do=10s.kill.lnd-3,10s.pause.lnd-4&at=12s");
    const dialog = page.getByRole("dialog");
    for (const [name, result] of [
      [/^ready.*lnd-1/, /Exit code 0.*"SERVER_ACTIVE"/s],
      [/^not ready.*lnd-2/, /Exit code 1.*"WAITING_TO_START"/s],
      [/^not ready.*lnd-3/, /connection refused.*Exit code 1/s],
      [/^not ready.*lnd-4/, /deadline exceeded.*Exit code 1 after \d+ s/s],
    ] as const) {
      await button(page, name).click();
      await dialog.filter({ hasText: "$ lncli state | grep", hasNotText: "Running" }).waitFor();
      assert.match(await dialog.innerText(), result);
      await page.keyboard.press("Escape");
    }
    await button(page, /1st in line/).click();
    assert.match(await dialog.innerText(), /[\da-f]+ +lnd-1.*leader-session-ttl=60/s);
    await page.keyboard.press("Escape");
    await button(page, /^Database/).press("Enter");
    assert.match(await dialog.innerText(), /in etcd.*macaroons.*lnd-1: can write/s);
    await assertAccessible(page, "the database");
    await page.keyboard.press("Escape");
  });

  test("an old leader's write lands, unless the fence refuses it", async () => {
    for (const [fence, outcome] of [
      [0, "landed"],
      [1, "refused"],
    ]) {
      const faults = "do=10s.pause.lnd-1,45s.resume.lnd-1";
      const page = await site.visit(`#fence=${fence}&ttl=20s&seed=1&${faults}&at=46s`);
      await button(page, "Try a write").click();
      await page.locator(`[data-shows="lnd-1.write"][data-state~=${outcome}]`).waitFor();
      assert.match(page.url(), /46s\.write\.lnd-1/);
    }
  });

  test("countdowns are withheld until the reader has guessed", async () => {
    const page = await site.visit("#lesson=crash-or-goodbye");
    await announced(page, "How long");
    const drawing = page.getByRole("region", { name: "The cluster" });
    await drawing.locator("[data-node=lnd-1][data-look=dead]").waitFor();
    assert.doesNotMatch((await drawing.textContent()) ?? "", /\d s left|answered/);
    assert.equal(await page.locator(".countdown").count(), 0);
    await button(page, "Skip the guess").click();
    await atMoment(page, 1);
    assert.match((await drawing.textContent()) ?? "", /\d s left/);
    assert.ok((await page.locator(".countdown").count()) > 0);
  });

  test("a screen reader learns that a session is dead while etcd holds its lease", async () => {
    const page = await openMoment("three-leaders", 5);
    const row = page.getByRole("listitem").filter({ hasText: /^lnd-2: / });
    assert.match(
      (await row.textContent()) ?? "",
      /Session: 0 s: dead\..* lost\..*backoff.*number 1 in line, lease: 7\d s left\.$/,
    );
    await assertAccessible(page, "three-leaders");
    await page.emulateMedia({ colorScheme: "dark" });
    await assertAccessible(page, "three-leaders in dark mode");
    await page.emulateMedia({ colorScheme: "light" });
  });

  test("the check of a moment reports parts that are missing, hidden or in another state", async () => {
    const page = await openMoment("frozen", 1);
    await page.setViewportSize({ width: 390, height: 844 });
    await drawn(page);
    const shows = {
      "lnd-1": "leader",
      "lnd-2": "standby",
      "lnd-2.leaderCheck": "off",
      "lnd-2.backoff": "waiting",
    };
    assert.deepEqual(await compareShownParts(page, shows), [
      "lnd-1 is frozen, not leader",
      "lnd-2 is not emphasized",
      "lnd-2.leaderCheck is hidden or scrolled away",
      "lnd-2.backoff is not drawn",
      ...["channel", "alice", "lnd-1.watchdog", "lnd-1.value"].map(
        (part) => `${part} is emphasized, but not named`,
      ),
    ]);
  });

  for (const [lesson, moment] of [
    ["three-leaders", 4],
    ["pay-again", 3],
    ["frozen", 3],
    ["its-etcd-answers", 3],
    ["proxy-lies", 2],
  ] as const) {
    test(`${lesson}: no text is smaller than 12 px or leaves its box`, async () => {
      const page = await openMoment(lesson, moment);
      for (const [width, height] of viewports) {
        await page.setViewportSize({ width, height });
        await drawn(page);
        assert.deepEqual(await page.evaluate(findIllegibleTexts), [], `${width}x${height}`);
      }
      assert.deepEqual(site.errors, []);
    });
  }
});
