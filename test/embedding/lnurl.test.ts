// The counterparty uses an LNURL as a wallet does, and names what the app got wrong.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { type Lab, startLab } from "@leaderlab/lab-core";
import { type LnurlQuirks, startLnurlApp } from "../harness/lnurl-app.ts";

let lab: Lab;
before(async () => {
  lab = await startLab();
});
after(() => lab.stop());

/** Returns a function that says how many millisatoshis the app's node has gained since. */
function watchGain() {
  const beforeMsat = lab.status().gainedMsat;
  return () => lab.status().gainedMsat - beforeMsat;
}

test("a Lightning address and each spelling of an LNURL are paid", async () => {
  using app = await startLnurlApp(lab);
  const gain = watchGain();
  const targets = [app.address, app.pay, `LIGHTNING:${app.pay.toUpperCase()}`];
  for (const target of [...targets, `lnurlp://127.0.0.1:${app.port}/pay`]) {
    const { status, satoshis, memo } = await lab.counterparty.pay(target, { amountMsat: 1500 });
    assert.deepEqual([status, satoshis, memo], ["settled", 1.5, "Tea"]);
  }
  assert.equal(gain(), 6000);
  assert.deepEqual(
    app.requests.slice(0, 2).map(({ pathname, search }) => pathname + search),
    ["/.well-known/lnurlp/shop", "/invoice?id=7&amount=1500"],
  );
});

test("the amount must be in the app's range, and is needed unless that fixes it", async () => {
  using app = await startLnurlApp(lab);
  const { pay } = lab.counterparty;
  await assert.rejects(pay(app.pay), { reason: "no_amount", message: /from 1000 to 50000 msat/ });
  await assert.rejects(pay(app.pay, { amountMsat: 999 }), { reason: "amount_too_low" });
  await assert.rejects(pay(app.pay, { amountMsat: 50_001 }), { reason: "amount_too_high" });
  using fixed = await startLnurlApp(lab, { terms: { minSendable: 50_000 } });
  assert.equal((await pay(fixed.pay)).satoshis, 50);
});

test("LUD-06 does not ask for the hash of the metadata", async () => {
  const withoutHash = { invoice: { description_hash: "", memo: "Tea" } };
  const withOtherHash = { terms: { metadata: '[["text/plain","Tea"],["text/email","a@b"]]' } };
  for (const quirks of [withoutHash, withOtherHash]) {
    using app = await startLnurlApp(lab, quirks);
    assert.equal((await lab.counterparty.pay(app.address, { satoshis: 2 })).status, "settled");
  }
});

const deeplyNested = "[".repeat(100_000) + "]".repeat(100_000);

