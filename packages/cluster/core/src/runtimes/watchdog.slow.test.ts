import assert from "node:assert/strict";
import { test } from "node:test";
import type { Cluster } from "../cluster/cluster-api.ts";
import type { StartMemoryClusterOptions } from "../cluster/cluster-options.ts";
import { startMemoryCluster } from "../cluster/start-memory-cluster.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";

async function start(options: StartMemoryClusterOptions = {}): Promise<Cluster> {
  const cluster = await startMemoryCluster({ watchdog: true, ...options });
  await cluster.advance("20s");
  assert.equal(cluster.node("lnd-1").state, "SERVER_ACTIVE");
  return cluster;
}

const list = <Kind extends TimelineEvent["kind"]>({ timeline }: Cluster, kind: Kind) =>
  timeline.events.filter((event): event is TimelineEvent & { kind: Kind } => event.kind === kind);
const listKills = (cluster: Cluster) =>
  list(cluster, "killed").map(({ node, killedBy, reason }) => `${node} ${killedBy}: ${reason}`);

/** Returns the milliseconds from the first event of one kind to the first of another. */
function measure(cluster: Cluster, from: TimelineEvent["kind"], to: TimelineEvent["kind"]): number {
  return Number(list(cluster, to)[0]?.atMs) - Number(list(cluster, from)[0]?.atMs);
}

function assertBetween(value: number, min: number, max: number): void {
  assert.ok(value >= min && value <= max, `${value} is not between ${min} and ${max}`);
}

for (const etcdMembers of [1, 3]) {
  test(`a leader whose lease is revoked is killed at once (etcd members: ${etcdMembers})`, async () => {
    await using cluster = await start({ etcdMembers });
    await cluster.finish(cluster.administer({ action: "revokeLease", node: "lnd-1" }));
    await cluster.advance("10s");
    assert.deepEqual(listKills(cluster), ["lnd-1 watchdog: its lease is gone"]);
    assertBetween(measure(cluster, "adminAction", "killed"), 0, 50);
    assert.equal(list(cluster, "killed")[0]?.cause, list(cluster, "leaseExpired")[0]?.seq);
    assert.equal(cluster.node("lnd-2").state, "SERVER_ACTIVE");
    assert.equal(cluster.node("lnd-1").needsRestart, true);
  });
}

test("a standby whose key is deleted gets half a second, in case it has resigned", async () => {
  await using cluster = await start();
  await cluster.finish(cluster.administer({ action: "deleteKey", node: "lnd-2" }));
  await cluster.advance("10s");
  assert.deepEqual(listKills(cluster), ["lnd-2 watchdog: its key is gone"]);
  assertBetween(measure(cluster, "adminAction", "killed"), 500, 550);
});

for (const [ttl, marginMs] of [
  [10, 2000],
  [90, 5000],
] as const) {
  test(`a partitioned leader is killed ${marginMs} ms or more before its lease of ${ttl} s expires`, async () => {
    await using cluster = await start({ ttl, lndFlags: ["--healthcheck.leader.interval=1h"] });
    await cluster.link("lnd-1", "etcd").partition();
    await cluster.advance("2m");
    assert.match(listKills(cluster).join(), /^lnd-1 watchdog: no renewal[^,]*$/);
    assertBetween(measure(cluster, "killed", "leaseExpired"), marginMs, marginMs + 1600);
    assert.equal(list(cluster, "killed")[0]?.cause, list(cluster, "faultInjected")[0]?.seq);
  });
}

test("a short etcd outage kills no node, and a long one kills all", async () => {
  await using cluster = await start({ ttl: 30 });
  const outage = await cluster.fault({ kind: "etcdDown" });
  await cluster.advance("5s");
  await cluster.finish(outage.undo());
  await cluster.advance("2m");
  assert.deepEqual(listKills(cluster), []);
  await cluster.fault({ kind: "etcdDown" });
  await cluster.advance("27s");
  assert.equal(listKills(cluster).length, 3);
});

test("a frozen host's watchdog kills only after lnd has run for half a second", async () => {
  await using cluster = await start();
  await cluster.node("lnd-1").pause();
  await cluster.advance("20s");
  assert.deepEqual(listKills(cluster), []);
  await cluster.node("lnd-1").resume();
  await cluster.advance("1s");
  assert.equal(listKills(cluster).length, 1);
  assertBetween(measure(cluster, "resumed", "killed"), 499, 501);
});

