// The commands act as a customer with a keysend, an LNURL, or an invoice that costs a routing fee.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { type Lab, startLab } from "@leaderlab/lab-core";
import { callRest } from "../harness/lab-app.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { startLnurlApp } from "../harness/lnurl-app.ts";

let lab: Lab;
before(async () => {
  lab = await startLab({ lndFlags: ["--accept-keysend", "--keysend-hold-time=1h"] });
});
after(() => lab.stop());

/** Runs a command, and returns its exit code and output. */
async function run(...words: readonly string[]) {
  await using command = leaderlab([...words, "--api", lab.apiUrl]);
  return `${(await command.ended).code} ${command.output.trim()}`;
}

test("pay sends a keysend with records, and settle-invoice settles it", async () => {
  const records = ["--record=696969=a=b", "--record-hex=696970=00ff"];
  const sent = await run("pay", "lnd", "1500msat", ...records, "--json");
  const { paymentHash } = JSON.parse(sent.slice("0 ".length));
  assert.equal(await run("settle-invoice", paymentHash), "0 settled: 1.5 sat to lnd");
  const { custom_records } = (await callRest(lab, `/v1/invoice/${paymentHash}`)).htlcs[0];
  assert.deepEqual([custom_records[696969], custom_records[696970]], [btoa("a=b"), "AP8="]);
  assert.match(await run("pay", "lnd", "1", "--record-hex=696970=0"), /^2 .*hex/);
});

test("create-invoice takes millisatoshis, a routing fee and a description hash", async () => {
  const hash = "ab".repeat(32);
  const flags = ["--routing-fee=2500msat", `--description-hash=${hash}`];
  const invoice = (await run("create-invoice", "1500msat", ...flags)).slice("0 ".length);
  assert.equal((await callRest(lab, `/v1/payreq/${invoice}`)).description_hash, hash);
  assert.match(await run("pay", invoice), /^0 lnd paid alice 1.5 sat, plus a fee of 2.5 sat/);
});

test("pay and create-invoice --redeem contact an LNURL", async () => {
  using app = await startLnurlApp(lab);
  assert.match(await run("pay", app.address, "2"), /^0 alice paid lnd 2 sat for "Tea"/);
  const redeemed = await run("create-invoice", "--redeem", app.withdraw, "--json");
  assert.match(redeemed, /^0 .*"satoshis":50,.*"state":"settled"/);
  assert.match(await run("pay", app.withdraw), /^2 .*create-invoice\s+--redeem/s);
  using wrong = await startLnurlApp(lab, { reply: { pr: "lnbcrt1nonsense" } });
  assert.match(await run("pay", wrong.pay, "2", "--json"), /^1 .*"reason":"lnurl_invalid"/s);
});
