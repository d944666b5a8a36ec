import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { runToEnd } from "../harness/child-process.ts";
import { copyWithButton } from "../harness/clipboard.ts";
import { clickAgain, type LabPage, openLabPage } from "../harness/lab-page.ts";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { needs, parts } from "../harness/required-part.ts";

const options = { ...needs(parts.chromium), timeout: 600_000 };

const lncli = async ({ page }: LabPage, ...args: readonly string[]) => {
  const api = `--api=${new URL(page.url()).origin}`;
  return JSON.parse(
    (await runToEnd([process.execPath, leaderlabBin, "lncli", api, ...args])).output,
  );
};

describe("a message in Develop changes with its cause", options, () => {
  let lab: LabPage;
  const result = (text: string | RegExp) =>
    lab.page.locator("[data-part=payment-result]").getByText(text).waitFor();
  const send = () => clickAgain(lab.button(/^Send a payment/));
  const gone = (text: string | RegExp) => lab.page.getByText(text).waitFor({ state: "detached" });
  before(async () => {
    lab = await openLabPage("#develop", "--nodes=1", "--ttl=10m");
  });
  after(() => lab?.[Symbol.asyncDispose]());

  test("a payment whose reply was lost says that it went through", async () => {
    await lab.page.route("**/invoices/pay", (route) => route.fetch().then(() => route.abort()), {
      times: 1,
    });
    await send();
    await result(/went through.*10,000 sat/);
  });

  test("a payment whose request was lost says that nothing was paid", async () => {
    await lab.page.route("**/invoices/pay", (route) => route.abort(), { times: 1 });
    await send();
    await result(/Nothing was paid/);
  });

  test("an interrupted payment is recognized whatever the lab's words are", async () => {
    const reply = { status: 409, json: { error: "other words", isInterrupted: true } };
    await lab.page.route(
      "**/invoices/pay",
      (route) => route.fetch().then(() => route.fulfill(reply)),
      { times: 1 },
    );
    await send();
    await result(/went through|Other words/);
    assert.equal(await lab.page.getByText("Other words").count(), 0);
  });

  test("the result of a held payment follows it to its end", async () => {
    await lab.api("payments/fail-next", { reason: "stuck" });
    await send();
    await result(/The payee is holding it/);
    await lab.button("Settle").click();
    await result(/^Paid 10,000 sat/);
  });

  test("the pay dialog forgets the result of the previous invoice", async () => {
    const create = async () => (await lab.api("invoices", { payee: "lnd", satoshis: 15 })).invoice;
    const field = lab.page.getByRole("textbox", { name: "Invoice" });
    await lab.button("Paste an invoice").click();
    await field.fill(await create());
    await field.press("Enter");
    await lab.button("Copy preimage").waitFor();
    await field.fill(await create());
    await gone(/^Paid 15 sat/).finally(() => lab.page.keyboard.press("Escape"));
  });

  test("a paid AMP invoice is shown as paid, and only your own invoices are counted", async () => {
    await lncli(lab, "addinvoice", "--amt=300", "--amp", "--memo=AMP");
    const row = lab.page.getByRole("row").filter({ hasText: "“AMP”" });
    await row.getByRole("button", { name: "Pay" }).click();
    await row.getByText("Paid").waitFor();
    const { invoices } = await lncli(lab, "listinvoices");
    await lab.page.getByRole("tab", { name: `Invoices ${invoices.length}` }).waitFor();
  });

  test("an armed failure can be disarmed", async () => {
    await lab.api("payments/fail-next", {});
    await lab.button("Next payment will fail").click();
    await lab.button("Let it succeed").click();
    await lab.button("Fail the next payment").waitFor();
  });

  test("a stopped peer with a channel is preferred to a running one without", async () => {
    await lab.api("peers", { name: "bob" });
    await lab.api("nodes/alice/stop", {});
    await lab.button(/^Node alice: stopped/).waitFor();
    await send();
    await result(/^alice is stopped/).finally(() => lab.api("nodes/alice/start", {}));
  });

  test("refusals for a stopped bitcoind come at once, and go when it starts", async () => {
    const { page, button } = lab;
    const { invoice } = await lab.api("invoices", { satoshis: 20 });
    await lab.api("nodes/bob/stop", {});
    await lab.api("nodes/bitcoind/stop", {});
    await button("Paste an invoice").click();
    await page.getByRole("textbox", { name: "Invoice" }).fill(invoice);
    await page.keyboard.press("Enter");
    await lab.see("Cannot pay: bitcoind is stopped");
    await page.keyboard.press("Escape");
    await button(/^Channel: /).click();
    await lab.see("lnd-1 would be the side that closes it.");
    await button("Close").click();
    await lab.see(
      /^Cannot close the channel between lnd-1 and alice: bitcoind is stopped \(start it\)\.$/,
    );
    await button("Mine 1 block").click();
    await lab.see("Cannot mine");
    await button("Start bitcoind").click();
    await gone("Cannot mine");
    await gone("Cannot close");
    await assert.rejects(lab.api("peers", { name: "bitcoind" }), /reserved/);
  });
});

