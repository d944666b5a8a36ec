// Each test holds for simulated nodes and, with LEADERLAB_TEST_REAL set to a folder, for real ones.
import assert from "node:assert/strict";
import { createHash, randomBytes } from "node:crypto";
import { after, describe, test } from "node:test";
import { poll } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { startLab } from "@leaderlab/lab-core";
import { findClosestRelease, hasChange } from "@leaderlab/lnd-node/release";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { addInvoice, callRest } from "../harness/lab-app.ts";
import { sweepWallet } from "../sweep/flows.ts";
import type { Wallet } from "../sweep/wallet.ts";

const real = process.env["LEADERLAB_TEST_REAL"] ?? false;
const lab = await startLab({ real, acceptKeysend: true, web: false });
after(() => lab.stop());
const { counterparty } = lab;
const release = findClosestRelease(lab.status().nodes[0]?.version ?? "");
const hasReleasedStage = release !== undefined && hasChange(release, "releasedStage");

async function until(isDone: () => Promise<boolean> | boolean): Promise<void> {
  assert.ok(
    await poll(createRealClock(), isDone, { timeoutMs: 60_000, intervalMs: 20 }),
    `${isDone}`,
  );
}

/** Pays as the app, on a new connection, and resolves with the outcome. */
async function pay(payment_request: string, { amp = false } = {}): Promise<string> {
  const client = createRpcClient(lab.grpcHost, { ca: Buffer.from(lab.cert) });
  const request = {
    payment_request,
    amp,
    timeout_seconds: 60,
    fee_limit_sat: 1000,
    no_inflight_updates: true,
  };
  const settings = { metadata: { macaroon: lab.macaroon } };
  try {
    const [payment] = await Array.fromAsync(
      client.serverStream(lnd.router.methods.SendPaymentV2, request, settings),
    );
    return payment?.status === "FAILED"
      ? String(payment.failure_reason)
      : `fee ${payment?.fee_msat}`;
  } finally {
    client.close();
  }
}

/** Returns a function that says what the node has gained since. */
function watchGain(): () => number {
  const { gainedMsat } = lab.status();
  return () => lab.status().gainedMsat - gainedMsat;
}

const withdraw = async (wallet: Wallet) =>
  wallet.withdraw((await counterparty.createInvoice({ satoshis: 500 })).invoice);
const getState = async (invoice: string) => (await counterparty.lookupInvoice(invoice)).state;
const rejected = "FAILURE_REASON_INCORRECT_PAYMENT_DETAILS";

test("the lab starts with a funded channel, and says what it runs", () => {
  const { program, channels, height, gainedMsat } = lab.status();
  assert.match(program, real ? /^real lnd 0\.\d+/ : /^simulated lnd 0\.\d+/);
  assert.deepEqual(
    channels.map(({ status, toBalance }) => [status, toBalance]),
    [["open", 5_000_000]],
  );
  assert.deepEqual([height, gainedMsat], [109, 0]);
});

