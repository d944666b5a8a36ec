import assert from "node:assert/strict";
import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock";
import { createClusterCounterparty, startCluster } from "@leaderlab/cluster";
import {
  CounterpartyError,
  createCallRecorder,
  createCounterparty,
  DatabaseError,
  explainMissingFlag,
  getReleaseFlags,
  hasChange,
  LabStore,
  PaymentError,
  parseLndRelease,
  startLnd,
  startNetwork,
} from "@leaderlab/lnd-sim";

const clock = createRealClock();

test("the counterparty of a single node creates and expires an invoice", async () => {
  await using lnd = await startLnd({ chain: true });
  const { counterparty } = lnd;
  const { invoice } = await counterparty.createInvoice({ satoshis: 500, memo: "tea" });
  assert.equal((await counterparty.expireInvoice(invoice)).state, "expired");
  await assert.rejects(counterparty.pay("not an invoice"), PaymentError);
  await assert.rejects(counterparty.stopPeer("nobody"), CounterpartyError);
  const { height } = await counterparty.mine(1);
  assert.equal((await counterparty.mine(6)).height, height + 6);
});

test("the counterparty of a network pays over a channel, and fails when told to", async () => {
  await using network = await startNetwork({
    nodes: ["shop", "alice"],
    channels: [{ from: "alice", to: "shop", capacity: 1_000_000 }],
  });
  const { counterparty } = network;
  const { invoice } = await counterparty.createInvoice({ satoshis: 2100, payee: "shop" });
  await counterparty.failNextPayment("no_route");
  await assert.rejects(counterparty.pay(invoice), { reason: "injected" });
  assert.equal((await counterparty.pay(invoice, { from: "alice" })).status, "settled");
  assert.equal((await counterparty.lookupInvoice(invoice)).state, "settled");
});

test("a program creates the counterparty of a cluster", async () => {
  await using cluster = await startCluster({ runtime: "memory", seed: 1, nodes: 1 });
  await cluster.time.advance(10_000);
  await assert.rejects(createClusterCounterparty(cluster).pay("junk"), {
    reason: "invalid_invoice",
  });
});

test("a program assembles a stored lab, whose chain survives a restart", async () => {
  const path = join(mkdtempSync("lab-"), "lab.db");
  const store = await LabStore.open(path, { clock, realClock: clock });
  const recorder = createCallRecorder({ clock, node: "lnd", version: () => "0.21" });
  const counterparty = createCounterparty({
    lightning: store.lightning,
    clock,
    timeoutClock: clock,
    signal: new AbortController().signal,
    chainHint: "",
    network: () => "regtest",
    nodes: () => [],
    addPeer: async () => {},
    calls: () => recorder.calls,
  });
  assert.deepEqual(await counterparty.calls(), []);
  store.lightning.ledger.mine(3);
  const { height } = store.lightning.ledger.chain.tip;
  await store.close();
  const reopened = await LabStore.open(path, { clock, realClock: clock });
  assert.equal(reopened.lightning.ledger.chain.tip.height, height);
  await reopened.close();
  assert.equal(new DatabaseError("full").code, "UNKNOWN");
});

test("a release of lnd has its own flags and changes", () => {
  const [older, newer] = [parseLndRelease("0.18"), parseLndRelease("0.21")];
  assert.ok(older && newer);
  assert.notDeepEqual(getReleaseFlags(older), getReleaseFlags(newer));
  assert.match(explainMissingFlag("tor.v2", newer) ?? "", /0\.21/);
  assert.deepEqual(
    [hasChange(older, "accountability"), hasChange(newer, "accountability")],
    [false, true],
  );
});
