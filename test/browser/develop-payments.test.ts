import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, describe, test } from "node:test";
import type { Page } from "playwright-core";
import { type BrowserPage, openPage } from "../harness/browser.ts";
import { inEveryLook } from "../harness/every-look.ts";
import { clickAgain } from "../harness/lab-page.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { rest } from "../harness/lnd-peer.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const options = { ...needs(parts.chromium), timeout: 600_000 };
const freePorts = ["--port=0", "--rest-port=0", "--rpc-port=0"];

let page: Page;
const button = (name: string | RegExp) => page.getByRole("button", { name, exact: true });
const payButton = () => button(/^Receive a payment/);
const sendButton = () => button(/^Send a payment/);
const seeResult = (text: string | RegExp) =>
  page.locator("[data-part=payment-result]").getByText(text).waitFor();
const row = (text: RegExp) => page.getByRole("row").filter({ hasText: text });
const post = (path: string, data = {}) =>
  page.request.post(new URL(`/api/${path}`, page.url()).href, { data });

describe("the Develop view's one-click payments", options, () => {
  const folder = temporaryFolder();
  let up: ReturnType<typeof leaderlab>;
  let ready: { webUrl: string; nodes: { restAddress: string; macaroonPath: string }[] };
  let browser: BrowserPage;
  before(async () => {
    const network = ["--no-bitcoind", "--peers=erin,bob", "--channel=lnd:bob=1000000,25000"];
    up = leaderlab(["up", "--json", "--dir", folder.path, ...freePorts, ...network]);
    ready = JSON.parse(await up.line(/"kind":"ready"/));
    browser = await openPage(ready.webUrl);
    ({ page } = browser);
    await button(/^Node bob: ready/).waitFor();
  });
  after(async () => {
    await browser?.[Symbol.asyncDispose]();
    await up?.[Symbol.asyncDispose]();
    folder[Symbol.dispose]();
  });

  test("the first screen has both payments, and the credentials are a click away", async () => {
    assert.equal(await page.getByRole("heading", { name: "Connect your app" }).count(), 0);
    await inEveryLook(page, async () => {
      for (const each of [payButton(), sendButton(), button("Copy .env")]) {
        const { y, height } = (await each.boundingBox()) ?? assert.fail();
        assert.ok(y >= 0 && y + height <= (page.viewportSize()?.height ?? 0));
      }
    });
  });

  test("one click creates an invoice and pays it, and the graph and the list show it", async () => {
    await payButton().click();
    await seeResult("Paid 10,000 sat for “Test invoice”: bob → lnd-1, no fee.");
    assert.equal(await button(/bob has 15,000 sat/).count(), 1);
    assert.equal(await row(/Test invoice.*Paid by bob/).count(), 1);
  });

  test("a peer with too little balance says so, and the retry pays the same invoice", async () => {
    await clickAgain(payButton());
    await seeResult(/bob.* 5,000 sat/);
    await button(/^Open a channel from .* and retry$/).click();
    await seeResult(/^Paid 10,000 sat/);
    assert.equal(await row(/Test invoice/).count(), 2);
  });

  test("an open invoice is paid instead of a new one", async () => {
    await post("invoices", { payee: "lnd", satoshis: 2100, memo: "Order 1" });
    await clickAgain(button(/^Receive a payment.*2,100 sat for “Order 1”/));
    await seeResult(/^Paid 2,100 sat for “Order 1”/);
  });

  test("an invoice that cannot be paid does not block the next payment", async () => {
    await post("invoices", { payee: "lnd", satoshis: 2200, memo: "Order 2" });
    await post("invoices", { payee: "lnd", satoshis: 900_000_000, memo: "Too large" });
    await clickAgain(button(/^Receive a payment.*“Too large”/));
    await clickAgain(button(/^Receive a payment.*“Order 2”/));
    await seeResult(/^Paid 2,200 sat for “Order 2”/);
  });

  test("an invoice for a fraction of a satoshi is paid in full", async () => {
    const { restAddress, macaroonPath } = ready.nodes[0] ?? assert.fail();
    const at = { restPort: Number(restAddress.split(":").at(-1)), rpcPort: 0 };
    const macaroon = readFileSync(macaroonPath, "hex");
    await rest(at, "/v1/invoices", { method: "POST", macaroon, body: { value_msat: 1500 } });
    await clickAgain(button(/^Receive a payment 1\.5 sat/));
    await seeResult(/^Paid 1\.5 sat/);
  });

  test("a double click sends one payment, even if it ends between the clicks", async () => {
    await sendButton().dblclick();
    await seeResult(/^Paid 10,000 sat for “Test payment”: lnd-1 → bob/);
    await sendButton().dispatchEvent("click", { detail: 2 });
    await payButton().click();
    await seeResult(/Test invoice/);
    assert.equal(await row(/Payment to bob.*Succeeded/).count(), 1);
  });

  test("a stopped node says how to start it, until it runs again", async () => {
    await post("nodes/lnd-1/stop");
    await button(/^Node lnd-1: stopped/).waitFor();
    await sendButton().click();
    await seeResult("lnd-1 is stopped. Select it in the network, and click Start.");
    await button("Start").click();
    await button(/^Node lnd-1: ready/).waitFor();
    assert.equal(await page.locator("[data-part=payment-result]").innerText(), "");
  });
});

for (const [title, flags, payer] of [
  ["of a plain up", [], "alice"],
  [
    "with direct payments and no peer",
    ["--nodes=1", "--peers=", "--direct-payments"],
    "a customer",
  ],
] as const) {
  test(`both payments work in the lab ${title}`, options, async () => {
    const cluster = ["--etcd-port=0", "--ttl=10m", ...flags];
    await using up = leaderlab(["up", "--json", ...freePorts, ...cluster]);
    const { webUrl } = JSON.parse(await up.line(/"kind":"ready"/));
    await using browser = await openPage(`${webUrl}#develop`);
    ({ page } = browser);
    await button(/^Node lnd(-1)?: /).waitFor();
    await payButton().click();
    await seeResult(new RegExp(`^Paid .*: ${payer} → lnd`));
    await sendButton().click();
    await seeResult(/^Paid .*“Test payment”: lnd(-1)? → /);
    assert.deepEqual(browser.errors, []);
  });
}