for (const routingFeeMsat of [0, 5500]) {
  describe(`an invoice with a routing fee of ${routingFeeMsat} msat`, () => {
    const create = async (outcome: "settle" | "hold" | "fail") =>
      (await counterparty.createInvoice({ amountMsat: 1001, routingFeeMsat, outcome })).invoice;

    test("is in the books as soon as the app knows that it is paid", async () => {
      const [invoice, getGain] = [await create("settle"), watchGain()];
      assert.equal(await pay(invoice), `fee ${routingFeeMsat}`);
      assert.equal(getGain(), -1001 - routingFeeMsat);
      assert.equal(await getState(invoice), "settled");
    });

    test("is rejected by its payee", async () => {
      assert.equal(await pay(await create("fail")), rejected);
    });

    for (const [end, outcome] of [
      ["settleInvoice", `fee ${routingFeeMsat}`],
      ["cancelInvoice", rejected],
    ] as const) {
      test(`is held until ${end}, and is no loss meanwhile`, async () => {
        const [invoice, getGain] = [await create("hold"), watchGain()];
        const payment = pay(invoice);
        await until(async () => (await getState(invoice)) === "held");
        await counterparty.setFeeRate(1);
        assert.equal(getGain(), 0);
        await counterparty[end](invoice);
        assert.equal(await payment, outcome);
      });

      test(`is stuck until ${end}, while another payment succeeds`, async () => {
        const invoice = await create("settle");
        await counterparty.failNextPayment("stuck");
        const payment = pay(invoice);
        await until(
          () =>
            lab.status().channels.some(({ inFlight }) => inFlight > 0) && lab.faults.length === 0,
        );
        assert.equal(await pay(await create("settle")), `fee ${routingFeeMsat}`);
        assert.equal(await getState(invoice), "open");
        await counterparty[end](invoice);
        assert.equal(await payment, outcome);
        await until(() => lab.status().channels.every(({ inFlight }) => inFlight === 0));
      });
    }

    test("finds no route once, and can then be paid", async () => {
      const invoice = await create("settle");
      await counterparty.failNextPayment("no_route");
      assert.equal(await pay(invoice), "FAILURE_REASON_NO_ROUTE");
      assert.equal(await pay(invoice), `fee ${routingFeeMsat}`);
    });

    test("stays held while its payee restarts", async () => {
      const invoice = await create("hold");
      const payment = pay(invoice);
      await until(async () => (await getState(invoice)) === "held");
      await lab.node("alice").kill();
      await lab.node("alice").start();
      await counterparty.settleInvoice(invoice);
      assert.equal(await payment, `fee ${routingFeeMsat}`);
    });
  });
}

test("a sweep finds the points of a payment on a node that has made others", async () => {
  const only = "kill lost:SendPaymentV2:SUCCEEDED";
  const { played, message } = await sweepWallet(lab, withdraw, { only });
  assert.deepEqual(played, [only]);
  assert.match(message, /at 1 of its 5 points/);
});

test("an AMP payment passes the point in-flight, and survives a kill there", async () => {
  const request = { value: 80, is_amp: true };
  const { payment_request } = await callRest(lab.node("alice"), "/v1/invoices", request);
  const getGain = watchGain();
  await lab.failAt("in-flight");
  await assert.rejects(pay(payment_request, { amp: true }), { code: "UNAVAILABLE" });
  await until(() => getGain() === -80_000);
});

test("a payment to a peer's own invoice survives a kill while it is in flight", async () => {
  const [invoice, getGain] = [await addInvoice(lab.node("alice"), 70), watchGain()];
  await lab.failAt("in-flight");
  await assert.rejects(pay(invoice), { code: "UNAVAILABLE" });
  await until(() => getGain() === -70_000);
  assert.equal(await getState(invoice), "settled");
  const missed = (await counterparty.missedEvents()).map(({ message }) => message);
  assert.match(missed.join("\n"), /never told that payment .* \(70 sat\)/);
});

test("the counterparty pays an invoice, a keysend and a hold invoice", async () => {
  const getGain = watchGain();
  assert.equal(
    (await counterparty.pay(await addInvoice(lab, 100), { amountMsat: 100_500 })).status,
    "settled",
  );
  assert.equal((await counterparty.pay("lnd", { satoshis: 20 })).status, "settled");
  assert.equal((await counterparty.pay("alice", { satoshis: 3, from: "lnd" })).status, "settled");
  const preimage = randomBytes(32);
  const hash = createHash("sha256").update(preimage).digest("base64");
  const { payment_request } = await callRest(lab, "/v2/invoices/hodl", { hash, value: 4000 });
  assert.equal((await counterparty.pay(payment_request)).status, "held");
  assert.equal(getGain(), 117_500);
  await callRest(lab, "/v2/invoices/settle", { preimage: preimage.toString("base64") });
  assert.equal(await getState(payment_request), "settled");
  assert.equal(getGain(), 4_117_500);
});

test("a payment that the payer cannot afford names the cause", async () => {
  await assert.rejects(counterparty.pay(await addInvoice(lab, 9_000_000)), {
    reason: "insufficient_balance",
    message: /alice can send at most 4,8/,
  });
});

