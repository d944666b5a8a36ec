// What `assertNoMissedEvents` judges, and how it quotes an app's text.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { type TestContext, test } from "node:test";
import { createRealClock, poll } from "@leaderlab/clock";
import { startLab } from "@leaderlab/lab-core";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { addInvoice, callRest } from "../harness/lab-app.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

type Lab = Awaited<ReturnType<typeof startLab>>;

const preimage = Buffer.alloc(32, 7);
const hash = createHash("sha256").update(preimage).digest();

/** Waits for a condition, because a payer succeeds before its payee's invoice is settled. */
const waitUntil = (condition: () => boolean | Promise<boolean>) =>
  poll(createRealClock(), condition, { intervalMs: 20, timeoutMs: 30_000 });

function connect(t: TestContext, { grpcHost, cert, macaroon }: ReturnType<Lab["node"]>) {
  const client = createRpcClient(grpcHost, { ca: Buffer.from(cert) });
  t.after(() => client.close());
  const settings = { metadata: { macaroon } };
  return {
    async addInvoice(invoice: lnd.InvoiceInput) {
      const added = await client.unary(lnd.lightning.methods.AddInvoice, invoice, settings);
      return { payment_request: added.payment_request };
    },
    async pay(fields: lnd.routerrpc.SendPaymentRequestInput) {
      const request = { fee_limit_sat: 100, allow_self_payment: true, ...fields };
      let status = "";
      for await (const payment of client.serverStream(
        lnd.router.methods.SendPaymentV2,
        request,
        settings,
      ))
        status = payment.status;
      assert.equal(status, "SUCCEEDED");
    },
  };
}

async function start(t: TestContext) {
  const lab = await startLab({
    peers: ["alice", "bob"],
    channels: ["lnd:alice=1000000", "alice:bob=1000000", "bob:lnd=1000000"],
    acceptKeysend: true,
    acceptAmp: true,
  });
  t.after(lab.stop);
  const countUnsent = () => lab.status().eventCounts.pending + lab.status().missedEvents.length;
  const [app, bob] = [connect(t, lab.node("lnd")), connect(t, lab.node("bob"))];
  return { lab, app, bob, countUnsent };
}

test("an app that pays its own invoice, and is told SUCCEEDED, has missed nothing", async (t) => {
  const { lab, app, countUnsent } = await start(t);
  await app.pay(await app.addInvoice({ value: 1000 }));
  await app.pay({ ...(await app.addInvoice({ value: 1000, is_amp: true })), amp: true });
  assert.equal(countUnsent(), 0);
  assert.match(await lab.counterparty.assertNoMissedEvents(), /Judged 4 changes.*\n {2}The lab/);
});

test("an app's own payment tells it nothing about another payer", async (t) => {
  const { app, bob, countUnsent } = await start(t);
  const terms = { value: 1000, r_preimage: preimage };
  await bob.pay(await app.addInvoice(terms));
  await waitUntil(() => countUnsent() > 0);
  await app.pay(await bob.addInvoice(terms));
  assert.equal(countUnsent(), 1);
  const reusable = { ...(await app.addInvoice({ value: 1000, is_amp: true })), amp: true };
  await bob.pay(reusable);
  await app.pay(reusable);
  assert.equal(countUnsent(), 2);
});

test("a verdict counts the payments that it did not judge", async (t) => {
  const { lab, app, bob } = await start(t);
  const { counterparty } = lab;
  const spontaneous = { dest: Buffer.from(lab.node("lnd").pubkey, "hex"), amt: 1000 };
  await bob.pay({
    ...spontaneous,
    payment_hash: hash,
    dest_custom_records: { 5482373484: preimage },
  });
  await waitUntil(async () => (await counterparty.eventVerdict()).message.includes("keysend"));
  await assert.rejects(counterparty.assertNoMissedEvents(), /Inconclusive.*Not judged: 1 keysend/s);
  await bob.pay({ ...spontaneous, amp: true });
  await counterparty.pay((await bob.addInvoice({ value: 5 })).payment_request, { from: "lnd" });
  await app.pay(await bob.addInvoice({ value: 5 }));
  assert.match(
    await counterparty.assertNoMissedEvents(),
    /Judged 1 change.*\n {2}Not judged: 2 keysend, AMP or offer payments .*, and 1 invoice or payment /,
  );
});

test("an error escapes the control characters of a name that it quotes", async (t) => {
  const { lab } = await start(t);
  await assert.rejects(lab.counterparty.fund("no\u001b[2Jbody", 1000), /no\\x1b\[2Jbody/);
});

test("an invoice and an address from before the lab's restart are judged", async () => {
  using folder = temporaryFolder();
  const first = await startLab({ dir: folder.path });
  const [told, missed, unpaid] = await Promise.all([1, 2, 3].map((sat) => addInvoice(first, sat)));
  const { address } = await callRest(first, "/v1/newaddress");
  await first.counterparty.pay(told ?? "");
  await callRest(first, "/v1/invoices");
  await first.counterparty.pay(missed ?? "");
  await first.stop();
  await using lab = await startLab({ dir: folder.path });
  await callRest(lab, "/v1/transactions");
  await lab.counterparty.pay(unpaid ?? "");
  await lab.counterparty.fund(address, 5000);
  const countUnsent = () => lab.status().eventCounts.pending + lab.status().missedEvents.length;
  assert.equal(countUnsent(), 3);
  await callRest(lab, "/v1/invoices");
  assert.equal(countUnsent(), 1);

  const { BITCOIND_RPC_URL: url = "", BITCOIND_COOKIE_PATH: cookie = "" } = lab.env;
  const headers = { authorization: `Basic ${readFileSync(cookie, "base64")}` };
  const body = JSON.stringify({ id: 1, method: "getblock", params: ["00".repeat(32)] });
  await (await fetch(url, { method: "POST", headers, body })).text();
  assert.match(
    await lab.counterparty.assertNoMissedEvents(),
    /Judged 2 changes .*Not judged: 1 on-chain deposit/s,
  );
});
