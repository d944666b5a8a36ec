/** Follows a stored lab through `GET /api/network`, as the Develop view does. */

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, type TestContext, test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { createRealClock, poll } from "@leaderlab/clock";
import type { LabCall, NetworkStatus } from "@leaderlab/lnd-sim";
import { invoices, lightning, router } from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import type { LabOptions } from "../options/lab-options.ts";
import { startLab } from "../start-lab.ts";

const clock = createRealClock();
const pollTimeoutMs = 30_000;
const root = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
after(() => rmSync(root, { recursive: true }));

/** Starts a lab that stops when the test ends, and returns its API and a client of lnd. */
async function startTestLab(t: TestContext, options: LabOptions) {
  const lab = await startLab({ web: false, bitcoind: false, ...options });
  const app = createRpcClient(lab.grpcHost, { ca: Buffer.from(lab.cert) });
  const auth = { metadata: { macaroon: lab.macaroon } };

  async function stop(): Promise<void> {
    app.close();
    await lab.stop();
  }
  t.after(stop);

  /** Sends a request such as `GET lab`, and checks the response's status. */
  async function api(line: string, body?: object, status = /^20/) {
    const [method = "", path] = line.split(" ");
    const response = await fetch(new URL(`/api/${path}`, lab.apiUrl), {
      method,
      ...(body && { headers: { "content-type": "application/json" }, body: JSON.stringify(body) }),
    });
    const text = await response.text();
    assert.match(String(response.status), status, text);
    return JSON.parse(text);
  }

  const readNetwork = (query = ""): Promise<NetworkStatus> => api(`GET network${query}`);

  /** Polls the network until `find` returns something, and fails if that takes too long. */
  async function waitFor<T>(
    what: string,
    find: (network: NetworkStatus) => T | false | undefined,
  ): Promise<T> {
    const found = await poll(clock, async () => find(await readNetwork()), {
      timeoutMs: pollTimeoutMs,
    });
    return found ?? assert.fail(`timed out waiting for ${what}`);
  }

  const addInvoice = async (value: number, memo = "") =>
    (await app.unary(lightning.methods.AddInvoice, { value, memo }, auth)).payment_request;

  /** Pays as the app, and resolves with the payment's final status. */
  async function pay(payment_request: string): Promise<unknown> {
    const request = { payment_request, timeout_seconds: 60, fee_limit_sat: 100 };
    let status: unknown;
    for await (const update of app.serverStream(router.methods.SendPaymentV2, request, auth)) {
      status = update.status;
    }
    return status;
  }

  return { app, auth, api, readNetwork, waitFor, addInvoice, pay, stop };
}

/** Starts a stored lab with four peers. dave and erin have no route to the others. */
async function startStoredLab(t: TestContext) {
  const dir = mkdtempSync(join(root, "lab-"));
  const peers = ["bob", "carol", "dave", "erin"];
  const channels = ["lnd:bob=1000000,200000", "bob:carol=500000,100000", "dave:erin=5000000"];
  const lab = await startTestLab(t, { dir, peers, channels });

  /** Stops the lab, and returns a new one that runs from the same folder. */
  async function restart() {
    await lab.stop();
    return startTestLab(t, { dir });
  }
  return { ...lab, restart };
}

/** Asserts the fields of `actual` that `expected` names. */
function assertHas<T extends object>(actual: T | undefined, expected: Partial<T>): void {
  assert.deepEqual(actual, { ...actual, ...expected });
}

test("each node has its balances and peers, and a poll is not one of the app's calls", async (t) => {
  const { app, auth, api, readNetwork } = await startStoredLab(t);
  await api("POST chain/fund", { to: "lnd", satoshis: 7000, confirmed: false });
  const { nodes } = await readNetwork();
  assert.deepEqual(await api("GET calls"), []);
  assert.deepEqual(
    nodes.map(({ name, peers }) => `${name}: ${peers.toSorted()}`),
    ["lnd: bob", "bob: carol,lnd", "carol: bob", "dave: erin", "erin: dave"],
  );
  const wallet = await app.unary(lightning.methods.WalletBalance, {}, auth);
  const onChain = { confirmed: Number(wallet.confirmed_balance), unconfirmed: 7000 };
  assertHas(nodes[0], { isPeer: false, isOnline: true, onChain, canReceive: 190_000 });
  assert.match((await api("GET network?node=zoe", undefined, /404/)).error, /no node zoe, only/);
  await api("GET network?node=bob&node=carol", undefined, /400/);
});

