import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { createRealClock } from "@leaderlab/clock";
import type { Page } from "playwright-core";
import { openPage } from "../harness/browser.ts";
import { clickAgain, doubleClick, type LabPage, openLabPage } from "../harness/lab-page.ts";
import { needs, parts } from "../harness/required-part.ts";

const options = { ...needs(parts.chromium), timeout: 600_000 };

/** Returns a function that lists the page's requests for a change since its last call. */
function recordChanges(page: Page): () => Promise<readonly string[]> {
  const paths: string[] = [];
  page.on("request", (request) => {
    if (request.method() !== "GET") paths.push(new URL(request.url()).pathname.slice(5));
  });
  return async () => {
    // Requests are reported in order, so this one comes after any that a click has caused.
    await page.evaluate(`fetch("api/time").then(() => {})`);
    return paths.splice(0);
  };
}

describe("one gesture acts once in Develop", options, () => {
  let lab: LabPage;
  let takeChanges: ReturnType<typeof recordChanges>;
  const row = (text: string | RegExp) => lab.page.getByRole("row").filter({ hasText: text });
  before(async () => {
    lab = await openLabPage("#develop", "--nodes=1", "--ttl=10m");
    takeChanges = recordChanges(lab.page);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  async function hold(...amounts: readonly number[]): Promise<void> {
    for (const satoshis of amounts) {
      const { invoice } = await lab.api("invoices", { satoshis, outcome: "hold" });
      await lab.api("invoices/pay", { invoice, from: "lnd" });
      await row(new RegExp(`${satoshis}Held`)).waitFor();
    }
    await takeChanges();
  }

  for (const [verb, first, second, result] of [
    ["Settle", 111, 112, "Succeeded"],
    ["Cancel", 113, 114, "Failed"],
  ] as const) {
    test(`a double click on ${verb} leaves the next payment alone`, async () => {
      await lab.page.mouse.move(0, 0);
      // For a moment after a click, the list puts new rows last. This test needs the newest one first.
      await lab.page.reload();
      await hold(first, second);
      await doubleClick(lab.button(verb).first(), () => row(`${second}${result}`).waitFor());
      assert.deepEqual(await takeChanges(), [`invoices/${verb.toLowerCase()}`]);
    });
  }

  test("the list keeps its order while the pointer is on a button", async () => {
    const pay = row("Older").getByRole("button", { name: "Pay" });
    await lab.api("invoices", { payee: "lnd", satoshis: 5, memo: "Older" });
    await pay.hover();
    const readTop = async () => (await pay.boundingBox())?.y ?? assert.fail();
    const top = await readTop();
    await lab.api("invoices", { payee: "lnd", satoshis: 6, memo: "Newer" });
    await row("Newer").waitFor();
    // The last row has no border, so it moves by a fraction of a pixel when another follows it.
    assert.ok(Math.abs((await readTop()) - top) < 1);
    await lab.page.mouse.move(0, 0);
    await lab.page.locator('tr:has-text("Newer") + tr:has-text("Older")').waitFor();
  });

  test("a double click on Pay, Mine, Stop or Create acts once", async () => {
    const { button, see, page } = lab;
    await takeChanges();
    await doubleClick(button("Pay").first(), () => row(/Newer.*Paid/).waitFor());
    await doubleClick(button("Mine 6 blocks"), () => see(/^Mined block/));
    await button(/^Node alice/).click();
    await doubleClick(button("Stop"), () => see("Stopped alice."));
    assert.deepEqual(await takeChanges(), ["invoices/pay", "chain/mine", "nodes/alice/stop"]);
    await clickAgain(button("Start"));
    await button(/^Node alice: ready/).waitFor();
    await button("Create an invoice").click();
    await doubleClick(button("Create"), () => button("Copy invoice").waitFor());
    assert.deepEqual(await takeChanges(), ["nodes/alice/start", "invoices"]);
    await page.keyboard.press("Escape");
  });

  test("two quick clicks act once, even if the browser does not count them", async () => {
    const { x, y } = (await lab.button("Mine 1 block").boundingBox()) ?? assert.fail();
    const session = await lab.page.context().newCDPSession(lab.page);
    const click = { x: x + 9, y: y + 9, button: "left", clickCount: 1 } as const;
    const startSeconds = createRealClock().unixNow() / 1000;
    const send = async (timestamp: number) => {
      for (const type of ["mousePressed", "mouseReleased"] as const)
        await session.send("Input.dispatchMouseEvent", { ...click, type, timestamp });
    };
    const { height } = await lab.api("connections");
    await send(startSeconds);
    await lab.see(`Mined block ${height + 1}.`);
    await send(startSeconds + 0.4);
    assert.deepEqual(await takeChanges(), ["chain/mine"]);
  });

  test("holding Enter on a payment's button pays once", async () => {
    const { keyboard } = lab.page;
    await lab.button(/^Send a payment/).focus();
    await keyboard.down("Enter");
    await lab.see(/^Paid 10,000 sat/);
    await takeChanges();
    await keyboard.down("Enter");
    await keyboard.up("Enter");
    assert.deepEqual(await takeChanges(), []);
  });

  test("a press does nothing if its button changes its meaning before the release", async () => {
    const { mouse } = lab.page;
    await lab.button(/^Receive a payment.*Older/).hover();
    await mouse.down();
    await lab.api("invoices", { payee: "lnd", satoshis: 77_777, memo: "Other" });
    await lab.button(/^Receive a payment.*Other/).waitFor();
    await mouse.up();
    assert.deepEqual(await takeChanges(), []);
  });
});

describe("one gesture acts once in Live", options, () => {
  let lab: LabPage;
  let takeChanges: ReturnType<typeof recordChanges>;
  const main = (hasText: string) =>
    lab.page.locator(".first-step:not([aria-disabled=true])", { hasText });
  const looks = (node: string, look: string) =>
    lab.page.locator(`[data-node="${node}"][data-look="${look}"]`).waitFor();
  before(async () => {
    lab = await openLabPage("#live");
    takeChanges = recordChanges(lab.page);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  test("a double click on the main button neither repeats it nor takes the next step", async () => {
    await main("Kill lnd-1").dblclick();
    await doubleClick(main("Start lnd-1"), () => main("Kill lnd-2").waitFor());
    assert.deepEqual(await takeChanges(), ["nodes/lnd-1/kill", "nodes/lnd-1/start"]);
  });

  for (const [key, verb, node, next] of [
    ["k", "kill", "lnd-2", "lnd-3"],
    ["s", "stop", "lnd-3", "lnd-1"],
  ] as const) {
    test(`pressing ${key} again after a failover starts the node`, async () => {
      await main(`Kill ${node}`).waitFor();
      await lab.page.keyboard.press(key);
      await looks(next, "leads");
      await lab.page.keyboard.press(key);
      await looks(node, "waits");
      assert.deepEqual(await takeChanges(), [`nodes/${node}/${verb}`, `nodes/${node}/start`]);
    });
  }

  test("after a reload, a frozen node can still be unfrozen", async () => {
    await lab.api("nodes/lnd-3/pause", {});
    await lab.page.reload();
    await looks("lnd-3", "frozen");
    await lab.button("Other faults").click();
    await lab.button(/^Unfreeze lnd-3.*F$/).waitFor();
    await lab.page.keyboard.press("f");
    assert.deepEqual(await takeChanges(), ["nodes/lnd-3/resume"]);
  });
});

test(
  "a double click acts once in the course and the simulator, but zooms twice",
  options,
  async () => {
    await using lab = await openLabPage("#seed=1&at=20s", "--nodes=0");
    const { page } = lab;
    const deed = (name: string) => page.locator(`[data-deed="${name}"]`);
    await doubleClick(deed("pause lnd-1"), () => deed("resume lnd-1").waitFor());
    await deed("cut etcd").click();
    await deed("heal etcd").waitFor();
    assert.equal(await deed("resume lnd-1").count(), 1);
    await page.evaluate(
      `addEventListener("click", () => (window.clicks = (window.clicks ?? 0) + 1))`,
    );
    await lab.button("Zoom in").dblclick();
    assert.equal(await page.evaluate("clicks"), 2);

    await using lesson = await openPage(page.url().replace(/#.*/, "#lesson=crash-or-goodbye"));
    await lesson.page.evaluate(
      `addEventListener("click", () => (window.clicks = (window.clicks ?? 0) + 1))`,
    );
    await lesson.page.getByRole("button", { name: /^Skip the guess/ }).dblclick();
    assert.equal(await lesson.page.evaluate("clicks"), 1);
  },
);
