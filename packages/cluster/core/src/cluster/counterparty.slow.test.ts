import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import type { Counterparty } from "@leaderlab/lnd-sim";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import { startLnd, startNetwork } from "../standalone/index.ts";
import { awaitEvent } from "../timeline/await-event.ts";
import { startCluster } from "./cluster.ts";

const { AddInvoice, GetInfo, LookupInvoice, WalletBalance } = lnd.lightning.methods;

/** A lab as an app sees it. */
interface Lab {
  readonly counterparty: Counterparty;
  readonly name: string;
  readonly peer: string;
  readonly client: RpcClient;
  readonly macaroon: string;
  /** Awaits one of the app's calls. */
  finish<T>(work: Promise<T>): Promise<T>;
  stop(): Promise<void>;
}

const connect = (node: { rpcAddress: string; cert: string; macaroon: string }) => ({
  client: createRpcClient(node.rpcAddress, { ca: Buffer.from(node.cert) }),
  macaroon: node.macaroon,
  finish: <T>(work: Promise<T>) => work,
});

async function startClusterLab(options: Parameters<typeof startCluster>[0]): Promise<Lab> {
  const cluster = await startCluster({
    ...options,
    nodes: 1,
    chain: true,
    directPayments: true,
    ttl: 600,
  });
  await cluster.finish(
    awaitEvent(cluster.timeline, (e) => e.kind === "state" && e.state === "SERVER_ACTIVE"),
  );
  const node = cluster.node("lnd-1");
  return {
    counterparty: cluster.counterparty,
    name: "lnd",
    peer: "alice",
    client: node.connect(),
    macaroon: node.macaroon,
    finish: (work) => cluster.finish(work),
    stop: () => cluster.stop(),
  };
}

const labs: Readonly<Record<string, () => Promise<Lab>>> = {
  async startLnd() {
    const node = await startLnd({ chain: true, directPayments: true, clock: "virtual" });
    const { counterparty, stop } = node;
    return { counterparty, stop, name: "lnd", peer: "alice", ...connect(node) };
  },
  async startNetwork() {
    const channels = [{ from: "shop", to: "bob", capacity: 1_000_000, pushed: 500_000 }];
    const { counterparty, stop, node } = await startNetwork({ nodes: ["shop", "bob"], channels });
    return { counterparty, stop, name: "shop", peer: "bob", ...connect(node("shop")) };
  },
  startCluster: () => startClusterLab({}),
  "startCluster in memory": () => startClusterLab({ runtime: "memory", seed: 1 }),
};