test("deposits leave out change, and survive a restart", async (t) => {
  const { app, auth, api, readNetwork, restart } = await startStoredLab(t);
  await api("POST chain/fund", { to: "lnd", satoshis: 7000, confirmed: false });
  const { deposits = [] } = await readNetwork();
  assertHas(deposits[0], { satoshis: 7000, confirmations: 0 });
  const { transactions } = await app.unary(lightning.methods.GetTransactions, {}, auth);
  assert.deepEqual(
    deposits.map(({ txid }) => txid),
    transactions.filter(({ amount }) => Number(amount) > 0).map(({ tx_hash }) => tx_hash),
  );
  const restarted = await restart();
  assert.deepEqual((await restarted.readNetwork()).deposits, deposits);
});

test("an invoice is open, paid or expired, and a peer with a route pays it", async (t) => {
  const { api, readNetwork, addInvoice } = await startStoredLab(t);
  await api("POST invoices/pay", { invoice: await addInvoice(2100, "Order 1") });
  await api("POST invoices/expire", { invoice: await addInvoice(5, "Order 2") });
  await addInvoice(0, "Order 3");
  const listed = (await readNetwork("?node=lnd-1")).invoices;
  assert.deepEqual(
    listed.map((each) => [each.memo, each.state, each.satoshis, each.payer]).toSorted(),
    [
      ["Order 1", "settled", 2100, "bob"],
      ["Order 2", "expired", 5, null],
      ["Order 3", "open", null, null],
    ],
  );
  assertHas((await readNetwork("?node=bob")).payments[0], { to: "lnd", status: "settled" });
  // Without carol, no peer has a channel to bob. dave has the most to spend, but no route.
  await api("POST peers", { name: "frank" });
  await api("POST channels", { from: "frank", to: "lnd", capacity: 100_000 });
  const { invoice } = await api("POST invoices", { payee: "bob", satoshis: 1000 });
  await api("POST peers/carol/stop", {});
  assert.equal((await api("POST invoices/pay", { invoice })).from, "frank");
});

test("a failed payment has its reason, and its call is among the failed ones", async (t) => {
  const { api, readNetwork, pay } = await startStoredLab(t);
  const { invoice } = await api("POST invoices", { payee: "erin", satoshis: 5000 });
  assert.equal(await pay(invoice), "FAILED");
  const code = "FAILURE_REASON_NO_ROUTE";
  assertHas((await readNetwork()).payments[0], { status: "failed", code, to: "erin" });
  const failed: readonly LabCall[] = await api("GET calls?failed=true");
  assert.deepEqual(
    failed.map(({ method, status, failure }) => [method, status, failure]),
    [["Router.SendPaymentV2", "OK", code]],
  );
  await api("GET calls?failed=yes", undefined, /400/);
});

test("a stuck payment is held, and only the app can settle its own hold invoice", async (t) => {
  const { app, auth, api, readNetwork } = await startStoredLab(t);
  await api("POST payments/fail-next", { reason: "stuck" });
  assert.equal((await readNetwork()).nextFailure, "IN_FLIGHT");
  const hash = createHash("sha256").update("the app's secret").digest();
  const added = await app.unary(invoices.methods.AddHoldInvoice, { hash, value: 900 }, auth);
  const invoice = added.payment_request;
  await api("POST invoices/pay", { invoice });
  const find = async () => (await readNetwork()).invoices.find((each) => each.invoice === invoice);
  assertHas(await find(), { state: "held", canSettle: true, payer: "bob", paidSatoshis: 900 });
  await api("POST invoices/settle", { invoice });
  assertHas(await find(), { state: "held", canSettle: false, payer: "bob", paidSatoshis: 900 });
  await api("POST invoices/cancel", { invoice });
  assertHas(await find(), { state: "canceled", paidSatoshis: 0 });
  assert.equal((await readNetwork()).nextFailure, null);
});

