import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { toBytes } from "@leaderlab/election-core";
import type { ClusterRuntime } from "../runtimes/cluster-runtime.ts";
import type { RuntimeProxyOptions } from "../runtimes/runtime-proxy.ts";
import { StateHistory } from "../timeline/state/state-history.ts";
import { createTimeline } from "../timeline/timeline.ts";
import type { Cluster } from "./cluster-api.ts";
import type { ClusterNode } from "./cluster-node.ts";
import type { MemoryClusterOptions } from "./cluster-options.ts";
import { ClusterProxy } from "./cluster-proxy.ts";
import { findLeader } from "./find-leader.ts";
import { openClusterDatabase } from "./open-cluster-database.ts";
import { startMemoryCluster } from "./start-memory-cluster.ts";

/** Two nodes, of which the first serves. */
async function serving(options: Partial<MemoryClusterOptions> = {}): Promise<Cluster> {
  const cluster = await startMemoryCluster({ seed: 1, nodes: 2, ...options });
  await cluster.time.advance(1000);
  return cluster;
}
const withoutNodes = (etcdMembers: number) =>
  startMemoryCluster({ seed: 0, nodes: 0, etcdMembers });
const kindsOf = ({ timeline }: Cluster, pattern: RegExp) =>
  timeline.events.map(({ kind }) => kind).filter((kind) => pattern.test(kind));

test("etcd runs while any of its members does, however they were stopped and started", async () => {
  await using cluster = await withoutNodes(3);
  const { etcd, timeline } = cluster;
  const assertRunning = (expected: boolean) => {
    const derived = new StateHistory(timeline.events).last.isEtcdRunning;
    assert.deepEqual([cluster.snapshot().isEtcdRunning, derived], [expected, expected]);
  };
  await etcd.stop();
  assertRunning(false);
  await etcd.member("etcd-2").start();
  assertRunning(true);
  await etcd.start();
  assert.ok(etcd.members.every(({ isRunning }) => isRunning));
  for (const member of etcd.members) await member.kill();
  assertRunning(false);
  await etcd.start();
  assertRunning(true);
});

test("a snapshot shows the leader, the queue with its leases, and each fault with its remaining time", async () => {
  await using cluster = await serving({ namespace: "ns/", electionPrefix: "vote" });
  await cluster.fault({ kind: "pause", node: "lnd-2" }, { forMs: 500 });
  await cluster.time.advance(100);
  const { nodes, queue, faults, ...rest } = cluster.snapshot();
  assert.deepEqual(rest, {
    unixMs: cluster.clock.unixNow(),
    atMs: cluster.clock.now(),
    seq: cluster.timeline.events.length,
    leader: "lnd-1",
    electionPrefix: "ns/vote",
    sessionTtlSeconds: 3,
    time: { mode: "virtual", speed: 0 },
    etcdEndpoints: ["http://10.0.0.1:2379"],
    isEtcdRunning: true,
    isOwnEtcd: true,
    safeguards: { fence: false, watchdog: false },
    postgres: null,
    postgresStatus: null,
    proxy: null,
    members: [],
    links: ["lnd-1:etcd", "client:lnd-1", "lnd-2:etcd", "client:lnd-2"],
  });
  assert.deepEqual(
    nodes.map(({ state, isPaused, rpcAddress, member }) => [state, isPaused, rpcAddress, member]),
    [
      ["SERVER_ACTIVE", false, "10.1.0.1:10009", null],
      ["WAITING_TO_START", true, "10.1.0.2:10009", null],
    ],
  );
  assert.deepEqual(
    queue,
    nodes.map(({ lease, name, leaseRemainingMs }) => ({ lease, node: name, leaseRemainingMs })),
  );
  assert.ok(queue.every(({ leaseRemainingMs }) => Number(leaseRemainingMs) > 1000));
  assert.deepEqual([faults[0]?.words, faults[0]?.remainingMs], ["lnd-2 is paused", 400]);
  const first = cluster.node("lnd-1");
  await first.kill();
  await cluster.time.advance(5000);
  assert.deepEqual(
    [first.leaseRemainingMs, cluster.snapshot().nodes[0]?.leaseRemainingMs],
    [0, null],
  );
});

