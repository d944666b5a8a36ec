import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import { type Lnd, type Network, startLnd, startNetwork } from "./index.ts";

const { methods } = lnd.lightning;

function callerOf(node: Lnd): RpcClient["unary"] {
  return async (method, request) => {
    const client = createRpcClient(node.rpcAddress, { ca: Buffer.from(node.cert) });
    const settings = { metadata: { macaroon: node.macaroon } };
    return client.unary(method, request, settings).finally(() => client.close());
  };
}

describe("in a network with channels", () => {
  let network: Network;
  before(async () => {
    network = await startNetwork({
      nodes: ["alice", "bob", "carol"],
      channels: [
        { from: "alice", to: "bob", capacity: 1_000_000 },
        { from: "bob", to: "carol", capacity: 200_000 },
      ],
    });
  });
  after(() => network.stop());
  const invoiceOf = async (payee: string, satoshis: number) =>
    (await network.counterparty.createInvoice({ payee, satoshis })).invoice;
  const balanceOf = async (name: string) =>
    Number((await callerOf(network.node(name))(methods.ChannelBalance, {})).local_balance?.sat);

  test("payInvoice is a real payment, limited by the channel", async () => {
    const alice = network.node("alice");
    const before = await balanceOf("alice");
    await alice.payInvoice(await invoiceOf("bob", 5000));
    assert.deepEqual(
      [before - (await balanceOf("alice")), (await balanceOf("bob")) > 0],
      [5000, true],
    );
    assert.equal((await callerOf(alice)(methods.ListPayments, {})).payments.length, 1);
    await assert.rejects(alice.payInvoice(await invoiceOf("bob", 50_000_000)), {
      reason: "insufficient_balance",
      code: "FAILURE_REASON_INSUFFICIENT_BALANCE",
      message: /alice can send at most 9\d\d,\d{3} sat.* keep 10,000 sat as the channel reserve/,
    });
  });

  test("a node's own invoice is paid over channels, or not at all", async () => {
    const [alice, carol] = [network.node("alice"), network.node("carol")];
    await carol.payInvoice(await invoiceOf("carol", 700));
    assert.equal(await balanceOf("carol"), 700);
    const invoice = await invoiceOf("alice", 900_000);
    await assert.rejects(network.counterparty.pay(invoice), { reason: "insufficient_balance" });
    await assert.rejects(alice.payInvoice(invoice), { reason: "insufficient_balance" });
  });

  test("a routing failure names the bottleneck, and a routed payment reports its fee", async () => {
    const { counterparty } = network;
    const pay = async (satoshis: number) =>
      counterparty.pay(await invoiceOf("carol", satoshis), { from: "alice" });
    await assert.rejects(pay(500_000), {
      reason: "no_route",
      message: /carol can receive at most/,
    });
    await counterparty.stopPeer("bob");
    await assert.rejects(pay(1000), { reason: "no_route", message: /start bob/ });
    await counterparty.startPeer("bob");
    assert.equal((await pay(1000)).feeMsat, 1001);
  });

  test("a payment that fits in no single channel is split", async () => {
    await network.openChannel({ from: "bob", to: "carol", capacity: 200_000 });
    const { status, from } = await network.counterparty.pay(await invoiceOf("carol", 300_000));
    assert.deepEqual([status, from], ["settled", "bob"]);
  });

  test("an invoice of another lab has no route", async () => {
    await using other = await startLnd();
    const { payment_request } = await callerOf(other)(methods.AddInvoice, { value: 1 });
    await assert.rejects(network.counterparty.pay(payment_request), /is not on this network/);
  });
});

for (const chain of [false, true]) {
  test(`a node ${chain ? "with" : "without"} a chain refuses a payment without a channel, and says what to do`, async () => {
    await using node = await startLnd({ chain });
    const { counterparty } = node;
    const { payment_request } = await callerOf(node)(methods.AddInvoice, { value: 1 });
    const noPayer = { reason: "no_route", message: /no other node; add a peer.*directPayments/ };
    await assert.rejects(counterparty.pay(payment_request), noPayer);
    await assert.rejects(node.payInvoice(payment_request), noPayer);
    const { invoice } = await counterparty.createInvoice({ satoshis: 9 });
    await assert.rejects(counterparty.pay(invoice), {
      reason: "no_route",
      code: "FAILURE_REASON_INSUFFICIENT_BALANCE",
      message: /channel.*directPayments/,
    });
  });
}

test("startNetwork opens no channel with directPayments, and needs one without", async () => {
  for (const options of [{ directPayments: true }, { channels: [] }]) {
    await using network = await startNetwork(options);
    const { invoice } = await network.counterparty.createInvoice({ satoshis: 50_000_000 });
    const paying = network.counterparty.pay(invoice);
    await ("channels" in options ? assert.rejects(paying, { reason: "no_route" }) : paying);
  }
});

test("delays that are meant for the app do not hold up the counterparty", async () => {
  await using node = await startLnd({ clock: "virtual", directPayments: true });
  const { payment_request } = await callerOf(node)(methods.AddInvoice, { value: 1 });
  node.override({ callDelayMs: { "*": null } });
  assert.equal((await node.counterparty.pay(payment_request)).from, null);
  await assert.rejects(node.payInvoice(payment_request), { reason: "already_paid" });
});

test("a node can be held in LOCKED, and a hold in a state that it skips does not hang", async () => {
  await using node = await startLnd({ holdIn: "LOCKED", directPayments: true });
  assert.equal(node.state, "LOCKED");
  node.override({ holdIn: "NON_EXISTING" });
  await node.restart();
  assert.equal(node.state, "SERVER_ACTIVE");
});

test("calls to deprecated and removed methods are flagged, and long messages are cut", async () => {
  const noticeOn = async (version: string) => {
    await using node = await startLnd({ lndVersion: version, directPayments: true });
    const request = { payment_request: "x".repeat(5000) };
    await callerOf(node)(methods.SendPaymentSync, request).catch(() => {});
    const [call] = await node.counterparty.calls();
    return [call?.method, call?.notice?.kind, call?.notice?.text, call?.isTruncated];
  };
  const [method, advice] = ["Lightning.SendPaymentSync", "in lnd 0.21. Use Router.SendPaymentV2."];
  assert.deepEqual(await noticeOn("0.20"), [
    method,
    "deprecated",
    `Deprecated, and removed ${advice}`,
    true,
  ]);
  assert.deepEqual(await noticeOn("0.21"), [method, "removed", `Removed ${advice}`, false]);
});

test("the list of calls hides seeds, passwords and flags", async () => {
  await using node = await startLnd({
    directPayments: true,
    holdIn: "NON_EXISTING",
    lndFlags: ["--db.etcd.pass=hunter2"],
  });
  const client = createRpcClient(node.rpcAddress, { ca: Buffer.from(node.cert) });
  await client.unary(lnd.walletUnlocker.methods.GenSeed, { aezeed_passphrase: Buffer.from("pw") });
  client.close();
  node.release();
  await node.restart();
  await callerOf(node)(methods.GetDebugInfo, {});
  const [seed, debug] = await node.counterparty.calls();
  assert.deepEqual(seed?.request, { aezeed_passphrase: "(hidden)" });
  assert.deepEqual(seed?.response, {
    cipher_seed_mnemonic: ["(hidden)"],
    enciphered_seed: "(hidden)",
  });
  assert.doesNotMatch(JSON.stringify(debug), /hunter2|lnddir/);
});