test("a held payment outlasts newer invoices and a restart, and is then settled", async (t) => {
  const { api, readNetwork, waitFor, addInvoice, pay, restart } = await startStoredLab(t);
  const terms = { payee: "carol", satoshis: 40_000, outcome: "hold" };
  const { invoice } = await api("POST invoices", terms);
  const paymentEnded = assert.rejects(pay(invoice), { name: "RpcError" });
  const findHeld = ({ payments }: NetworkStatus) => payments.find((p) => p.status === "held");
  await waitFor("a held payment", findHeld);
  // Each node lists only its newest invoices, and those that are held.
  const maxListed = { lnd: 100, peer: 20 };
  for (let count = 0; count <= maxListed.lnd; count++) await addInvoice(1 + count);
  for (let count = 0; count <= maxListed.peer; count++)
    await api("POST invoices", { payee: "carol" });
  const { invoices: before, channels } = await readNetwork();
  assert.deepEqual(channels[1]?.htlcs, [{ from: "bob", count: 1, satoshis: 40_000 }]);
  assert.equal(before.length, maxListed.lnd + maxListed.peer + 1);
  const restarted = await restart();
  await paymentEnded;
  assertHas(await restarted.waitFor("the held payment", findHeld), {
    invoice,
    to: "carol",
    via: ["bob"],
    feeMsat: null,
  });
  // The nodes read their invoices once they serve.
  const byHash = (all: typeof before) => new Map(all.map((each) => [each.paymentHash, each]));
  await restarted.waitFor("the same invoices", ({ invoices: all }) =>
    isDeepStrictEqual(byHash(all), byHash(before)),
  );
  await restarted.api("POST invoices/settle", { invoice });
  const settled = await restarted.waitFor("a settled payment", ({ payments }) =>
    payments.find((p) => p.status === "settled"),
  );
  assertHas(settled, { invoice, feeMsat: 1040 });
  await restarted.app.unary(
    lightning.methods.DeleteAllPayments,
    { failed_payments_only: true },
    restarted.auth,
  );
  assert.deepEqual((await restarted.readNetwork()).payments, [settled]);
});

test("a channel is listed from its funding until its force close has been swept", async (t) => {
  const { api, readNetwork } = await startStoredLab(t);
  const order = { from: "carol", to: "dave", capacity: 300_000, private: true, confirmed: false };
  const { channelPoint } = await api("POST channels", order);
  const find = async () =>
    (await readNetwork()).channels.find((each) => each.channelPoint === channelPoint);
  const mineRest = async () => api("POST chain/mine", { blocks: (await find())?.blocksLeft });
  assertHas(await find(), { status: "pending", id: null, isPrivate: true, confirmations: 0 });
  await mineRest();
  assertHas(await find(), { status: "open", isActive: true, blocksLeft: 0 });
  const refused = await api(`DELETE channels/${channelPoint}?by=bob`, undefined, /400/);
  assert.equal(refused.error, "only carol or dave can close this channel");
  const held = await api("POST invoices", { payee: "dave", satoshis: 50_000, outcome: "hold" });
  await api("POST invoices/pay", { invoice: held.invoice, from: "carol" });
  await api(`DELETE channels/${channelPoint}?force=true&confirmed=false&by=carol`);
  assertHas(await find(), { status: "closing", isForceClosed: true, confirmations: 0 });
  assertHas(await find(), { inFlight: 50_000 });
  await mineRest();
  assertHas(await find(), { inFlight: 50_000 });
  for (let step = 0; step < 5 && (await find())?.inFlight; step++) await mineRest();
  assertHas(await find(), { inFlight: 0, htlcs: [] });
  assert.ok(((await find())?.blocksLeft ?? 0) > 10, "carol's funds are time-locked");
  for (let step = 0; step < 5 && (await find()); step++) await mineRest();
  assert.equal(await find(), undefined);
});

test("a stopped node keeps its invoices, and its channels are inactive", async (t) => {
  const { api, readNetwork, addInvoice } = await startStoredLab(t);
  await addInvoice(7);
  await api("POST nodes/lnd-1/kill", {});
  const { nodes, channels, invoices: listed } = await readNetwork();
  assertHas(nodes[0], { isOnline: false, onChain: null, canSend: 0, peers: [] });
  assertHas(channels[0], { status: "open", isActive: false });
  assert.equal(listed.filter(({ payee }) => payee === "lnd").length, 1);
});

test("a cluster without peers is one node, whose invoices outlast a failover", async (t) => {
  // With the default of 3 s, the standby could lose its session on a busy machine.
  const { api, readNetwork } = await startTestLab(t, {
    nodes: 2,
    ttl: "10m",
    db: "etcd",
    peers: [],
  });
  await api("POST invoices", { payee: "lnd", memo: "before" });
  await api("POST nodes/lnd-1/stop", {});
  await api("POST invoices", { payee: "lnd", memo: "after" });
  const { nodes, channels, invoices: listed } = await readNetwork("?node=lnd-2");
  assert.deepEqual([nodes.map(({ name }) => name), channels], [["lnd"], []]);
  assert.deepEqual(
    listed.map(({ payee, memo }) => `${payee} ${memo}`),
    ["lnd after", "lnd before"],
  );
});