test("a node refuses what its status does not allow, and a restart begins without its leadership", async () => {
  await using cluster = await serving();
  const node = cluster.node("lnd-1");
  const refused = (action: Promise<unknown>, message: string) =>
    assert.rejects(action, { name: "NodeStateError", message });
  await refused(node.start(), "lnd-1 is already running");
  await refused(node.resume(), "lnd-1 is not paused");
  await node.pause();
  await refused(node.pause(), "lnd-1 is already paused");
  await node.resume();
  assert.equal(node.isResigning, false);
  await cluster.finish(node.restart());
  assert.deepEqual([node.status, node.isElected, node.isResigning], ["running", false, false]);
  await node.pause();
  await node.kill();
  assert.deepEqual([node.isPaused, node.state, node.isUp], [false, undefined, false]);
  await refused(node.pause(), "cannot pause lnd-1: it is killed");
  await refused(node.stop(), "cannot stop lnd-1: it is killed");
  await cluster.finish(node.restart());
  assert.equal(node.status, "running");
});

test("a node ends gracefully if it can in time, is killed otherwise, and is left alone when it is down", async () => {
  await using cluster = await serving();
  await cluster.link("lnd-1", "etcd").partition();
  for (const name of ["lnd-1", "lnd-2", "lnd-1"]) {
    await cluster.finish(cluster.node(name).end(cluster.clock.sleep(1000)));
  }
  assert.deepEqual(
    cluster.nodes.map(({ status }) => status),
    ["killed", "stopped"],
  );
});

test("overrides are recorded and survive a restart, and so does a clock's drift until it is undone", async () => {
  await using cluster = await serving({ nodes: 1, startsNodes: false });
  const node = cluster.node("lnd-1");
  assert.deepEqual(
    [node.keyRevision, node.leaseRemainingMs, node.isElected],
    [0, undefined, false],
  );
  const before = node.overrides;
  node.override(before);
  node.override({});
  assert.deepEqual(kindsOf(cluster, /^knobs/).length, 2);
  node.drift(5);
  const fault = await cluster.fault({ kind: "clockDrift", node: "lnd-1", partsPerMillion: 900 });
  await node.start();
  assert.deepEqual([node.driftPartsPerMillion, node.overrides], [900, before]);
  await fault.undo();
  assert.equal(node.driftPartsPerMillion, 5);
});

test("a cluster stops its nodes, whatever is frozen, cut or down, and reports changes until then", async () => {
  for (const etcdMembers of [1, 3]) {
    const cluster = await serving({ etcdMembers });
    let changes = 0;
    const stopListening = cluster.onChange(() => changes++);
    await cluster.node("lnd-2").pause();
    stopListening();
    await cluster.link("lnd-1", "etcd").partition();
    if (etcdMembers === 1) await cluster.etcd.stop();
    else {
      await cluster.process("etcd-1").pause();
      await cluster.process("etcd-2").kill();
    }
    await cluster.stop();
    assert.deepEqual([changes, cluster.faults], [1, []]);
    assert.deepEqual(
      cluster.nodes.map(({ status }) => status),
      ["stopped", "stopped"],
    );
    assert.ok(cluster.etcd.members.every(({ isRunning }) => !isRunning));
    const resumed = etcdMembers === 1 ? [] : ["memberResumed"];
    assert.deepEqual(kindsOf(cluster, /esumed$/), [...resumed, "resumed"]);
    assert.equal(kindsOf(cluster, /^(etcd|member)Started$/).length, etcdMembers === 1 ? 2 : 5);
  }
});

test("etcd stops and starts once however often it is asked, and not before its old process has ended", async () => {
  await using cluster = await withoutNodes(1);
  const { etcd } = cluster;
  assert.throws(() => etcd.store, /keys are not available/);
  assert.throws(() => etcd.member("etcd-1"), /there is no etcd-1: this etcd has one member/);
  await assert.rejects(etcd.load(""), /requires an etcd on real sockets/);
  await assert.rejects(
    cluster.openProgramLink("app"),
    /a simulated cluster has no network addresses; use the sockets runtime/,
  );
  await etcd.start();
  const fault = await cluster.fault({ kind: "etcdDown", stopMs: 7000 });
  await etcd.stop();
  assert.throws(() => etcd.store, /etcd is down/);
  await cluster.time.advance(2000);
  await cluster.finish(fault.undo());
  assert.deepEqual([cluster.clock.now(), etcd.isRunning], [7000, true]);
  assert.deepEqual(kindsOf(cluster, /^etcd/), ["etcdStarted", "etcdStopped", "etcdStarted"]);
});

