import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:net";
import { test } from "node:test";
import { probeState } from "../clients/probe-state.ts";
import { MemoryRuntime } from "../runtimes/memory/memory-runtime.ts";
import { awaitEvent } from "../timeline/await-event.ts";
import { startCluster } from "./cluster.ts";
import type { Cluster } from "./cluster-api.ts";
import { startClusterOn } from "./start-cluster.ts";
import { startMemoryCluster } from "./start-memory-cluster.ts";

async function put(cluster: Cluster, suffix: string | Buffer, value: string) {
  const client = cluster.connectEtcd("other", { member: "etcd" });
  const key = Buffer.concat([Buffer.from("cluster-leader/"), Buffer.from(suffix)]);
  const success = [{ kind: "put", request: { key, value: Buffer.from(value) } }] as const;
  await cluster.finish(client.txn({ compare: [], success, failure: [] }));
  client.close();
}

async function isListening(url: string | undefined): Promise<boolean> {
  const socket = connect(Number(new URL(url ?? "").port), "127.0.0.1");
  return once(socket, "connect").then(
    () => Boolean(socket.destroy()),
    () => false,
  );
}

test("foreign keys under the election prefix are listed, with long ones truncated", async () => {
  await using cluster = await startMemoryCluster({ seed: 1, nodes: 0 });
  const suffixes = ["x", "", "-1", "k".repeat(9999), Buffer.of(0xfe), Buffer.of(0xff)];
  for (const suffix of suffixes) await put(cluster, suffix, "v".repeat(9999));
  await put(cluster, "x", "changed");
  const { queue } = cluster.snapshot();
  assert.deepEqual(queue[0], { lease: "x", node: "changed", leaseRemainingMs: null });
  assert.equal(queue.length, suffixes.length);
  assert.ok(queue.every(({ lease, node }) => lease.length + node.length < 600));
  assert.equal(
    cluster.timeline.events.filter(({ kind }) => kind === "queued").length,
    suffixes.length,
  );
});

test("a foreign key that blocks the election violates no invariant", async () => {
  await using cluster = await startMemoryCluster({ seed: 1, nodes: 1, startsNodes: false });
  await put(cluster, "x", "y");
  await cluster.node("lnd-1").start();
  await cluster.time.advance(90_000);
  assert.deepEqual([cluster.snapshot().leader, cluster.invariants().verdict], [null, "pass"]);
});

test("a listener that throws does not stop the timeline", async () => {
  await using cluster = await startMemoryCluster({ seed: 1, nodes: 0 });
  const { timeline } = cluster;
  const unsubscribe = timeline.onEvent(() => assert.fail("broken listener"));
  let seen = 0;
  timeline.onEvent(() => seen++);
  assert.throws(() => timeline.append({ kind: "invoicesPaused" }), /broken listener/);
  unsubscribe();
  timeline.append({ kind: "invoicesPaused" });
  assert.equal(seen, 2);
});

test("overlapping starts and kills of a node take effect in order", async () => {
  await using cluster = await startMemoryCluster({ seed: 1, nodes: 1, startsNodes: false });
  const node = cluster.node("lnd-1");
  await Promise.all([node.start(), node.kill(), node.start()]);
  await cluster.time.advance(10_000);
  assert.deepEqual([node.status, node.state], ["running", "SERVER_ACTIVE"]);
});

test("concurrent loads, stops and starts of etcd run in order, and the queue follows a load", async () => {
  await using cluster = await startCluster({ nodes: 0 });
  const { etcd, timeline } = cluster;
  const empty = etcd.store.dump();
  for (const value of "abc") etcd.store.put("cluster-leader/x", value);
  await awaitEvent(timeline, ({ kind }) => kind === "queued");
  await Promise.all([etcd.load(empty), etcd.stop(), etcd.load(empty), etcd.start(), etcd.start()]);
  etcd.store.put("cluster-leader/y", "d");
  await awaitEvent(timeline, (event) => event.kind === "queued" && event.lease === "y");
  assert.deepEqual(
    cluster.snapshot().queue.map(({ lease }) => lease),
    ["y"],
  );
});

test("stop() stops everything although a member cannot restart or a node fails to stop", async (t) => {
  const cluster = await startCluster({ nodes: 1, etcdMembers: 3, startsNodes: false });
  await cluster.fault({ kind: "etcdDown", member: "etcd-3" });
  t.mock.method(cluster.etcd.member("etcd-3"), "start", () => Promise.reject(new Error("removed")));
  t.mock.method(cluster.node("lnd-1"), "end", () => Promise.reject(new Error("stuck")));
  await assert.rejects(cluster.stop(), { message: "stuck" });
  assert.deepEqual(await Promise.all(cluster.etcdEndpoints.map(isListening)), [
    false,
    false,
    false,
  ]);
});

test("a cluster whose flags are rejected leaves no etcd behind", async () => {
  const runtime = new MemoryRuntime({ seed: 1 });
  await assert.rejects(startClusterOn(runtime, { lndFlags: () => ["--nonsense"] }), /nonsense/);
  const read = runtime.connectObserver().get({ key: Buffer.from("a") });
  await assert.rejects(runtime.finish(read), { code: "UNAVAILABLE" });
});

test("probing a node that has never run fails the probe, not the process", async () => {
  await using cluster = await startCluster({ nodes: 1, startsNodes: false });
  const options = {
    clock: cluster.clock,
    accepts: () => true,
    timeoutMs: 1000,
    stopping: new AbortController(),
  };
  assert.equal(await probeState(cluster.node("lnd-1"), options), false);
});

test("faults on real sockets count their hits", async () => {
  await using cluster = await startCluster({ nodes: 0 });
  const { endpoints } = await cluster.openProgramLink("app");
  const read = () =>
    fetch(`http://${endpoints[0]}/v3/kv/range`, {
      method: "POST",
      body: '{"key":"YQ=="}',
      headers: { connection: "close" },
    }).then((reply) => reply.text(), String);
  const link = "app:etcd";
  for (const spec of [
    { kind: "reset", link },
    { kind: "latency", link, latencyMs: 1 },
    { kind: "rpcError", method: "Range", code: "INTERNAL" },
  ] as const) {
    await using fault = await cluster.fault(spec);
    await read();
    assert.ok(Number(fault.hits) > 0, spec.kind);
  }
  await cluster.openProgramLink("idle");
  assert.equal((await cluster.link("idle", "etcd").partition()).hits, 0);
});
