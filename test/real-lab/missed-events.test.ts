// Each test holds for simulated nodes and, with LEADERLAB_TEST_REAL set to a folder, for real ones.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { poll } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { startLab } from "@leaderlab/lab-core";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { callRest } from "../harness/lab-app.ts";

const real = process.env["LEADERLAB_TEST_REAL"] ?? false;
const lab = await startLab({ real, acceptKeysend: true, web: false });
const client = createRpcClient(lab.grpcHost, { ca: Buffer.from(lab.cert) });
after(async () => {
  client.close();
  await lab.stop();
});
const { counterparty } = lab;
const settings = { metadata: { macaroon: lab.macaroon } };
const { SubscribeInvoices, SubscribeTransactions } = lnd.lightning.methods;

async function untilStream(method: string, isOpen: boolean): Promise<void> {
  const isReached = async () =>
    (await counterparty.calls({ method })).some(({ status }) => (status === "OPEN") === isOpen);
  assert.ok(await poll(createRealClock(), isReached, { timeoutMs: 30_000, intervalMs: 20 }));
}

const listMissed = async () =>
  (await counterparty.missedEvents()).map(({ kind, paymentHash }) => `${kind} ${paymentHash}`);
const deposit = async () =>
  (await counterparty.fund((await callRest(lab, "/v1/newaddress")).address, 50_000)).txid;

test("a deposit is judged once the app watches the chain, unless it has read the balance", async () => {
  await counterparty.fund("lnd", 50_000);
  const early = await deposit();
  await assert.rejects(counterparty.assertNoMissedEvents(), /Not judged: 1 on-chain deposit/);
  const stream = client.serverStream(SubscribeTransactions, {}, settings)[Symbol.asyncIterator]();
  const first = stream.next();
  await untilStream("SubscribeTransactions", true);
  await deposit();
  let { value } = await first;
  while (value?.num_confirmations === 0) ({ value } = await stream.next());
  await stream.return?.();
  assert.deepEqual(await listMissed(), [`deposit ${early}`]);
  await callRest(lab, "/v1/utxos?max_confs=100");
  await deposit();
  await callRest(lab, "/v1/balance/blockchain");
  assert.match(await counterparty.assertNoMissedEvents(), /Judged 2 .*Not judged: 1 on-chain/s);
});

test("a keysend is judged once the app has looked one up", async () => {
  const stream = client.serverStream(SubscribeInvoices, {}, settings)[Symbol.asyncIterator]();
  const first = stream.next();
  await untilStream("SubscribeInvoices", true);
  await callRest(lab, "/v1/invoices", { value: 1 });
  await first;
  await stream.return?.();
  await untilStream("SubscribeInvoices", false);
  const known = await counterparty.pay("lnd", { satoshis: 10 });
  const { paymentHash } = await counterparty.pay("lnd", { satoshis: 20 });
  assert.deepEqual(await listMissed(), []);
  await callRest(lab, `/v1/invoice/${known.paymentHash}`);
  assert.deepEqual(await listMissed(), [`invoice ${paymentHash}`]);
  await callRest(lab, "/v1/invoices");
  assert.deepEqual(await listMissed(), []);
});
