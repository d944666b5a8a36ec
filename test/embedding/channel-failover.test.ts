/** A cluster with a channel, through pauses, failovers and split brain. */
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type Connection,
  type Lab,
  type LabNode,
  type LabOptions,
  startLab,
} from "@leaderlab/lab-core";
import { addInvoice, callRest, readBalance } from "../harness/lab-app.ts";

const startCluster = (options?: LabOptions) =>
  startLab({
    nodes: 2,
    proxy: false,
    clock: "virtual",
    ttl: "10s",
    lndFlags: ["--healthcheck.leader.interval=1h"],
    ...options,
  });

/** Resolves with the final status or failure reason, or with "lost" if the call breaks. */
async function send(payer: Connection, invoice: string): Promise<string> {
  const request = { payment_request: invoice, fee_limit_sat: 100, no_inflight_updates: true };
  const { result } = await callRest(payer, "/v2/router/send", request).catch(() => ({}));
  return result?.status === "FAILED" ? result.failure_reason : (result?.status ?? "lost");
}

const pay = async (payer: Connection, payee: Connection) =>
  send(payer, await addInvoice(payee, 1000));

const countActive = async (node: Connection): Promise<number> =>
  (await callRest(node, "/v1/getinfo")).num_active_channels;

async function countHints(node: Connection): Promise<number> {
  const { payment_request } = await callRest(node, "/v1/invoices", { value: 1, private: true });
  return (await callRest(node, `/v1/payreq/${payment_request}`)).route_hints.length;
}

const openChannel = (funder: Connection, { pubkey }: LabNode) =>
  callRest(funder, "/v1/channels", { node_pubkey_string: pubkey, local_funding_amount: 100_000 });

const countEvents = (lab: Lab, kind: string) =>
  lab.timeline.events.filter((event) => event.kind === kind).length;

function nextEvent(lab: Lab, kind: string): Promise<void> {
  return new Promise((resolve) =>
    lab.timeline.onEvent((event) => event.kind === kind && resolve()),
  );
}

/** Starts a payment, and resolves when its HTLC has left the payer. */
async function startPayment(lab: Lab, payer: Connection, invoice: string) {
  const sent = nextEvent(lab, "paymentSent");
  const outcome = send(payer, invoice);
  await sent;
  return { outcome };
}

const getNodes = (lab: Lab) => [lab.node("lnd-1"), lab.node("lnd-2"), lab.node("alice")] as const;

for (const db of [undefined, "etcd"] as const) {
  test(`a paused node is not paid, forwards nothing and completes nothing until it resumes (${db ?? "stored"})`, async () => {
    await using lab = await startCluster({ ttl: "90s", ...(db && { db }) });
    const [leader, , alice] = getNodes(lab);
    const bob = await lab.addPeer("bob");
    await lab.openChannel("lnd:bob=1000000");
    const held = await lab.counterparty.createInvoice({ satoshis: 1000, outcome: "hold" });
    const incoming = await addInvoice(leader, 1000);
    const payments = [await startPayment(lab, leader, held.invoice)];
    await lab.advance("1s");
    await leader.pause();
    payments.push(await startPayment(lab, alice, incoming));
    payments.push(await startPayment(lab, alice, await addInvoice(bob, 1000)));
    await lab.counterparty.settleInvoice(held.invoice);
    await lab.advance("5s");
    assert.deepEqual([countEvents(lab, "paymentEnded"), await readBalance(bob)], [0, 0]);
    await leader.resume();
    for (const { outcome } of payments) assert.equal(await outcome, "SUCCEEDED");
    assert.equal(countEvents(lab, "channelClosed"), 0);
  });
}

for (const [action, closes] of [
  ["resume", 1],
  ["kill", 0],
  ["stop the lab", 0],
] as const) {
  test(`after a pause in the middle of a payment, "${action}" closes ${closes} channels`, async () => {
    await using lab = await startCluster();
    const [old, successor, alice] = getNodes(lab);
    const invoice = await addInvoice(old, 1000);
    await old.pause();
    const { outcome } = await startPayment(lab, alice, invoice);
    await lab.waitForLeader();
    await lab.advance("2s");
    assert.deepEqual([await outcome, await pay(successor, alice)], ["SUCCEEDED", "SUCCEEDED"]);
    if (action === "stop the lab") await lab.stop();
    else await old[action]().then(() => lab.advance("5s"));
    assert.equal(countEvents(lab, "channelClosed"), closes);
  });
}

test("a leader that wakes on a quiet channel fails at first, then takes the peer and does no harm", async () => {
  await using lab = await startCluster();
  const [old, successor, alice] = getNodes(lab);
  await old.pause();
  await lab.waitForLeader();
  assert.equal(await pay(successor, alice), "SUCCEEDED");
  await old.resume();
  assert.equal(await pay(old, alice), "FAILURE_REASON_INSUFFICIENT_BALANCE");
  await lab.advance("3s");
  assert.deepEqual([await countActive(old), await countActive(successor)], [0, 1]);
  assert.equal(await pay(old, alice), "SUCCEEDED");
  await lab.advance("3s");
  assert.deepEqual([await countActive(old), await countActive(successor)], [1, 0]);
  await old.kill();
  await lab.advance("2s");
  assert.equal(await pay(alice, successor), "SUCCEEDED");
  assert.equal(countEvents(lab, "channelClosed"), 0);
});

