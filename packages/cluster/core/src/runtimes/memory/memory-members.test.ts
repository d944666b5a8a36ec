import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "../../cluster/cluster.ts";
import type { Cluster } from "../../cluster/cluster-api.ts";

const key = Buffer.from("key");

const startEtcd = (seed: number): Promise<Cluster> =>
  startCluster({ runtime: "memory", seed, nodes: 1, startsNodes: false, etcdMembers: 3 });

test("a member that starts alone answers nothing, not even from its own data, until a second one runs", async () => {
  await using cluster = await startEtcd(1);
  const { members } = cluster.etcd;
  for (const member of members) await member.kill();
  await members[0]?.start();
  let isAnswered = false;
  const client = cluster.connectEtcd("reader", { member: "etcd-1" });
  void client.get({ key, serializable: true }).then(() => {
    isAnswered = true;
  });
  await cluster.time.advance(20_000);
  assert.equal(isAnswered, false);
  await members[1]?.start();
  await cluster.time.advance(3000);
  assert.equal(isAnswered, true);
  client.close();
});

test("a renewal waits for those before it on its stream, also when its member knows a new leader", async () => {
  await using cluster = await startEtcd(1);
  const leader = cluster.etcd.members.find(({ name, leader }) => name === leader);
  const follower = cluster.etcd.members.find(({ name, leader }) => name !== leader);
  assert.ok(leader && follower);
  const client = cluster.connectEtcd("worker", { member: follower.name });
  const { id } = await cluster.finish(client.grant(60));
  leader.pause();
  let renewals = 0;
  let endedMs = 0;
  const startMs = cluster.clock.now();
  const stream = client.openKeepAlive?.(id, {
    onMessage: () => ++renewals,
    onEnd: () => {
      endedMs = cluster.clock.now() - startMs;
    },
  });
  stream?.send();
  await cluster.time.advance(4000);
  assert.notEqual(follower.leader, leader.name);
  stream?.send();
  await cluster.time.advance(4000);
  assert.equal(renewals, 0);
  assert.ok(endedMs >= 7000 && endedMs <= 7200, `${endedMs}`);
  client.close();
});

test("after the death of a leader the next one leads within 2 s, nearly always", async () => {
  const late: number[] = [];
  for (let seed = 1; seed <= 30; seed++) {
    await using cluster = await startEtcd(seed);
    const { members } = cluster.etcd;
    await cluster.time.advance(2000);
    await members.find(({ name, leader }) => name === leader)?.kill();
    await cluster.time.advance(2000);
    if (!members.some(({ name, leader }) => name === leader)) late.push(seed);
  }
  assert.ok(late.length <= 1, `split votes with the seeds ${late}`);
});

test("a leader whose followers are frozen stops after 7 s, as it does on sockets", async () => {
  await using cluster = await startEtcd(1);
  const leader = cluster.etcd.members.find(({ name, leader }) => name === leader);
  assert.ok(leader);
  for (const member of cluster.etcd.members) if (member !== leader) member.pause();
  void leader.stop();
  await cluster.time.advance(6999);
  assert.equal(leader.isRunning, true);
  await cluster.time.advance(1);
  assert.equal(leader.isRunning, false);
});

test("a write that its client abandons while there is no leader is never applied", async () => {
  await using cluster = await startEtcd(1);
  const [first, ...others] = cluster.etcd.members;
  const client = cluster.connectEtcd("writer", { member: first?.name ?? "" });
  const { id } = await cluster.finish(client.grant(600));
  for (const member of others) await member.kill();
  await cluster.time.advance(3000);
  const impatient = new AbortController();
  const revocation = client.revoke(id, impatient.signal).catch(() => {});
  await cluster.time.advance(100);
  impatient.abort();
  await revocation;
  for (const member of others) await member.start();
  await cluster.time.advance(6000);
  // This fails if the lease is already gone.
  await cluster.finish(client.revoke(id));
  client.close();
});
