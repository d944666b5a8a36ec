import assert from "node:assert/strict";
import { test } from "node:test";
import { lightning } from "@leaderlab/proto/lnd";
import { startCluster } from "../../cluster/cluster.ts";
import type { Cluster } from "../../cluster/cluster-api.ts";

const second = 1000;

/** Two nodes of which the first leads and cannot reach etcd any more, its next health check less than 10 s away. */
async function cutOff(): Promise<Cluster> {
  const cluster = await startCluster({
    runtime: "memory",
    seed: 5,
    nodes: 2,
    ttl: 5,
    lndFlags: () => ["--healthcheck.leader.interval=10s"],
  });
  await cluster.time.advance(2 * second);
  await cluster.finish(cluster.fault({ kind: "blackhole", link: "lnd-1:etcd" }));
  return cluster;
}

/** When the first event of a kind happened to the first node. */
function timeOf(cluster: Cluster, kind: "leadershipLost" | "exited"): number {
  const event = cluster.timeline.events.find(
    (each) => each.kind === kind && "node" in each && each.node === "lnd-1",
  );
  return event?.atMs ?? assert.fail(`lnd-1 has no ${kind}`);
}

/** Asks the first node for an invoice; how long the answer took and what it was. */
async function askForInvoice(cluster: Cluster) {
  const node = cluster.node("lnd-1");
  const metadata = { macaroon: node.macaroon };
  const startMs = cluster.clock.now();
  const answer = await node
    .connect()
    .unary(lightning.methods.AddInvoice, { value: "1" }, { metadata })
    .then(() => "added")
    .catch((error: Error) => error.message);
  return { answer, tookMs: Math.round((cluster.clock.now() - startMs) / 100) * 100 };
}

test("a leader that is cut off from its state in etcd ends 35 s after its failed check: 30 for a read, 5 to resign", async () => {
  await using cluster = await cutOff();
  await cluster.time.advance(60 * second);
  const tookMs = timeOf(cluster, "exited") - timeOf(cluster, "leadershipLost");
  assert.ok(Math.abs(tookMs - 35 * second) < 100, `it took ${tookMs} ms`);
  const overlap = cluster.timeline.events.find(
    (event) => event.kind === "windowClosed" && event.window === "overlap",
  );
  assert.ok(overlap?.kind === "windowClosed" && overlap.durationMs > 35 * second);
});

test("a cut-off leader blocks an invoice for 30 s and finds no root key, and none at once while it resigns", async () => {
  await using cluster = await cutOff();
  const waiting = askForInvoice(cluster);
  await cluster.time.advance(31 * second);
  const noKey = "cannot retrieve macaroon: cannot get macaroon:";
  assert.deepEqual(await waiting, {
    answer: `${noKey} root key bucket not found`,
    tookMs: 30 * second,
  });
  await cluster.time.advance(timeOf(cluster, "leadershipLost") + 32 * second - cluster.clock.now());
  assert.equal(cluster.node("lnd-1").state, "SERVER_ACTIVE");
  assert.deepEqual(await cluster.finish(askForInvoice(cluster)), {
    answer: `${noKey} macaroon store is locked`,
    tookMs: 0,
  });
});

test("an invoice that a cut-off leader blocks is added when the link heals in time", async () => {
  await using cluster = await cutOff();
  const waiting = askForInvoice(cluster);
  await cluster.time.advance(6 * second);
  const [fault = assert.fail("nothing is cut")] = cluster.faults;
  await cluster.finish(fault.undo());
  await cluster.time.advance(second);
  assert.equal((await waiting).answer, "added");
  assert.deepEqual(
    cluster.nodes.map(({ state }) => state),
    ["SERVER_ACTIVE", "SERVER_ACTIVE"],
  );
});