const payMistakes: readonly (readonly [LnurlQuirks, RegExp])[] = [
  [{ invoice: { value_msat: 2_000_000 } }, /asked for 2000 msat, but .* is for 2000000 msat/],
  [{ invoice: { value_msat: 0 } }, /invoice has no amount/],
  [{ terms: { metadata: [["text/plain", "Tea"]] } }, /a string that holds JSON/],
  [{ terms: { metadata: "[]" } }, /exactly one "text\/plain" entry/],
  [{ terms: { metadata: '[["text/plain","Tea"]]' } }, /"text\/identifier"/],
  [{ terms: { minSendable: "1000" } }, /its minSendable is "1000"/],
  [{ terms: { minSendable: 60_000 } }, /exceeds its maxSendable/],
  [{ terms: { callback: "/invoice" } }, /an absolute URL/],
  [{ terms: { tag: undefined } }, /its tag is/],
  [{ reply: { invoice: "x" } }, /its pr is/],
  [{ reply: { pr: "lnbcrt1nonsense" } }, /sent a bad invoice/],
  [{ respond: (response) => response.writeHead(404).end("Not found") }, /HTTP 404 with "Not/],
  [{ respond: (response) => response.writeHead(500).end("{}") }, /to refuse, your app must send/],
  [{ respond: (response) => response.writeHead(302, { location: "/" }).end() }, /more than 5/],
  [{ respond: (reply) => reply.writeHead(302, { location: "http://" }).end() }, /not a URL/],
  [{ respond: (response) => response.end(`{"tag":${deeplyNested}}`) }, /its tag is \[\[\[/],
  [{ respond: (response) => response.end(" ".repeat(2 ** 20 + 1)) }, /exceeds 1 MiB/],
];

for (const [quirks, message] of payMistakes) {
  test(`a wallet pays nothing, and says ${message.source}`, async () => {
    using app = await startLnurlApp(lab, quirks);
    const gain = watchGain();
    const paying = lab.counterparty.pay(app.address, { satoshis: 2 });
    await assert.rejects(paying, { reason: "lnurl_invalid", message });
    assert.equal(gain(), 0);
  });
}

test("a refusal and a lost connection have their own reasons", async () => {
  using refusing = await startLnurlApp(lab, { reply: { status: "ERROR", reason: "Sold out" } });
  using broken = await startLnurlApp(lab, { respond: (response) => response.destroy() });
  const pay = (target: string) => lab.counterparty.pay(target, { satoshis: 2 });
  await assert.rejects(pay(refusing.pay), { reason: "lnurl_refused", message: /Sold out/ });
  await assert.rejects(pay(broken.pay), { reason: "lnurl_unreachable" });
  await assert.rejects(pay(broken.pay.slice(0, -1)), { reason: "invalid_invoice" });
});

test("a local app's callback or redirect to a host that is not known to be local is not followed", async () => {
  using other = await startLnurlApp(lab);
  // This spelling of loopback stands in for a public host.
  const location = `http://[::ffff:127.0.0.1]:${other.port}/invoice`;
  const redirects: LnurlQuirks = { respond: (reply) => reply.writeHead(302, { location }).end() };
  for (const quirks of [{ terms: { callback: location } }, redirects]) {
    using app = await startLnurlApp(lab, quirks);
    await assert.rejects(lab.counterparty.pay(app.pay, { satoshis: 2 }), /was not contacted/);
  }
  assert.deepEqual(other.requests, []);
});

test("a local address that serves only HTTPS is reached, and its certificate is checked", async () => {
  const { certPath } = lab.node("alice");
  const keyPair = { cert: readFileSync(certPath), key: readFileSync(join(certPath, "../tls.key")) };
  const server = createServer(keyPair);
  await once(server.listen(0, "127.0.0.1"), "listening");
  try {
    const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
    for (const target of [`shop@${host}`, `lnurlp://${host}/pay`]) {
      const expected = { reason: "lnurl_unreachable", message: /NODE_EXTRA_CA_CERTS/ };
      await assert.rejects(lab.counterparty.pay(target), expected);
    }
  } finally {
    server.close();
  }
});

test("the HTTP API contacts no LNURL", async () => {
  using app = await startLnurlApp(lab);
  for (const path of ["invoices/pay", "payments"]) {
    for (const invoice of [app.pay, app.address]) {
      const response = await fetch(`${lab.apiUrl}api/${path}`, {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: JSON.stringify({ invoice, satoshis: 2 }),
      });
      assert.equal(response.status, 400);
      assert.match(await response.text(), /"reason":"lnurl_unsupported"/);
    }
  }
  assert.deepEqual(app.requests, []);
});

test("a withdrawal is for the maximum by default, and takes an invoice's options", async () => {
  using app = await startLnurlApp(lab);
  const gain = watchGain();
  const { state, satoshis, memo } = await lab.counterparty.redeem(app.withdraw);
  assert.deepEqual([state, satoshis, memo], ["settled", 50, "Refund"]);
  assert.equal(app.requests[1]?.searchParams.get("k1"), "a b");
  const options = { satoshis: 5, routingFeeSat: 3, outcome: "hold" } as const;
  const held = await lab.counterparty.redeem(app.withdraw, options);
  assert.equal(held.state, "held");
  assert.equal((await lab.counterparty.settleInvoice(held.invoice)).state, "settled");
  const failed = await lab.counterparty.redeem(app.withdraw, { outcome: "fail" });
  assert.equal(failed.state, "canceled");
  assert.equal(gain(), -58_000);
});

test("a withdrawal that the payee rejects ends, even if lnd deletes canceled invoices", async () => {
  await using own = await startLab({ lndFlags: ["--gc-canceled-invoices-on-the-fly"] });
  using app = await startLnurlApp(own);
  const { state } = await own.counterparty.redeem(app.withdraw, { outcome: "fail" });
  assert.equal(state, "unknown");
});

test("a default description that is too long for an invoice is shortened", async () => {
  using app = await startLnurlApp(lab, { terms: { defaultDescription: "é".repeat(400) } });
  assert.equal((await lab.counterparty.redeem(app.withdraw)).memo, "é".repeat(319));
});

test("a payment of less than a satoshi names the channels' minimum", async () => {
  using app = await startLnurlApp(lab, { terms: { minSendable: 1 } });
  const expected = { reason: "no_route", message: /999 msat is less than .* pay at least 1 sat$/ };
  await assert.rejects(lab.counterparty.pay(app.pay, { amountMsat: 999 }), expected);
});

const refusal = { status: "ERROR", reason: "Used up" };
const withdrawalFailures: readonly (readonly [LnurlQuirks, string, RegExp])[] = [
  [{ reply: refusal, skipsPayment: true }, "lnurl_refused", /Used up/],
  [{ reply: refusal }, "lnurl_invalid", /paid the withdrawal, but .* refused/],
  [{ reply: { ok: true } }, "lnurl_invalid", /"OK" or "ERROR"/],
  [{ terms: { k1: undefined } }, "lnurl_invalid", /its k1 is/],
  [{ terms: { minWithdrawable: 0, maxWithdrawable: 0 } }, "lnurl_refused", /nothing left/],
  [{ skipsPayment: true }, "lnurl_unpaid", /did not pay before the invoice expired/],
];

for (const [quirks, reason, message] of withdrawalFailures) {
  test(`a withdrawal fails, and says ${message.source}`, async () => {
    using app = await startLnurlApp(lab, quirks);
    const options = quirks.skipsPayment ? { expirySeconds: 1 } : {};
    await assert.rejects(lab.counterparty.redeem(app.withdraw, options), { reason, message });
  });
}

test("the wrong kind of LNURL is an invalid argument", async () => {
  using app = await startLnurlApp(lab);
  const code = "LAB_INVALID_ARGUMENT";
  await assert.rejects(lab.counterparty.pay(app.withdraw), { code, message: /use redeem/ });
  await assert.rejects(lab.counterparty.redeem(app.pay), { code, message: /use pay/ });
  await assert.rejects(lab.counterparty.redeem("lnd"), { code, message: /expected an LNURL/ });
  await assert.rejects(lab.counterparty.pay(app.pay, { customRecords: {} }), { code });
});

test("stopping the lab ends a request that the app never answers", async () => {
  await using own = await startLab();
  using app = await startLnurlApp(own, { respond: () => void own.stop() });
  await assert.rejects(own.counterparty.pay(app.pay), { code: "LAB_STOPPED" });
});
