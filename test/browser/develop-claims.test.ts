import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { clickAgain, type LabPage, openLabPage } from "../harness/lab-page.ts";
import { needs, parts } from "../harness/required-part.ts";

const options = { ...needs(parts.chromium), timeout: 600_000 };

/** Waits for the result of a one-click payment, and returns it. */
async function readResult({ page }: LabPage): Promise<string> {
  const result = page.locator("[data-part=payment-result] .result");
  return result.filter({ hasNotText: "Working" }).innerText();
}

describe("what Develop says about money", options, () => {
  let lab: LabPage;
  before(async () => {
    lab = await openLabPage("#develop", "--nodes=1", "--ttl=10m");
  });
  after(() => lab?.[Symbol.asyncDispose]());

  test("a lost request paid nothing, although another payment is stuck", async () => {
    await lab.api("payments/fail-next", { reason: "stuck" });
    await lab.button(/^Send a payment/).click();
    await lab.see("The payee is holding it");
    await lab.page.route("**/invoices/pay", (route) => route.abort(), { times: 1 });
    await lab.button(/^Receive a payment/).click();
    await lab.see("The payment was interrupted");
    const result = await readResult(lab);
    await lab.button("Settle").click();
    await lab.see("Succeeded");
    assert.match(result, /Nothing was paid/);
  });

  test("a node's name is paid with a keysend, whose amount the dialog asks for", async () => {
    await lab.button("Paste an invoice").click();
    try {
      await lab.page.getByRole("textbox", { name: "Invoice" }).fill("alice");
      await lab.page.keyboard.press("Enter");
      await lab.see("the amount to pay");
      assert.equal(await lab.page.getByLabel("Amount to pay, sat").count(), 1);
    } finally {
      await lab.page.keyboard.press("Escape");
    }
  });

  test("a channel that is refused changes nothing, and says how much can be pushed", async () => {
    await lab.api("peers", { name: "bob" });
    await lab.button(/^Node bob/).click();
    await lab.button("Open channel").click();
    const { height } = await lab.api("connections");
    await lab.page.getByLabel("Capacity, sat").fill("100,000");
    await lab.page.getByLabel("Push amount, sat").fill("99,500");
    await lab.button("Open").click();
    const refusal = await lab.page.locator(".result.problem").innerText();
    await lab.button("Cancel").click();
    assert.equal((await lab.api("connections")).height, height);
    assert.match(refusal, /push at most 98,069 sat/);
    const order = { from: "bob", to: "alice", capacity: 100_000 };
    await assert.rejects(lab.api("channels", { ...order, pushed: 98_070 }), /at most 98,069/);
    await lab.api("channels", { ...order, pushed: 98_069 });
  });

  test("after a peer's force close, your share is in the wallet only", async () => {
    await lab.button(/^Node alice/).click();
    await lab.button(/^With lnd-1/).click();
    await lab.button("Force close").click();
    await lab.see("is force-closing");
    await lab.button(/^Mine 6/).click();
    const channel = lab.button(/^Channel: .*needs 1,?\d{3} blocks/);
    assert.match(String(await channel.getAttribute("aria-label")), /lnd-1 has 0 sat/);
  });

  test("the button that ends a force close mines over 1,000 blocks", async () => {
    await clickAgain(lab.button(/^Mine 1,?\d{3} blocks/));
    await lab.see(/Mined block \d{4}|Cannot mine/);
    assert.equal(await lab.page.getByText("Cannot mine").count(), 0);
  });
});

describe("what Develop says about a payment during a failover", options, () => {
  test("a payment that never began says so, also once a standby has taken over", async () => {
    await using lab = await openLabPage("#develop", "--ttl=10m");
    const { invoice } = await lab.api("invoices", { payee: "lnd", satoshis: 21, memo: "Order 1" });
    const receive = lab.button(/^Receive a payment.*Order 1/);
    await lab.page.route("**/invoices/pay", async (route) => {
      await lab.api("nodes/lnd-1/kill", {});
      await route.continue();
    });
    await receive.click();
    await readResult(lab);
    const [{ lease }] = (await lab.api("snapshot")).queue;
    await lab.api(`etcd/leases/${lease}`, undefined, "DELETE");
    await lab.see("lnd-2 leads");
    const result = await lab.page.locator("[data-part=payment-result]").innerText();
    assert.match(result, /Nothing was paid/);
    assert.equal((await lab.api("invoices/lookup", { invoice })).state, "open");
    await receive.waitFor();
  });

  test("a payment whose reply hangs on a frozen leader ends when a standby has it", async () => {
    await using lab = await openLabPage("#develop", "--ttl=3s");
    await lab.page.route("**/invoices/pay", async (route) => {
      await route.fetch();
      await lab.api("nodes/lnd-1/pause", {});
    });
    await lab.button(/^Send a payment/).click();
    await lab.see("lnd-2 leads");
    await lab.see("Succeeded");
    await lab.page.getByText("went through").waitFor({ timeout: 20_000 });
  });
});