test("a payment stays released across a restart", { skip: !hasReleasedStage }, async () => {
  const [invoice, getGain] = [await addInvoice(lab, 1000), watchGain()];
  assert.equal((await counterparty.pay(invoice, { collect: false })).status, "released");
  await lab.node("lnd").restart();
  assert.deepEqual([await getState(invoice), getGain()], ["released", 0]);
  assert.equal((await counterparty.collectPayment(invoice)).collectedSatoshis, 1000);
  assert.equal(getGain(), 1_000_000);
  await lab.waitForLeader();
});

test("the wallet has a deposit as soon as it is sent, and the fee rate applies at once", async () => {
  const getGain = watchGain();
  const { address } = await callRest(lab, "/v1/newaddress");
  await counterparty.fund(address, 12_345, { confirmed: false });
  assert.equal((await callRest(lab, "/v1/balance/blockchain")).unconfirmed_balance, "12345");
  const { height } = await counterparty.mine(2);
  assert.equal((await callRest(lab, "/v1/getinfo")).block_height, height);
  assert.equal((await callRest(lab, "/v1/balance/blockchain")).unconfirmed_balance, "0");
  assert.equal(getGain(), 12_345_000);
  await counterparty.setFeeRate(40);
  assert.equal((await callRest(lab, "/v2/wallet/estimatefee/6")).sat_per_kw, "10000");
  await counterparty.setFeeRate(1);
  await assert.rejects(counterparty.fund("lnd", 999), { code: "LAB_INVALID_ARGUMENT" });
  await assert.rejects(counterparty.mine(0), { code: "LAB_INVALID_ARGUMENT" });
});

test("a deposit is replaced, held back and reorganized, and a channel is out of reach", async () => {
  const { address } = await callRest(lab, "/v1/newaddress");
  const getConfirmed = async () =>
    Number((await callRest(lab, "/v1/balance/blockchain")).confirmed_balance);
  const before = await getConfirmed();
  const expectGain = async (satoshis: number) =>
    assert.equal((await getConfirmed()) - before, satoshis);
  const outputs = [{ to: address, satoshis: 10_000 }];
  const slow = await counterparty.fund(address, 10_000, { confirmed: false, outputs });
  const stolen = await counterparty.fund(address, 400_000, { confirmed: false });
  await counterparty.replaceTransaction(stolen.txid, "redirect");
  const { txid } = await counterparty.replaceTransaction(slow.txid);
  await assert.rejects(counterparty.replaceTransaction(slow.txid), /is not in the mempool/);
  await counterparty.mine(2, { exclude: [txid] });
  await expectGain(0);
  const { height } = await counterparty.mine();
  await expectGain(20_000);
  await assert.rejects(counterparty.mine(1, { exclude: [txid] }), /has confirmed/);

  const tip = await counterparty.reorg(2);
  const info = await callRest(lab, "/v1/getinfo");
  assert.deepEqual([info.block_height, info.block_hash], [height + 1, tip.hash]);
  await expectGain(20_000);
  await counterparty.reorg(3, "unconfirm");
  await expectGain(0);
  await counterparty.mine();
  await expectGain(20_000);
  await counterparty.reorg(1, "drop");
  await counterparty.mine();
  await expectGain(0);
  await assert.rejects(counterparty.reorg(99), {
    code: "LAB_INVALID_ARGUMENT",
    message: /does not simulate a reorg that reaches a channel's funding transaction/,
  });
  assert.equal(await pay((await counterparty.createInvoice({ satoshis: 1 })).invoice), "fee 0");
});

test("a withdrawal is replaced by a dearer one, and outlasts a reorg that drops deposits", async () => {
  const { address } = await callRest(lab, "/v1/newaddress");
  const { txid: txid_str } = await counterparty.fund(address, 300_000);
  const sign = async (sat_per_vbyte: number) => {
    const outputs = { bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080: 50_000 };
    const raw = { inputs: [{ txid_str, output_index: 0 }], outputs };
    const { funded_psbt, locked_utxos } = await callRest(lab, "/v2/wallet/psbt/fund", {
      raw,
      sat_per_vbyte,
    });
    const { raw_final_tx } = await callRest(lab, "/v2/wallet/psbt/finalize", { funded_psbt });
    const [{ id, outpoint }] = locked_utxos;
    await callRest(lab, "/v2/wallet/utxos/release", { id, outpoint });
    return () => callRest(lab, "/v2/wallet/tx", { tx_hex: raw_final_tx });
  };
  const [cheap, slow, fast] = [await sign(2), await sign(5), await sign(30)];
  assert.equal((await slow()).message, undefined);
  assert.match((await cheap()).message, /^(tx rejected by mempool: )?insufficient fee$/);
  assert.equal((await fast()).message, undefined);
  await counterparty.mine();
  await counterparty.reorg(1, "drop");
  await counterparty.mine();
  const { transactions } = await callRest(lab, "/v1/transactions");
  const confirmed = transactions.filter(
    (tx: { amount: string; num_confirmations: number }) =>
      Number(tx.amount) < 0 && tx.num_confirmations === 1,
  );
  assert.equal(confirmed.length, 1);
  assert.ok(Number(confirmed[0].total_fees) > 4000);
});

