import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { Ledger } from "@leaderlab/ledger";
import { createLightningNetwork } from "@leaderlab/lnd-lightning";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { networkOf } from "../lightning/network-of.ts";
import { watchPayments } from "../lightning/watch-payments.ts";
import { awaitEvent } from "../timeline/await-event.ts";
import { startCluster } from "./cluster.ts";

/** Without a timeout, a test that waits forever would keep its cluster running. */
const timeout = 60_000;
const folder = mkdtempSync(join(tmpdir(), "leaderlab-invoices-"));
after(() => rmSync(folder, { recursive: true }));
const [clock, random] = [createRealClock(), createSystemRandom()];

/** Calls a node with an admin macaroon: each node of a cluster accepts those of the others. */
function connect(rpcAddress: string, macaroonPath: string) {
  const client = createRpcClient(rpcAddress, { insecureSkipVerify: true });
  const metadata = { macaroon: readFileSync(macaroonPath).toString("hex") };
  return { client, settings: { metadata } };
}

type Caller = ReturnType<typeof connect>;

/** What the two anchors of a commitment hold, in satoshis. */
const anchors = 660n;

/** Two nodes, the first of which leads, and a peer outside of the cluster; with a ledger also two channels. */
async function startLab(name: string, ledger?: Ledger) {
  const lightning = createLightningNetwork(ledger && { ledger });
  const cluster = await startCluster({
    clock,
    random,
    folder: `${folder}/${name}`,
    nodes: 2,
    ttl: 600,
    lightning,
  });
  await awaitEvent(
    cluster.timeline,
    (event) => event.kind === "state" && event.state === "SERVER_ACTIVE",
  );
  const peer = await cluster.peers.start("alice");
  if (ledger !== undefined) {
    await networkOf(ledger, cluster, [peer]).openChannels([
      { from: "lnd", to: "alice", capacity: 100_000 },
      { from: "alice", to: "lnd", capacity: 100_000 },
    ]);
  }
  const first = cluster.node("lnd-1");
  const callers = {
    peer: connect(peer.rpcAddress, peer.macaroonPath),
    first: connect(first.rpcAddress, first.macaroonPath),
    second: connect(cluster.node("lnd-2").rpcAddress, first.macaroonPath),
  };
  void watchPayments(cluster.timeline, [peer]);
  return {
    ...callers,
    cluster,
    async failOver() {
      await first.kill();
      await cluster.administer({ action: "revokeLease", node: "lnd-1" });
      await awaitEvent(cluster.timeline, (event) => event.kind === "failover");
    },
    async [Symbol.asyncDispose]() {
      for (const { client } of Object.values(callers)) client.close();
      await cluster.stop();
    },
  };
}

async function pay({ client, settings }: Caller, payment_request: string): Promise<lnd.Payment> {
  const request = { payment_request, timeout_seconds: 5, no_inflight_updates: true };
  for await (const payment of client.serverStream(
    lnd.router.methods.SendPaymentV2,
    request,
    settings,
  )) {
    return payment;
  }
  throw new Error("the stream ended without a payment");
}

test("invoices, macaroons and payments of a killed leader are there on the next one", {
  timeout,
}, async () => {
  await using lab = await startLab("settled");
  const { peer, first: old, second: next } = lab;
  const { AddInvoice, ListInvoices, LookupInvoice, GetInfo } = lnd.lightning.methods;
  const added = [];
  for (const value of [5, 7])
    added.push(await old.client.unary(AddInvoice, { value }, old.settings));
  const [paidBefore, paidAfter] = added.map(({ payment_request }) => payment_request);
  assert.equal((await pay(peer, paidBefore ?? "")).status, "SUCCEEDED");
  const identity = (await old.client.unary(GetInfo, {}, old.settings)).identity_pubkey;
  await lab.failOver();
  assert.equal((await next.client.unary(GetInfo, {}, next.settings)).identity_pubkey, identity);
  const listed = await next.client.unary(ListInvoices, {}, next.settings);
  assert.deepEqual(
    listed.invoices.map(({ payment_request, state }) => [payment_request, state]),
    [
      [paidBefore, "SETTLED"],
      [paidAfter, "OPEN"],
    ],
  );
  const payment = await pay(peer, paidAfter ?? "");
  assert.equal(payment.status, "SUCCEEDED");
  const r_hash = Buffer.from(payment.payment_hash, "hex");
  await lab.cluster.lightning.collections.finish({ to: identity, hash: payment.payment_hash });
  const settled = await next.client.unary(LookupInvoice, { r_hash }, next.settings);
  assert.equal(settled.r_preimage.toString("hex"), payment.payment_preimage);
  assert.equal(settled.settle_index, "2");
});

