import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import { poll } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { type Lab, startLab } from "@leaderlab/lab-core";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { callRest } from "../harness/lab-app.ts";

const options = { timeout: 300_000 };
const clock = createRealClock();
const retry = <T>(attempt: () => Promise<T>) =>
  poll(clock, () => attempt().catch(() => undefined), { timeoutMs: 60_000, intervalMs: 10 });

/** Lets a customer pay a hold invoice of 1,000 sat, whose HTLC expires in about `cltv_expiry` blocks. */
async function hold(lab: Lab, cltv_expiry = 40) {
  const preimage = randomBytes(32);
  const hash = sha256(preimage);
  const terms = { hash: hash.toString("base64"), value: 1000, cltv_expiry };
  const { payment_request } = await callRest(lab, "/v2/invoices/hodl", terms);
  assert.equal((await lab.counterparty.pay(payment_request)).status, "held");
  const lookUp = () => callRest(lab, `/v1/invoice/${hash.toString("hex")}`);
  return {
    lookUp,
    settle: () => callRest(lab, "/v2/invoices/settle", { preimage: preimage.toString("base64") }),
    reach: (states: RegExp) => retry(async () => states.exec((await lookUp()).state)?.[0]),
  };
}

/** Sweeps an escrow that credits the payee once its invoice is in one of `creditedStates`. */
function sweepEscrow(lab: Lab, creditedStates: RegExp, only: string) {
  let creditedMsat = 0;
  return lab.sweep({
    async run() {
      const { settle, reach } = await hold(lab);
      await reach(/ACCEPTED|CANCELED/);
      await retry(async () => /^$|already/.test((await settle()).message ?? ""));
      if (creditedStates.test((await reach(/SETTLED|CANCELED/)) ?? "")) creditedMsat += 1_000_000;
    },
    check: ({ gainedMsat }) => assert.equal(creditedMsat, gainedMsat),
    only,
    patience: "2s",
    log() {},
  });
}

test("an escrow survives a lapse only if it waits for the settlement", options, async () => {
  await using lab = await startLab({ web: false });
  const { played, message } = await sweepEscrow(lab, /SETTLED/, "held");
  // Real nodes have no reboot.
  assert.deepEqual(
    played.filter((fault) => fault !== "reboot held"),
    ["kill held", "stop held", "lapse held", "outage held"],
  );
  assert.doesNotMatch(message, /The hold/);
  await assert.rejects(sweepEscrow(lab, /./, "lapse"), {
    code: "LAB_SWEEP_FAILED",
    message: /lnd canceled the invoice.*Usual fix: .*only once the invoice is SETTLED/s,
  });
});

test("a failover at held comes before the quickest SettleInvoice", options, async () => {
  await using lab = await startLab({ web: false });
  await lab.failAt("held");
  const { settle, lookUp } = await hold(lab);
  await assert.rejects(settle());
  await lab.waitForLeader();
  const { state, preimage_released } = await lookUp();
  assert.deepEqual([state, preimage_released], ["ACCEPTED", false]);
  assert.deepEqual(
    lab.points().passed.filter((point) => point.startsWith("held")),
    ["held"],
  );
});

test("a lapse mines no more blocks than the hold needs", options, async () => {
  await using lab = await startLab({ web: false, lndFlags: ["--invoices.holdexpirydelta=20"] });
  const longer = await hold(lab, 41);
  await lab.failAt("held", { by: "lapse" });
  const { settle, lookUp } = await hold(lab, 40);
  assert.match((await settle()).message, /invoice already canceled/);
  const { htlcs } = await lookUp();
  assert.equal(lab.status().height, htlcs[0].expiry_height - 20);
  assert.equal((await longer.lookUp()).state, "ACCEPTED");
});

test("a lapse stops before the app's stuck payment would close a channel", options, async () => {
  // A real peer cancels a stuck payment in time.
  await using lab = await startLab({ web: false, real: false });
  const { invoice } = await lab.counterparty.createInvoice({ satoshis: 1000 });
  await lab.counterparty.failNextPayment("stuck");
  callRest(lab, "/v2/router/send", { payment_request: invoice, timeout_seconds: 60 }).catch(
    () => {},
  );
  await retry(async () => (await callRest(lab, "/v1/channels")).channels[0].pending_htlcs[0]);
  await lab.failAt("held", { by: "lapse" });
  const { settle, reach } = await hold(lab, 200);
  assert.deepEqual(await settle(), {});
  assert.equal(await reach(/SETTLED|CANCELED/), "SETTLED");
  assert.deepEqual(lab.status().pendingCloses, []);
});
