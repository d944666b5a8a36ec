import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { createSeededRandom, createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { getSeed, getSeeds } from "@leaderlab/clock/testing";
import { type ClusterOptions, startCluster } from "@leaderlab/cluster-core";
import { type Cluster, networkOf, ScenarioNetwork } from "@leaderlab/cluster-core/memory";
import { createChainNetwork } from "@leaderlab/lnd-lightning";
import { clusterName } from "@leaderlab/lnd-sim";
import * as lnd from "@leaderlab/proto/lnd";

const names = [clusterName, "bob", "carol"] as const;
const minute = 60_000;

async function startLab(options: ClusterOptions) {
  const cluster = await startCluster({
    ...options,
    nodes: 2,
    createLightning: createChainNetwork,
  });
  const channels = [
    { from: clusterName, to: "bob", capacity: 400_000, pushed: 100_000 },
    { from: "bob", to: "carol", capacity: 300_000, pushed: 100_000 },
  ];
  const plan = { peers: ["bob", "carol"], channels };
  const network = await cluster.finish(ScenarioNetwork.open(plan, cluster));
  const { ledger } = cluster.lightning;
  assert.ok(network !== undefined && ledger !== undefined);
  return { cluster, network, ledger };
}

type Lab = Awaited<ReturnType<typeof startLab>>;

/** One thing that happens to a network: mostly payments, which may be under way when the leader is killed. */
async function act({ cluster, network, ledger }: Lab, pick: (below: number) => number) {
  const [from, to] = [names[pick(3)], names[pick(3)]] as const;
  const what = pick(12);
  const leader = cluster.nodes.find(({ state }) => state === "SERVER_ACTIVE");
  if (what < 8 && from !== undefined && to !== undefined && from !== to) {
    const paying = network.pay({ from, to, satoshis: 1000 + pick(50_000) }).catch(() => {});
    if (what < 6) await cluster.finish(paying);
  } else if (what === 8) await leader?.kill();
  else if (what === 9) {
    for (const node of cluster.nodes) if (node.status === "killed") await node.start();
  } else if (what === 10) network.mine(1 + pick(6));
  else if (what === 11) {
    const lab = networkOf(ledger, cluster, cluster.peers.nodes);
    if (leader !== undefined && ledger.channels.length < 6)
      await cluster.finish(
        lab.openChannel({ from: "carol", to: clusterName, capacity: 200_000 }).catch(() => {}),
      );
  }
}

/** What a node has sent and received, and what is still under way. */
async function accounts(cluster: Cluster, name: string) {
  const nodes = [...cluster.nodes, ...cluster.peers.nodes];
  const node = nodes.find((one) =>
    name === clusterName ? one.state === "SERVER_ACTIVE" : one.name === name,
  );
  assert.ok(node !== undefined, name);
  const client = node.connect();
  const settings = { metadata: { macaroon: node.macaroon } };
  const { ListPayments, ListInvoices } = lnd.lightning.methods;
  const request = { include_incomplete: true };
  const { payments } = await client.unary(ListPayments, request, settings);
  const { invoices } = await client.unary(ListInvoices, { num_max_invoices: 1000 }, settings);
  client.close();
  const sum = (values: readonly string[]) => values.reduce((total, one) => total + Number(one), 0);
  return {
    sent: sum(payments.flatMap(({ status, value }) => (status === "SUCCEEDED" ? [value] : []))),
    received: sum(invoices.flatMap(({ state, value }) => (state === "SETTLED" ? [value] : []))),
    underWay: payments.filter(({ status }) => status === "IN_FLIGHT").length,
  };
}

/** Mirrors: regtest, which halves the subsidy every 150 blocks. */
const subsidyAt = (height: number) => 5_000_000_000n >> BigInt(Math.floor(height / 150));

async function check(options: ClusterOptions, seed: number, actions: number): Promise<void> {
  const lab = await startLab(options);
  const { cluster, ledger } = lab;
  const random = createSeededRandom(seed);
  const pick = (below: number) => Math.floor(random.nextFloat() * below);
  const pass = (ms: number) => cluster.finish(cluster.clock.sleep(ms));
  for (let count = 0; count < actions; count++) {
    await act(lab, pick);
    await pass(pick(options.runtime === "memory" ? 5000 : 500));
  }
  for (const node of cluster.nodes) if (node.status === "killed") await node.start();
  const paid = async () => {
    const all = await cluster.finish(Promise.all(names.map((name) => accounts(cluster, name))));
    const total = (field: "sent" | "received" | "underWay") =>
      all.reduce((sum, one) => sum + one[field], 0);
    return { sent: total("sent"), received: total("received"), underWay: total("underWay") };
  };
  await pass(options.runtime === "memory" ? 5 * minute : 10_000);
  const { sent, received, underWay } = await paid();
  assert.deepEqual([underWay, sent], [0, received]);
  assert.ok(sent > 0, "payments arrived");
  for (const channel of ledger.channels) {
    const { localMsat, remoteMsat, commitFee } = channel.viewOf(channel.terms.funder);
    // Each output of a commitment has an anchor; what is too small for one is part of the fee.
    const outputs = [localMsat / 1000n, remoteMsat / 1000n].filter((sats) => sats >= 354n);
    const parts = outputs.reduce((sum, sats) => sum + sats + 330n, commitFee);
    assert.deepEqual([channel.htlcs.length, parts], [0, channel.terms.capacity]);
  }
  // A block can trigger a sweep, whose fee belongs to no one until it is mined too.
  do ledger.mine(1);
  while (ledger.chain.mempool.length > 0);
  const heights = Array.from({ length: ledger.chain.tip.height }, (_value, at) => at + 1);
  assert.equal(
    ledger.chain.supply,
    heights.reduce((sum, height) => sum + subsidyAt(height), 0n),
  );
  await cluster.stop();
}

const what = "no satoshi appears or vanishes over payments, blocks, new channels, kills, failovers";

test(`${what}, in simulation`, async () => {
  const seeds = getSeeds(process.env["LEADERLAB_THOROUGH"] === "1" ? 10 : 1);
  for (const seed of seeds) await check({ runtime: "memory", seed }, seed, 60);
});

test(`${what}, on sockets`, { timeout: 4 * minute }, async () => {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-satoshis-"));
  try {
    await check({ clock: createRealClock(), random: createSystemRandom(), folder }, getSeed(), 40);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