for (const [first, state, second] of [
  ["Send", "Succeeded", "Receive"],
  ["Receive", "Paid", "Send"],
] as const) {
  test(`${first} ends with what happened if a failover interrupts it`, options, async () => {
    await using lab = await openLabPage("#develop", "--proxy", "--proxy-ports=0,0,0", "--lag=7");
    const { page, button } = lab;
    const result = page.locator("[data-part=payment-result]");
    await lab.api("faults", { kind: "latency", link: "lnd-1:etcd", latencyMs: 50 });
    const sent = lab.up.nextLine(/"kind":"paymentSent"/);
    await button(new RegExp(`^${first} a payment`)).click();
    await sent;
    await lab.api("nodes/lnd-1/kill", {});
    await lab.see("lnd-2 leads");
    await result.getByText(/went through|^Paid/).waitFor();
    await page.getByRole("row").getByText(state).waitFor();
    await button(new RegExp(`^${second} a payment`)).click();
    await result.getByText(second === "Send" ? /^Paid .*lnd → alice/ : /^Paid .*→ lnd/).waitFor();
  });
}

test("without a proxy, the app stays with its node after a failover", options, async () => {
  await using lab = await openLabPage("#develop");
  const env = await copyWithButton(lab.page, "Copy .env");
  await lncli(lab, "getinfo");
  await lab.page.locator(".app.connected").waitFor();
  await lab.api("nodes/lnd-1/kill", {});
  await lab.see("lnd-2 leads");
  assert.equal(await lab.page.locator(".app.connected").count(), 0);
  await lab.see("Ready, but not at your app’s address");
  await lab.see("Your app points at lnd-1 (down), but lnd-2 leads.");
  assert.equal(await copyWithButton(lab.page, "Copy .env"), env);
});

test("a locked node's invoices and payments are unknown", options, async () => {
  await using lab = await openLabPage("#develop", "--nodes=1", "--locked");
  await lab.see("Your node’s invoices and payments are unknown until it is unlocked.");
  await lab.page.getByRole("tab", { name: "Payments", exact: true }).waitFor();
});

test("a refusal in Live goes when the cluster changes", options, async () => {
  await using lab = await openLabPage("#live", "--ttl=10m");
  const refusal = { status: 409, json: { error: "lnd-1 cannot be killed" } };
  await lab.page.route("**/kill", (route) => route.fulfill(refusal));
  await lab.page.locator(".first-step").click();
  await lab.page.getByRole("alert").getByText("lnd-1 cannot be killed.", { exact: true }).waitFor();
  await lab.api("nodes/lnd-3/kill", {});
  await lab.page.getByRole("alert").waitFor({ state: "detached" });
});