test("a cluster takes seeds from 0, etcds of 1 to 7 members, and only options that it knows", async () => {
  for (const count of [0, 8, 1.5]) await assert.rejects(withoutNodes(count), /from 1 to 7, not/);
  for (const seed of [-1, 0.5]) await assert.rejects(startMemoryCluster({ seed }), RangeError);
  const mistyped = { seed: 1, node: 1 };
  await assert.rejects(startMemoryCluster(mistyped), /node/);
  await using largest = await withoutNodes(7);
  assert.equal(largest.snapshot().links.length, 21);
  await using usual = await startMemoryCluster({ seed: 1, startsNodes: false });
  assert.equal(usual.nodes.length, 3);
});

test("a member can be made the leader, hands over when it stops, and is frozen or killed by a fault", async () => {
  await using cluster = await withoutNodes(3);
  const [first, second] = [cluster.etcd.member("etcd-1"), cluster.etcd.member("etcd-2")];
  assert.deepEqual(cluster.snapshot().links, ["etcd-1:etcd-2", "etcd-1:etcd-3", "etcd-2:etcd-3"]);
  assert.deepEqual(
    cluster.etcdEndpoints,
    [1, 2, 3].map((number) => `http://10.0.0.${number}:2379`),
  );
  assert.throws(() => cluster.etcd.member("x"), /the members of etcd are etcd-1, etcd-2, etcd-3$/);
  for (const member of [first, second, second]) {
    await cluster.finish(member.moveLeader());
    await cluster.time.advance(50);
    assert.deepEqual([first.leader, second.leader], [member.name, member.name]);
  }
  await cluster.finish(cluster.process("etcd-2").restart());
  await cluster.time.advance(50);
  assert.match(String(first.leader), /^etcd-[13]$/);
  assert.equal(second.isRunning, true);
  const frozen = await cluster.fault({ kind: "pause", node: "etcd-2" });
  assert.equal(second.isPaused, true);
  await frozen.undo();
  await cluster.process("etcd-2").pause();
  await cluster.process("etcd-2").resume();
  assert.equal(second.isPaused, false);
  second.pause();
  await cluster.fault({ kind: "etcdDown", member: "etcd-2" });
  assert.deepEqual([first.isRunning, second.isRunning, second.isPaused], [true, false, false]);
  assert.deepEqual([second.leader, second.term], [null, 0]);
  await cluster.etcd.stop();
  await assert.rejects(first.moveLeader(), /etcd-1 is not running/);
});

test("every member refuses what a fault names until it is undone, and an external contender is in the queue", async () => {
  await using cluster = await withoutNodes(3);
  const client = cluster.connectEtcd("app", { member: "etcd-3" });
  const refusal = { kind: "rpcError", method: "Lease/*", code: "INTERNAL", message: "no" } as const;
  const fault = await cluster.fault(refusal);
  await assert.rejects(cluster.finish(client.grant(2)), { code: "INTERNAL", message: "no" });
  await fault.undo();
  const { id: lease } = await cluster.finish(client.grant(2));
  const request = {
    key: toBytes(`cluster-leader/${lease.toString(16)}`),
    value: toBytes("x"),
    lease,
  };
  await cluster.finish(
    client.txn({ compare: [], success: [{ kind: "put", request }], failure: [] }),
  );
  const [queued] = cluster.snapshot().queue;
  assert.deepEqual([queued?.node, Number(queued?.leaseRemainingMs) > 1900], ["x", true]);
  await cluster.time.advance(3000);
  assert.deepEqual(kindsOf(cluster, /^(queued|leaseExpired)$/), ["queued", "leaseExpired"]);
  assert.deepEqual(cluster.snapshot().queue, []);
  client.close();
});

test("only links that are used take a fault, and a refusal names the first three nodes", async () => {
  const links = ["*:etcd", "lnd-1:etcd", "*:lnd-1", "client:lnd-1"];
  const ofProxy = ["proxy:etcd", "proxy:lnd-1", "client:proxy", "*:proxy"];
  const never = ["client:etcd", "lnd-2:lnd-1", "lnd-1:proxy", "client:lnd-9", "etcd-1:etcd-2"];
  for (const proxy of [undefined, {}]) {
    const nodes = proxy ? 4 : 3;
    await using cluster = await startMemoryCluster({ seed: 1, nodes, startsNodes: false, proxy });
    for (const link of [...links, ...ofProxy, ...never]) {
      await cluster.fault({ kind: "blackhole", link }).catch(() => {});
    }
    assert.deepEqual(
      cluster.faults.map(({ spec }) => "link" in spec && spec.link),
      proxy ? [...links, ...ofProxy] : links,
    );
    const names = proxy ? /are lnd-1, lnd-2, lnd-3 …$/ : /are lnd-1, lnd-2, lnd-3$/;
    await assert.rejects(cluster.link("a", "b").reset(), names);
  }
});

