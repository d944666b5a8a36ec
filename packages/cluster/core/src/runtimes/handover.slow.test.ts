import assert from "node:assert/strict";
import { test } from "node:test";
import type { Cluster } from "../cluster/cluster-api.ts";
import type { StartMemoryClusterOptions } from "../cluster/cluster-options.ts";
import { startMemoryCluster } from "../cluster/start-memory-cluster.ts";
import { eventWords } from "../timeline/state/describe-event.ts";

const guards = { fence: true, watchdog: true, handover: true, ttl: 45 };

async function start(options: StartMemoryClusterOptions = {}): Promise<Cluster> {
  const cluster = await startMemoryCluster({ ...guards, ...options });
  await cluster.advance("20s");
  assert.equal(cluster.node("lnd-1").state, "SERVER_ACTIVE");
  return cluster;
}

const listRemovals = ({ timeline }: Cluster) =>
  timeline.events.flatMap((event) =>
    event.kind === "leaseExpired" ? `${event.node} ${event.removedBy ?? "expiry"}` : [],
  );
const listSince = ({ timeline }: Cluster, kind: string) =>
  timeline.events.slice(timeline.events.findIndex((event) => event.kind === kind));

for (const etcdMembers of [1, 3]) {
  test(`a crashed leader's successor is elected at once (etcd members: ${etcdMembers})`, async () => {
    await using cluster = await start({ etcdMembers });
    await cluster.node("lnd-1").kill();
    await cluster.advance("100ms");
    assert.deepEqual(listRemovals(cluster), ["lnd-1 watchdog"]);
    assert.equal(cluster.node("lnd-2").isElected, true);
    const events = listSince(cluster, "killed");
    const [killed, removed] = events.filter(({ kind }) => /^(killed|leaseExpired)$/.test(kind));
    assert.ok(killed && removed);
    assert.equal(removed.cause, killed.seq);
    assert.equal(eventWords(killed, String).words, "killed without resigning");
    assert.equal(eventWords(removed, String).words, "lease revoked by its watchdog");
  });
}

test("the lease is revoked through another member if the node's own is down", async () => {
  await using cluster = await start({ etcdMembers: 3 });
  await cluster.finish(cluster.process("etcd-1").kill());
  await cluster.advance("5s");
  await cluster.node("lnd-1").kill();
  await cluster.advance("100ms");
  assert.deepEqual(listRemovals(cluster), ["lnd-1 watchdog"]);
});

test("a planned stop kills a leader, stops a standby gracefully, and leaves no key of either", async () => {
  await using cluster = await start();
  assert.deepEqual(await cluster.finish(cluster.node("lnd-2").stop()), { code: 0 });
  assert.deepEqual(await cluster.finish(cluster.node("lnd-1").stop()), { code: 0 });
  assert.deepEqual(listRemovals(cluster), ["lnd-2 watchdog", "lnd-1 watchdog"]);
  await cluster.advance("100ms");
  assert.equal(cluster.node("lnd-3").isElected, true);
  assert.equal(cluster.node("lnd-1").status, "stopped");
  const ends = listSince(cluster, "stopping").flatMap((event) =>
    event.kind === "exited" ? event.code : /^(resigned|killed)$/.test(event.kind) ? event.kind : [],
  );
  assert.deepEqual(ends, [0, 0]);
});

test("a leader whose wallet is still locked is stopped gracefully", async () => {
  await using cluster = await start({ hosts: (index) => ({ hasPasswordFile: index === 0 }) });
  await cluster.finish(cluster.node("lnd-1").stop());
  await cluster.advance("5s");
  assert.equal(cluster.node("lnd-2").state, "LOCKED");
  await cluster.finish(cluster.node("lnd-2").stop());
  assert.ok(cluster.timeline.events.some(({ kind }) => kind === "resigned"));
});

test("a frozen machine acts on a stop only when it wakes", async () => {
  await using cluster = await start();
  const leader = cluster.node("lnd-1");
  await leader.pause();
  await leader.terminate();
  await cluster.advance("5s");
  assert.equal(leader.status, "stopping");
  await leader.resume();
  await cluster.advance("100ms");
  assert.deepEqual(listRemovals(cluster), ["lnd-1 watchdog"]);
});