test("a new peer is paid over a new channel at once, and is removed with it", async () => {
  await lab.addPeer("bob");
  await lab.openChannel("alice:bob=1000000");
  const { invoice } = await counterparty.createInvoice({ satoshis: 1000, payee: "bob" });
  assert.equal(await pay(invoice), "fee 1001");
  assert.equal((await lab.removePeer("bob")).closedChannels.length, 1);
  assert.deepEqual(
    lab.status().channels.map(({ to }) => to),
    ["alice"],
  );
});

test("a paused node answers again when it is resumed", async () => {
  await lab.node("lnd").pause();
  const info = callRest(lab, "/v1/getinfo");
  assert.equal(await getState((await counterparty.createInvoice()).invoice), "open");
  await lab.node("lnd").resume();
  assert.equal((await info).identity_pubkey, lab.node("lnd").pubkey);
});

test("the calls are recorded without secrets", async () => {
  const calls = await counterparty.calls({ method: "AddInvoice", node: "lnd" });
  assert.ok(calls.length > 0 && calls.every(({ transport }) => transport === "rest"));
  assert.ok(!JSON.stringify(await counterparty.calls({ limit: 1000 })).includes(lab.macaroon));
});

const onlyReal = { skip: !real && "only real nodes refuse these" };
test("real nodes refuse what they cannot do with one code", onlyReal, async () => {
  const { invoice } = await counterparty.createInvoice({ satoshis: 1 });
  const attempts: readonly (() => unknown)[] = [
    () => lab.advance("1h"),
    () => lab.time.pause(),
    () => lab.failAt("unpaid", { by: "reboot" }),
    () => lab.sweep({ run() {}, check() {}, only: "reboot" }),
    () => lab.node("lnd").override({ holdIn: "LOCKED" }),
    () => lab.node("bitcoind").stop(),
    () => lab.node("etcd"),
    () => lab.node("postgres"),
    () => lab.fault({ kind: "clockDrift", node: "lnd", partsPerMillion: 100 }),
    () => lab.setNode("alice", { lndVersion: "0.17" }),
    () => lab.setNode("alice", { lndFlags: ["--tor.active"] }),
    () => counterparty.expireInvoice(invoice),
    () => counterparty.failNextPayment("timeout"),
    () => counterparty.collectPayment(invoice, "none"),
    () => counterparty.mine(1, { address: "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080" }),
  ];
  for (const attempt of attempts)
    await assert.rejects(async () => attempt(), { code: "LAB_UNSUPPORTED" }, `${attempt}`);
  assert.deepEqual(lab.status().hints, []);
});

test("a channel is force-closed while its peer is paused", async () => {
  const { channelPoint } = await lab.openChannel("lnd:alice=1000000");
  await lab.node("alice").pause();
  await lab.closeChannel(channelPoint, { force: true, by: "lnd" });
  await lab.node("alice").resume();
  assert.deepEqual(
    lab.status().pendingCloses.map((close) => close.channelPoint),
    [channelPoint],
  );
});

test("a force close stays pending until its time lock has passed", async () => {
  const [{ channelPoint = "" } = {}] = lab.status().channels;
  await lab.closeChannel(channelPoint, { force: true, by: "lnd" });
  const close = lab.status().pendingCloses.find((each) => each.channelPoint === channelPoint);
  assert.ok(close?.isForceClosed && close.blocksLeft > 100, JSON.stringify(close));
  assert.deepEqual(lab.status().channels, []);
});