test("a leader that has lost its peers can use them again only after it has dialed", async () => {
  await using lab = await startCluster({
    peers: ["alice", "bob"],
    channels: ["alice:bob=1000000"],
  });
  const [old, , alice] = getNodes(lab);
  await lab.openChannel("alice:lnd=1000000", { private: true });
  await lab.counterparty.fund("lnd", 1_000_000);
  await old.pause();
  await lab.waitForLeader();
  await old.resume();
  await lab.advance("3s");
  const peer = Buffer.from(alice.pubkey, "hex").toString("base64");
  const usePeer = async () => [
    await countHints(old),
    (await openChannel(old, alice)).code,
    (await callRest(old, "/v1/custommessage", { peer, type: 40_000 })).code,
  ];
  assert.deepEqual(await usePeer(), [0, 2, 5]);
  const [pubkey, host] = (await callRest(alice, "/v1/getinfo")).uris[0].split("@");
  assert.match((await callRest(old, "/v1/peers", { addr: { pubkey, host } })).status, /initiated/);
  assert.deepEqual(await usePeer(), [1, undefined, undefined]);
});

// The leader has closed its connections after 200 ms, and may redial after 1.1 s.
for (const elapsed of ["0s", "200ms", "3s"]) {
  test(`the lab closes a channel ${elapsed} after a deposed leader has taken the peer`, async () => {
    await using lab = await startCluster();
    const [old, , alice] = getNodes(lab);
    await old.pause();
    await lab.waitForLeader();
    await old.resume();
    await lab.advance("3s");
    assert.equal(await pay(old, alice), "SUCCEEDED");
    await lab.advance(elapsed);
    const closed = await lab.closeChannel(lab.status().channels[0]?.channelPoint ?? "");
    assert.equal(closed.isForced, false);
  });
}

test("opening a channel to a paused node waits until it resumes", async () => {
  await using lab = await startLab({ clock: "virtual" });
  const [node, alice] = [lab.node("lnd"), lab.node("alice")];
  await node.pause();
  const opening = openChannel(alice, node);
  await callRest(alice, "/v1/getinfo");
  assert.equal(await Promise.race([opening, lab.advance("5s")]), undefined);
  await node.resume();
  assert.ok((await opening).funding_txid_bytes);
});

test("a partition of *:etcd also keeps a deposed leader from noticing that its peers hung up", async () => {
  await using lab = await startCluster();
  const [old] = getNodes(lab);
  await old.pause();
  await lab.waitForLeader();
  await lab.fault({ kind: "partition", link: "*:etcd" });
  await old.resume();
  await lab.advance("3s");
  assert.equal(await countActive(old), 1);
});

for (const [wait, closes] of [
  ["1s", 1],
  ["10s", 0],
] as const) {
  test(`a deposed leader that pays ${wait} after its partition closes ${closes} channels`, async () => {
    await using lab = await startCluster();
    const [old, successor, alice] = getNodes(lab);
    await lab.fault({ kind: "partition", link: "lnd-1:etcd" });
    await lab.advance("20s");
    await lab.waitForLeader();
    assert.equal(await pay(successor, alice), "SUCCEEDED");
    await lab.advance("1s");
    await lab.heal();
    await lab.advance(wait);
    const outcome = await Promise.race([pay(old, alice), nextEvent(lab, "channelClosed")]);
    assert.equal(outcome, closes === 0 ? "SUCCEEDED" : undefined);
    assert.equal(countEvents(lab, "channelClosed"), closes);
  });
}

test("with lag, a successor serves before its channels are active, and `wait` outlasts that", async () => {
  await using lab = await startCluster({ lag: 1 });
  const [old, successor, alice] = getNodes(lab);
  await lab.openChannel("alice:lnd=1000000", { private: true });
  await old.kill();
  await lab.waitForLeader();
  assert.deepEqual([await countActive(successor), await countHints(lab)], [0, 0]);
  assert.equal(await pay(successor, alice), "FAILURE_REASON_INSUFFICIENT_BALANCE");
  await lab.counterparty.pay(await addInvoice(successor, 1000), { wait: true });
  assert.deepEqual([await countActive(successor), await countHints(lab)], [2, 1]);
});

test("a node that resumes after its payer was refunded on chain does not settle the invoice", async () => {
  await using lab = await startLab({ clock: "virtual" });
  const node = lab.node("lnd");
  const invoice = await addInvoice(node, 100_000);
  await node.pause();
  const { outcome } = await startPayment(lab, lab.node("alice"), invoice);
  await lab.counterparty.mine(120);
  assert.match(await outcome, /^FAILURE_REASON_/);
  await node.resume();
  await lab.advance("1s");
  assert.equal((await callRest(node, "/v1/invoices")).invoices[0].state, "OPEN");
});

test("a channel that confirms while one side is paused becomes active when it resumes", async () => {
  await using lab = await startLab({ clock: "virtual" });
  const [node, alice] = [lab.node("lnd"), lab.node("alice")];
  await lab.openChannel("alice:lnd=1000000", { confirmed: false });
  await node.pause();
  await lab.counterparty.mine(6);
  assert.equal(await countActive(alice), 1);
  await node.resume();
  assert.equal(await countActive(alice), 2);
});