for (const [title, start] of Object.entries(labs)) {
  describe(`the counterparty of ${title}`, () => {
    let lab: Lab;
    let party: Counterparty;
    before(async () => {
      lab = await start();
      party = lab.counterparty;
    });
    after(async () => {
      lab.client.close();
      await lab.stop();
    });
    const call = ((method, request) =>
      lab.finish(
        lab.client.unary(method, request, { metadata: { macaroon: lab.macaroon } }),
      )) as RpcClient["unary"];
    const addInvoice = async (value: number) =>
      (await call(AddInvoice, { value, memo: "tea" })).payment_request;
    /** Pays as the app, and resolves with the failure reason or the status. */
    const appPays = async (payment_request: string) => {
      const request = { payment_request, timeout_seconds: 60, no_inflight_updates: true };
      const settings = { metadata: { macaroon: lab.macaroon } };
      const { SendPaymentV2 } = lnd.router.methods;
      for await (const payment of lab.client.serverStream(SendPaymentV2, request, settings)) {
        return payment.status === "FAILED" ? payment.failure_reason : payment.status;
      }
      return undefined;
    };

    test("pays an invoice in any form that users paste, but only once", async () => {
      const forms = [
        (text: string) => ` lightning:${text}\r\n`,
        (text: string) => `LIGHTNING:${text.toUpperCase()}`,
        (text: string) => `bitcoin:bcrt1qxyz?amount=1&lightning=${text}&label=a`,
      ];
      for (const form of forms) {
        const invoice = await addInvoice(2100);
        const { status, satoshis, memo, to, paymentHash, preimage } = await party.pay(
          form(invoice),
        );
        assert.deepEqual([status, satoshis, memo, to], ["settled", 2100, "tea", lab.name]);
        const stored = await call(LookupInvoice, { r_hash: Buffer.from(paymentHash, "hex") });
        assert.deepEqual([stored.state, stored.r_preimage.toString("hex")], ["SETTLED", preimage]);
        await assert.rejects(party.pay(invoice), { name: "PaymentError", reason: "already_paid" });
      }
    });

    test("tells apart the reasons why an invoice cannot be paid", async () => {
      const [canceled, noAmount] = [await addInvoice(5), await addInvoice(0)];
      assert.equal((await party.cancelInvoice(canceled)).state, "canceled");
      await assert.rejects(party.pay(canceled), { reason: "canceled" });
      await assert.rejects(party.pay(noAmount), { reason: "no_amount" });
      assert.equal((await party.pay(noAmount, { satoshis: 7 })).satoshis, 7);
      const fixed = await addInvoice(5);
      await assert.rejects(party.pay(fixed, { satoshis: 4 }), { reason: "amount_too_low" });
      await assert.rejects(party.pay(fixed.slice(0, -1)), { reason: "invalid_invoice" });
      assert.equal((await party.pay(fixed, { satoshis: 6 })).status, "settled");
    });

    test("expires a 24-hour invoice without moving the clock", async () => {
      const invoice = await addInvoice(5);
      const { state, paymentHash } = await party.expireInvoice(invoice);
      assert.equal(state, "expired");
      await assert.rejects(party.pay(invoice), { reason: "expired" });
      const expired = await call(LookupInvoice, { r_hash: Buffer.from(paymentHash, "hex") });
      const { r_hash } = await call(AddInvoice, {});
      const now = Number((await call(LookupInvoice, { r_hash })).creation_date);
      assert.equal(expired.state, "CANCELED");
      assert.ok(Number(expired.creation_date) + Number(expired.expiry) <= now);
      assert.ok(now - Number(expired.creation_date) < 3600);
    });

    test("reports a payment to the app's hold invoice as held", async () => {
      const preimage = Buffer.alloc(32, 7);
      const hash = Buffer.from(await crypto.subtle.digest("SHA-256", preimage));
      const { AddHoldInvoice, SettleInvoice } = lnd.invoices.methods;
      const { payment_request: invoice } = await call(AddHoldInvoice, { hash, value: 9 });
      assert.equal((await party.pay(invoice)).status, "held");
      await assert.rejects(party.pay(invoice), { reason: "in_flight" });
      await call(SettleInvoice, { preimage });
      assert.equal((await party.lookupInvoice(invoice)).state, "settled");
    });

    test("creates invoices that settle, are held or fail", async () => {
      const create = (outcome: "settle" | "hold" | "fail") =>
        party.createInvoice({ satoshis: 50, outcome });
      const [plain, held, otherHeld] = await Promise.all([
        create("settle"),
        create("hold"),
        create("hold"),
      ]);
      assert.deepEqual([plain.payee, plain.state, plain.satoshis], [lab.peer, "open", 50]);
      assert.equal(await lab.finish(appPays(plain.invoice)), "SUCCEEDED");
      const paying = appPays(held.invoice);
      assert.equal((await party.settleInvoice(held.invoice)).state, "settled");
      assert.equal(await lab.finish(paying), "SUCCEEDED");
      assert.equal((await party.pay(otherHeld.invoice, { from: lab.name })).status, "held");
      assert.equal((await party.cancelInvoice(otherHeld.invoice)).state, "canceled");
      const failure = await lab.finish(appPays((await create("fail")).invoice));
      assert.equal(failure, "FAILURE_REASON_INCORRECT_PAYMENT_DETAILS");
    });

    test("fails exactly the next payment", async () => {
      const { invoice } = await party.createInvoice({ satoshis: 50 });
      await party.failNextPayment("timeout");
      assert.equal(await lab.finish(appPays(invoice)), "FAILURE_REASON_TIMEOUT");
      assert.equal(await lab.finish(appPays(invoice)), "SUCCEEDED");
      await party.failNextPayment();
      await assert.rejects(party.pay(await addInvoice(1)), { reason: "injected" });
      await assert.rejects(party.failNextPayment("luck"), /expected one of no_route/);
    });

    test("stops and starts a peer", async () => {
      const { invoice } = await party.createInvoice({ satoshis: 50 });
      assert.deepEqual(await party.stopPeer(lab.peer), { name: lab.peer, isRunning: false });
      await assert.rejects(party.pay(invoice), { reason: "payee_offline" });
      const own = await addInvoice(1);
      await assert.rejects(party.pay(own, { from: lab.peer }), { reason: "payer_offline" });
      await party.startPeer(lab.peer);
      assert.equal(await lab.finish(appPays(invoice)), "SUCCEEDED");
      await assert.rejects(party.stopPeer("zed"), /there is no node zed/);
    });

    test("mines, and funds with or without a confirmation", async () => {
      const { height } = await party.mine();
      await party.fund(lab.name, 70_000, { confirmed: false });
      assert.equal((await call(WalletBalance, {})).unconfirmed_balance, "70000");
      await party.fund(lab.name, 30_000);
      assert.equal((await call(WalletBalance, {})).unconfirmed_balance, "0");
      assert.equal((await party.mine(2)).height, height + 3);
    });

    test("lists the app's calls, without secrets or the lab's own calls", async () => {
      await call(GetInfo, {});
      const permissions = [{ entity: "info", action: "read" }];
      const { macaroon } = await call(lnd.lightning.methods.BakeMacaroon, { permissions });
      await assert.rejects(call(LookupInvoice, { r_hash: Buffer.alloc(32) }));
      await party.pay(await addInvoice(3));
      const calls = await party.calls({ limit: 4 });
      assert.deepEqual(
        calls.map(({ method, status }) => `${method} ${status}`),
        ["GetInfo OK", "BakeMacaroon OK", "LookupInvoice NOT_FOUND", "AddInvoice OK"].map(
          (text) => `Lightning.${text}`,
        ),
      );
      assert.deepEqual(calls[3]?.request, { memo: "tea", value: "3" });
      assert.ok(!JSON.stringify(calls).includes(macaroon));
      assert.equal((await party.calls({ method: "GetInfo" })).length, 1);
      assert.equal((await party.calls({ method: "getinfo" })).length, 1);
    });
  });
}

