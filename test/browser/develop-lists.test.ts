import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, describe, test } from "node:test";
import type { Page } from "playwright-core";
import { type BrowserPage, openPage } from "../harness/browser.ts";
import { inEveryLook } from "../harness/every-look.ts";
import { clickAgain } from "../harness/lab-page.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { rest } from "../harness/lnd-peer.ts";
import { laptop, looks } from "../harness/looks.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const options = { ...needs(parts.chromium), timeout: 600_000 };
const freePorts = ["--port=0", "--rest-port=0", "--rpc-port=0", "--no-bitcoind"];
const phone = looks[1] ?? laptop;

interface Ready {
  readonly webUrl: string;
  readonly nodes: readonly { readonly restAddress: string; readonly macaroonPath: string }[];
}

const folder = temporaryFolder();
let up: ReturnType<typeof leaderlab>;
let node: Ready["nodes"][number];
let browser: BrowserPage;
let page: Page;

/** Calls the node as the app, and returns its last response. */
async function app(path: string, body?: object) {
  const at = { restPort: Number(node.restAddress.split(":").at(-1)), rpcPort: 0 };
  const macaroon = readFileSync(node.macaroonPath, "hex");
  const response = await rest(at, path, { macaroon, ...(body && { method: "POST", body }) });
  return JSON.parse(response.body.trim().split("\n").at(-1) ?? "");
}

const addInvoice = async (value: number, memo: string) =>
  (await app("/v1/invoices", { value, memo })).payment_request as string;
const send = async (payment_request: string) =>
  (await app("/v2/router/send", { payment_request, timeout_seconds: 60 })).result;
const lists = () => page.getByRole("region", { name: "Invoices, payments and calls" });
const button = (name: string, scope = lists()) => scope.getByRole("button", { name, exact: true });
const dialog = () => page.getByRole("dialog");
const row = (text: string) => lists().getByRole("row").filter({ hasText: text });
const see = (text: string | RegExp, scope = lists()) => scope.getByText(text).first().waitFor();

/** Creates an invoice in the dialog, and leaves that open. */
async function createInvoice(payee: string, outcome: string): Promise<string> {
  await button("Create an invoice").click();
  await dialog().getByLabel("Payee").selectOption(payee);
  await dialog().getByLabel("Amount, sat").fill("40,000");
  await dialog().getByLabel("Outcome").selectOption(outcome);
  await button("Create").click();
  await dialog().getByRole("img", { name: "Invoice QR code" }).waitFor();
  return dialog()
    .getByText(/^lnbcrt/)
    .innerText();
}

