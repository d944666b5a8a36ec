import assert from "node:assert/strict";
import { test } from "node:test";
import { createChainNetwork } from "@leaderlab/lnd-lightning";
import { clusterName } from "@leaderlab/lnd-sim";
import { startMemoryCluster } from "../cluster/start-memory-cluster.ts";
import { ScenarioNetwork } from "./scenario-network.ts";

const plan = { peers: ["bob"], channels: [{ from: clusterName, to: "bob", capacity: 100_000 }] };
const options = { seed: 1, nodes: 2, createLightning: createChainNetwork };

/** Starts a cluster that lnd-1 leads, with a channel to bob. */
async function startNetwork() {
  const cluster = await startMemoryCluster(options);
  const network = await cluster.finish(ScenarioNetwork.open(plan, cluster));
  assert.ok(network !== undefined);
  return {
    cluster,
    payBob: (from: string) => cluster.finish(network.pay({ from, to: "bob", satoshis: 1000 })),
    listPaymentEvents: () =>
      cluster.timeline.events
        .map(({ kind }) => kind)
        .filter((kind) => kind === "paymentSent" || kind === "paymentEnded"),
    [Symbol.asyncDispose]: () => cluster.stop(),
  };
}

test("a payment from the leader settles", async () => {
  await using lab = await startNetwork();
  assert.equal((await lab.payBob("lnd-1")).isSettled, true);
});

test("a payment from a node that has never led fails", async () => {
  await using lab = await startNetwork();
  assert.equal((await lab.payBob("lnd-2")).isSettled, false);
  assert.deepEqual(lab.listPaymentEvents(), ["paymentSent", "paymentEnded"]);
});

test("a payment from a node that was killed fails", async () => {
  await using lab = await startNetwork();
  await lab.cluster.finish(lab.cluster.node("lnd-1").kill());
  assert.equal((await lab.payBob("lnd-1")).isSettled, false);
});

test("an unexpected error is not reported as a failed payment", async (t) => {
  await using lab = await startNetwork();
  t.mock.method(lab.cluster.node("lnd-1"), "connect", () => {
    throw new RangeError("a bug");
  });
  await assert.rejects(lab.payBob("lnd-1"), /a bug/);
});

test("a payment from an unknown node is refused, and leaves nothing on the timeline", async () => {
  await using lab = await startNetwork();
  await assert.rejects(lab.payBob("zoe"), /there is no node .*zoe/);
  assert.deepEqual(lab.listPaymentEvents(), []);
});

test("opening the network times out if no node serves", async () => {
  await using cluster = await startMemoryCluster(options);
  for (const node of cluster.nodes) await cluster.finish(node.kill());
  await assert.rejects(
    cluster.finish(ScenarioNetwork.open(plan, cluster)),
    /no node served within 2 minutes/,
  );
});