test("the cluster is one node of its network while a node serves; a peer serves outside of the election", async () => {
  await using cluster = await serving({ nodes: 1, startsNodes: false });
  assert.equal(findLeader(cluster), undefined);
  await cluster.node("lnd-1").start();
  const peer = await cluster.finish(cluster.peers.start("bob"));
  await cluster.time.advance(1000);
  assert.deepEqual(
    [peer.state, peer.isElected, peer.rpcAddress],
    ["SERVER_ACTIVE", false, "10.1.0.2:10009"],
  );
  assert.equal(findLeader(cluster), cluster.node("lnd-1"));
});

test("lnd means the node that was elected last, also while a deposed one serves", async () => {
  await using cluster = await serving({ nodes: 2 });
  const names = () => [cluster.node("lnd").name, cluster.snapshot().leader, cluster.leader?.name];
  await cluster.node("lnd").pause();
  assert.deepEqual(names(), ["lnd-1", "lnd-1", "lnd-1"]);
  await cluster.advance(cluster.sessionTtlSeconds * 1000 + 2000);
  assert.deepEqual(names(), ["lnd-2", "lnd-2", "lnd-2"]);
  await cluster.node("lnd-1").resume();
  assert.equal(cluster.node("lnd-1").state, "SERVER_ACTIVE");
  assert.deepEqual(names(), ["lnd-2", "lnd-2", "lnd-2"]);
  for (const node of cluster.nodes) await cluster.finish(node.kill());
  assert.throws(names, /no node leads now/);
});

test("a peer has the cluster's version, and serves while the cluster's etcd is down", async () => {
  await using cluster = await serving({ nodes: 1, lndVersion: "0.19" });
  const alice = await cluster.finish(cluster.peers.start("alice"));
  await cluster.process("etcd").kill();
  const { payee } = await cluster.counterparty.createInvoice({ satoshis: 5 });
  assert.deepEqual([payee, alice.version], ["alice", "0.19.3"]);
});

test("a snapshot lists the links of the cluster, and each of them accepts a fault", async () => {
  for (const looksIntoEtcd of [true, false]) {
    await using cluster = await startMemoryCluster({ seed: 1, nodes: 1, proxy: { looksIntoEtcd } });
    const { links } = cluster.snapshot();
    const always = ["client:lnd-1", "client:proxy", "lnd-1:etcd", "proxy:lnd-1"];
    assert.deepEqual(new Set(links), new Set(looksIntoEtcd ? [...always, "proxy:etcd"] : always));
    for (const link of links) await (await cluster.fault({ kind: "blackhole", link })).undo();
  }
});

test("a request that the proxy passes to a follower is a violation, up to 100 times", async () => {
  const timeline = createTimeline(createVirtualClock());
  const states = { leader: "SERVER_ACTIVE", dead: undefined, follower: "WAITING_TO_START" };
  const nodes = Object.entries(states).map(([name, state]) => ({ name, state }) as ClusterNode);
  const runtime = {
    async startProxy({ onProxied }: RuntimeProxyOptions) {
      for (let count = 0; count < 101; count++) for (const { name } of nodes) onProxied(name);
      return { grpcAddress: null, tracker: { onChange: () => () => {} } };
    },
  } as unknown as ClusterRuntime;
  await ClusterProxy.start({
    runtime,
    timeline,
    nodes,
    etcd: undefined,
    prefix: "",
    settings: {},
    checks: {},
  });
  const message = "a request through the proxy has reached follower, which is WAITING_TO_START";
  assert.deepEqual(
    timeline.events.map((event) => event.kind === "violation" && event.message),
    [...Array(99).fill(message), `${message}; later violations of this invariant are not recorded`],
  );
});

test("a Postgres that is given is not started, has an election by default, and is recorded without its password", async () => {
  const timeline = createTimeline(createVirtualClock());
  const dsn = "host=db.example password=secret";
  assert.deepEqual(await openClusterDatabase({}, { backend: "postgres", dsn }, timeline), {
    database: { backend: "postgres", dsn, hasElection: true },
    postgres: undefined,
  });
  assert.deepEqual(
    timeline.events.map((event) => "dsn" in event && event.dsn),
    ["host=db.example"],
  );
});