describe("the Develop view's lists", options, () => {
  before(async () => {
    const network = ["--peers=bob,erin", "--channel=lnd:bob=1000000,200000"];
    up = leaderlab(["up", "--json", "--dir", folder.path, ...freePorts, ...network]);
    const ready = JSON.parse(await up.line(/"kind":"ready"/)) as Ready;
    node = ready.nodes[0] ?? assert.fail();
    browser = await openPage(ready.webUrl);
    page = browser.page;
  });
  after(async () => {
    await browser?.[Symbol.asyncDispose]();
    await up?.[Symbol.asyncDispose]();
    folder[Symbol.dispose]();
  });

  test("a deposit is listed before and after it confirms", async () => {
    const post = (path: string, data: object) =>
      page.request.post(new URL(`/api/chain/${path}`, page.url()).href, { data });
    await post("fund", { to: "lnd", satoshis: 76_543, confirmed: false });
    await see("Unconfirmed.", row("76,543"));
    await post("mine", { blocks: 2 });
    await see("2 confirmations.", row("76,543"));
    await button("On-chain deposit", row("76,543")).click();
    await button("Copy txid", dialog()).waitFor();
    await page.keyboard.press("Escape");
  });

  test("an invoice is paid or expired from its row, which keeps the focus", async () => {
    await addInvoice(2100, "<b>Order 1</b>");
    await button("Pay", row("Invoice “<b>Order 1</b>”")).focus();
    await addInvoice(5, `Order 2 ${"x".repeat(600)}`);
    await see(/^Invoice “Order 2 x{39}…”$/);
    await page.keyboard.press("Enter");
    await see("Paid by bob.", row("Order 1"));
    assert.match(await page.locator(":focus").innerText(), /Order 1/);
    await button("Expire", row("Order 2")).click();
    await see("Expired.", row("Order 2"));
  });

  test("Pay asks for a missing amount, and a failure has its reason and a fix", async () => {
    await addInvoice(0, "Tip");
    await button("Pay", row("Tip")).click();
    await dialog().getByLabel("Amount to pay").fill("1.5");
    await button("Pay", dialog()).click();
    await see("Enter the amount in whole satoshis, such as 250,000.");
    await dialog().getByLabel("Amount to pay").fill("250,000");
    await button("Pay", dialog()).click();
    await see(/bob can send at most 187,900 sat.* 10,000 sat as the channel reserve/);
    await see("FAILURE_REASON_INSUFFICIENT_BALANCE");
    await button("Open a channel from bob and retry").click();
    await see("Paid 250,000 sat for “Tip”: bob → lnd-1, no fee.");
    await button("Close").click();
  });

  test("a pasted invoice is decoded, and paid once", async () => {
    await button("Paste an invoice").click();
    await page.keyboard.press("Enter");
    await see("Paste the invoice that you want to pay.");
    await page.keyboard.insertText(` LIGHTNING:${(await addInvoice(7, "Order 3")).toUpperCase()} `);
    await see("7 sat for “Order 3” to lnd-1: open");
    await button("Pay", dialog()).click();
    await button("Copy preimage").waitFor();
    await clickAgain(button("Pay", dialog()));
    await see("the invoice is already paid");
    await page.keyboard.press("Escape");
  });

  test("on a phone, a held payment is settled after a reload", async () => {
    await page.setViewportSize(phone.viewport);
    const paying = send(await createInvoice("bob", "hold"));
    await button("Settle", dialog()).waitFor();
    await page.reload();
    await see("Held by bob. Your app sees IN_FLIGHT", row("Payment to bob"));
    await inEveryLook(page);
    await button("Settle").click();
    assert.equal((await paying).status, "SUCCEEDED");
    await see("Succeeded. No fee.", row("Payment to bob"));
    await page.setViewportSize(laptop.viewport);
  });

  test("a payment that fails says why, offers a channel if it lacks one, and stays among the errors", async () => {
    const invoice = await createInvoice("erin", "settle");
    await inEveryLook(page);
    await button("Close").click();
    await button("Fail the next payment").click();
    await dialog().getByLabel("The next payment").selectOption("timeout");
    await button("Make it fail").click();
    await button("Next payment will fail").waitFor();
    assert.equal((await send(invoice)).failure_reason, "FAILURE_REASON_TIMEOUT");
    await see("Failed: timeout.", row("Payment to erin"));
    await send(invoice);
    await see("Failed: no route. Right now: erin has no channel.", row("Payment to erin"));
    await button("Open a channel to erin").waitFor();

    // The failures stay among the calls' errors while the app polls.
    for (let count = 0; count < 100; count++) await app("/v1/state");
    await lists().getByRole("tab", { name: "Latest" }).press("End");
    await see("State.GetState");
    await button("Errors 2").click();
    await see("Payment failed", row("40,000 sat: no route"));
    await lists().getByRole("button", { name: /^All/ }).click();
  });

  test("the calls have no secrets, flag removed methods, and hold still while focused", async () => {
    await lists().getByRole("tab", { name: "Latest" }).press("End");
    await app("/v1/channels/transactions", {});
    const permissions = [{ entity: "info", action: "read" }];
    const { macaroon } = await app("/v1/macaroon", { permissions });
    await see("Removed in lnd 0.21. Use Router.SendPaymentV2.");
    await button("Lightning.BakeMacaroon").click();
    await see('"macaroon": "(hidden)"');
    assert.ok(!(await page.content()).includes(macaroon));
    await addInvoice(250_000, "Order 4");
    await button("Show 1 new").waitFor();
    assert.equal(await row("Order 4").count(), 0);
    await button("Show 1 new").click();
    await see("250,000 sat, “Order 4”");
    await lists()
      .getByRole("button", { name: /^Errors/ })
      .click();
    await inEveryLook(page);
    // Chromium logs the response of each payment that failed on purpose.
    assert.deepEqual(
      browser.errors.filter((error) => !error.includes("409")),
      [],
    );
  });
});