test("a lost machine revokes nothing, not even after its next boot", async () => {
  await using cluster = await start();
  const leader = cluster.node("lnd-1");
  await leader.pause();
  await leader.kill();
  await leader.start();
  await cluster.advance("1m");
  assert.deepEqual(listRemovals(cluster), ["lnd-1 expiry"]);
});

test("a partitioned leader serves until its watchdog kills it, and its lease expires", async () => {
  const lndFlags = ["--healthcheck.leader.interval=5s", "--healthcheck.leader.timeout=1s"];
  await using cluster = await start({ lndFlags });
  await cluster.link("lnd-1", "etcd").partition();
  await cluster.advance("1m");
  assert.equal(cluster.node("lnd-1").status, "killed");
  assert.ok(!cluster.timeline.events.some(({ kind }) => kind === "leadershipLost"));
  assert.deepEqual(listRemovals(cluster), ["lnd-1 expiry"]);
});

test("if etcd is down at the exit, the next start revokes before lnd joins", async () => {
  await using cluster = await start();
  const outage = await cluster.fault({ kind: "etcdDown" });
  await cluster.node("lnd-1").kill();
  await cluster.advance("6s");
  await cluster.finish(outage.undo());
  await cluster.advance("3s");
  assert.deepEqual(listRemovals(cluster), []);
  await cluster.node("lnd-1").start();
  await cluster.advance("1s");
  assert.deepEqual(listRemovals(cluster), ["lnd-1 watchdog"]);
  assert.ok(listSince(cluster, "leaseExpired").some(({ kind }) => kind === "campaigning"));
});

test("a revocation that fails at the start is retried, and lnd waits for it", async () => {
  await using cluster = await start();
  const fault = await cluster.fault({ kind: "rpcError", method: "LeaseRevoke", code: "INTERNAL" });
  await cluster.node("lnd-1").kill();
  await cluster.node("lnd-1").start();
  await cluster.advance("9s");
  assert.ok(!listSince(cluster, "killed").some(({ kind }) => kind === "campaigning"));
  await cluster.finish(fault.undo());
  await cluster.advance("3s");
  assert.deepEqual(listRemovals(cluster), ["lnd-1 watchdog"]);
  assert.ok(listSince(cluster, "leaseExpired").some(({ kind }) => kind === "campaigning"));
});

test("a lease is left to expire if another process has joined with the same ID", async () => {
  await using cluster = await start({ nodes: 2, lndFlags: ["--cluster.id=twin"] });
  await cluster.node("lnd-1").kill();
  await cluster.advance("1m");
  assert.deepEqual(listRemovals(cluster), ["lnd-1 expiry"]);
});

test("the handover is refused without the watchdog or the fence", async () => {
  for (const missing of [{ fence: false }, { watchdog: false }]) {
    const started = startMemoryCluster({ ...guards, ...missing });
    await assert.rejects(started, /Pass watchdog: true and fence: true/);
  }
});

test("a planned stop gives up on a silent etcd after 5 s", async () => {
  await using cluster = await start();
  await cluster.link("lnd-1", "etcd").partition();
  const startMs = cluster.clock.now();
  await cluster.finish(cluster.node("lnd-1").stop());
  assert.equal(Math.round((cluster.clock.now() - startMs) / 1000), 5);
});

test("a leader check that etcd refuses with DEADLINE_EXCEEDED fails without waiting for its timeout", async () => {
  const lndFlags = ["--healthcheck.leader.interval=5s", "--healthcheck.leader.timeout=20s"];
  await using cluster = await start({ watchdog: false, handover: false, lndFlags });
  await cluster.fault({ kind: "rpcError", method: "Range", code: "DEADLINE_EXCEEDED" });
  await cluster.advance("6s");
  assert.ok(cluster.timeline.events.some(({ kind }) => kind === "leadershipLost"));
});