test("a cluster's node has the cert, macaroon and history of a single node", async () => {
  await using cluster = await startCluster({ nodes: 1, directPayments: true, ttl: 600 });
  await awaitEvent(cluster.timeline, (e) => e.kind === "state" && e.state === "SERVER_ACTIVE");
  const node = cluster.node("lnd-1");
  const { client, macaroon } = connect(node);
  await client.unary(GetInfo, {}, { metadata: { macaroon } }).finally(() => client.close());
  assert.deepEqual(
    node.history.calls().map(({ method }) => method),
    ["GetInfo"],
  );
  await assert.rejects(cluster.counterparty.mine(), /no chain.*chain: true/);
});

for (const runtime of [{}, { runtime: "memory", seed: 1 }] as const) {
  const where = "runtime" in runtime ? "in memory" : "on sockets";
  test(`fund waits for a leader while a node is running, ${where}`, async () => {
    const options = { ...runtime, nodes: 2, chain: true, directPayments: true, ttl: 600 };
    await using cluster = await startCluster(options);
    const { counterparty } = cluster;
    await counterparty.fund("lnd", 5000);
    await cluster.finish(cluster.node("lnd-1").stop());
    await counterparty.fund("lnd", 7000);
    const leader = cluster.node("lnd-2");
    const client = leader.connect();
    const settings = { metadata: { macaroon: leader.macaroon } };
    const balance = client.unary(WalletBalance, {}, settings).finally(() => client.close());
    assert.equal((await cluster.finish(balance)).confirmed_balance, "12000");
    await cluster.finish(leader.kill());
    await assert.rejects(counterparty.fund("lnd", 5000), /lnd is offline/);
  });
}