async function finishesHeldPayments(ledger?: Ledger): Promise<void> {
  await using lab = await startLab(ledger === undefined ? "held" : "channels", ledger);
  const { peer, first, second } = lab;
  const preimages = [1, 2].map((byte) => Buffer.alloc(32, byte));
  const [toCluster, toPeer] = preimages.map((preimage) =>
    createHash("sha256").update(preimage).digest(),
  );
  await payHeld(peer, first, toCluster);
  const sent = await awaitEvent(lab.cluster.timeline, ({ kind }) => kind === "paymentSent");
  await payHeld(first, peer, toPeer);

  await lab.failOver();
  const { SettleInvoice } = lnd.invoices.methods;
  await untilHeld(second, toCluster);
  await second.client.unary(SettleInvoice, { preimage: preimages[0] }, second.settings);
  await peer.client.unary(SettleInvoice, { preimage: preimages[1] }, peer.settings);
  for (const [payer, hash] of [
    [peer, toCluster],
    [second, toPeer],
  ] as const) {
    const payment = await tracked(payer, hash, "SUCCEEDED");
    assert.equal(payment.payment_preimage, preimages[hash === toPeer ? 1 : 0]?.toString("hex"));
    assert.deepEqual(
      payment.htlcs.map(({ status }) => status),
      ["SUCCEEDED"],
    );
  }
  const payment = toCluster?.toString("hex");
  const { from, to, satoshis } = sent as Extract<typeof sent, { kind: "paymentSent" }>;
  assert.deepEqual({ from, to, satoshis }, { from: "alice", to: "lnd", satoshis: 1000 });
  await awaitEvent(
    lab.cluster.timeline,
    (event) => event.kind === "paymentEnded" && event.payment === payment && event.isSettled,
  );
}

test(
  "payments to and from the cluster that are in flight when its leader is killed finish on the next one",
  {
    timeout,
  },
  () => finishesHeldPayments(),
);

test("the same holds over channels, which the next leader has, too; no satoshi is lost", {
  timeout,
}, async () => {
  const ledger = new Ledger(() => clock.unixNow());
  await finishesHeldPayments(ledger);
  assert.equal(ledger.channels.length, 2);
  for (const channel of ledger.channels) {
    assert.deepEqual(channel.htlcs, []);
    assert.equal(channel.status, "open");
    const { funder, fundee } = channel.terms;
    for (const side of [funder, fundee]) assert.ok((channel.saved.get(side) ?? 0) > 0, "is stored");
    const view = channel.viewOf(channel.terms.funder);
    assert.ok(view.remoteMsat > 0n, "the payment over this channel arrived");
    const all = view.localMsat / 1000n + view.remoteMsat / 1000n + view.commitFee + anchors;
    assert.equal(all, channel.terms.capacity);
  }
});

/** Creates a hold invoice on one node and pays it from another, until the payment is held. */
async function payHeld(payer: Caller, payee: Caller, hash: Buffer | undefined): Promise<void> {
  const { AddHoldInvoice } = lnd.invoices.methods;
  const request = { hash, value: 1000 };
  const { payment_request } = await payee.client.unary(AddHoldInvoice, request, payee.settings);
  const sending = payer.client.serverStream(
    lnd.router.methods.SendPaymentV2,
    { payment_request, timeout_seconds: 5 },
    payer.settings,
  );
  for await (const { status, htlcs } of sending) {
    assert.equal(status, "IN_FLIGHT");
    if (htlcs.length > 0) break;
  }
  await untilHeld(payee, hash);
}

async function untilHeld({ client, settings }: Caller, hash: Buffer | undefined): Promise<void> {
  const { SubscribeSingleInvoice } = lnd.invoices.methods;
  for await (const { state } of client.serverStream(
    SubscribeSingleInvoice,
    { r_hash: hash },
    settings,
  )) {
    if (state === "ACCEPTED") return;
  }
}

async function tracked(
  { client, settings }: Caller,
  payment_hash: Buffer | undefined,
  last: string,
): Promise<lnd.Payment> {
  const { TrackPaymentV2 } = lnd.router.methods;
  for await (const payment of client.serverStream(TrackPaymentV2, { payment_hash }, settings)) {
    if (payment.status === last) return payment;
  }
  throw new Error("the stream ended early");
}