test("a short freeze, a graceful stop and a restart beside the old key kill no node", async () => {
  await using cluster = await start();
  const [leader, standby] = [cluster.node("lnd-1"), cluster.node("lnd-3")];
  await leader.pause();
  await cluster.advance("2s");
  await leader.resume();
  await cluster.advance("20s");
  assert.equal((await cluster.finish(leader.stop())).code, 0);
  // A standby leaves its key behind, which expires while the next process runs.
  await cluster.finish(standby.restart());
  await cluster.advance("1m");
  assert.ok(list(cluster, "leaseExpired").some(({ node }) => node === "lnd-3"));
  assert.deepEqual(listKills(cluster), []);
});

test("a node whose requested stop hangs is killed, and stays down", async () => {
  await using cluster = await start();
  await cluster.link("lnd-1", "etcd").partition();
  await cluster.advance("4s");
  await cluster.finish(cluster.node("lnd-1").stop());
  assert.equal(listKills(cluster).length, 1);
  assert.equal(cluster.node("lnd-1").needsRestart, false);
});

test("a node that starts without etcd waits for it, and then joins without a backoff", async () => {
  await using cluster = await startMemoryCluster({ watchdog: true, startsNodes: false });
  const outage = await cluster.fault({ kind: "etcdDown" });
  await cluster.node("lnd-1").start();
  await cluster.advance("10m");
  await cluster.finish(outage.undo());
  await cluster.advance("1m");
  assert.deepEqual([...list(cluster, "exited"), ...listKills(cluster)], []);
  assertBetween(measure(cluster, "faultInjected", "elected") - 600_000, 0, 4000);
});

const memberFaults = {
  down: (cluster: Cluster, member: string) => cluster.finish(cluster.process(member).kill()),
  stopped: (cluster: Cluster, member: string) => cluster.process(member).pause(),
  "cut off": (cluster: Cluster, member: string) =>
    cluster.fault({ kind: "partition", link: `*:${member}` }),
};

for (const [fault, inject] of Object.entries(memberFaults)) {
  for (const member of ["etcd-1", "etcd-2", "etcd-3"]) {
    test(`while ${member} is ${fault}, only a revoked node is killed, and at once`, async () => {
      await using cluster = await start({ etcdMembers: 3, ttl: 60 });
      await inject(cluster, member);
      await cluster.advance("8s");
      const node = member.replace("etcd", "lnd");
      await cluster.finish(cluster.administer({ action: "revokeLease", node }));
      await cluster.advance("2m");
      assert.deepEqual(listKills(cluster), [`${node} watchdog: its lease is gone`]);
      assertBetween(measure(cluster, "leaseExpired", "killed"), 0, 50);
    });
  }
}

test("a node whose own member is down is killed before its lease expires", async () => {
  await using cluster = await start({
    etcdMembers: 3,
    ttl: 60,
    lndFlags: ["--healthcheck.leader.interval=1h"],
  });
  await memberFaults.down(cluster, "etcd-1");
  await cluster.advance("2m");
  assert.match(listKills(cluster).join(), /^lnd-1 watchdog: no renewal[^,]*$/);
  assertBetween(measure(cluster, "killed", "leaseExpired"), 4000, 5600);
});

test("the fence delays a takeover by 3 s for a frozen leader, and not for a killed one", async () => {
  const measureFailover = async (action: "kill" | "pause") => {
    await using cluster = await start({ fence: true });
    await cluster.node("lnd-1")[action]();
    await cluster.advance("30s");
    return measure(cluster, "leaseExpired", "failover");
  };
  assertBetween((await measureFailover("pause")) - (await measureFailover("kill")), 2950, 3050);
});

test("a TTL within the watchdog's reach is refused", async () => {
  await assert.rejects(startMemoryCluster({ watchdog: true, ttl: 9 }), /Pass ttl: 10 or more/);
});

test("a member that is killed before it serves drops the watchdogs' waiting requests", async () => {
  await using cluster = await start({ etcdMembers: 3, ttl: 60 });
  for (const member of ["etcd-1", "etcd-2", "etcd-3"]) await memberFaults.down(cluster, member);
  await cluster.process("etcd-1").start();
  await cluster.advance("8s");
  await memberFaults.down(cluster, "etcd-1");
  await cluster.advance("1s");
  assert.deepEqual(listKills(cluster), []);
});
