import assert from "node:assert/strict";
import { test } from "node:test";
import { type Etcd, EtcdError } from "@leaderlab/etcd-core";
import { SimulatedCluster } from "../testing/simulated-cluster.ts";

const put =
  (key: string, value = "") =>
  (core: Etcd) =>
    core.put({ key, value }).revision;

test("a change that one member proposes reaches the store of every member", async () => {
  const cluster = new SimulatedCluster();
  const { followers } = await cluster.elect();
  const [follower] = followers;
  const revision = follower?.process.propose(put("a", "1"));
  assert.equal((await cluster.outcome(revision as Promise<number>, 1000)).result, "2");
  await cluster.clock.advance(200);
  for (const { core } of cluster.members)
    assert.equal(core.range({ key: "a", rangeEnd: "" }).kvs[0]?.value, "1");
});

test("when the leader dies another one follows within 2 s; a write sent in the gap is lost for 7 s", async () => {
  const cluster = new SimulatedCluster();
  const { leader, followers } = await cluster.elect();
  leader.kill();
  const write = followers[0]?.process.propose(put("a")) as Promise<number>;
  await cluster.clock.advance(2000);
  assert.equal(cluster.leaders.length, 1);
  const { result, afterMs } = await cluster.outcome(write, 10_000);
  assert.match(result, /^etcdserver: request timed out/);
  assert.ok(afterMs >= 4900 && afterMs <= 5100, `${afterMs}`);
});

test("without a quorum a write ends with the deadline, and old data can still be read", async () => {
  const cluster = new SimulatedCluster();
  const { leader, followers } = await cluster.elect();
  for (const follower of followers) follower.kill();
  await cluster.clock.advance(3000);
  assert.equal(leader.process.leader, undefined);
  const write = await cluster.outcome(leader.process.propose(put("a")), 10_000);
  assert.deepEqual(write, { result: "context deadline exceeded", afterMs: 7000 });
  const read = await cluster.outcome(leader.process.confirmRead(), 10_000);
  assert.equal(read.result, "etcdserver: request timed out");
  assert.ok(read.afterMs >= 7000 && read.afterMs <= 7100, "it looks at the time with each tick");
});

test("a lease that nobody renews is counted from the start by each new leader", async () => {
  const cluster = new SimulatedCluster();
  const { leader } = await cluster.elect();
  const write = leader.process.propose((core) => {
    core.leaseGrant(7n, 6);
    return core.put({ key: "lock", value: "", lease: 7n }).revision;
  });
  await cluster.outcome(write, 1000);
  await cluster.clock.advance(4000);
  leader.kill();
  const { leader: next } = await cluster.elect();
  await cluster.clock.advance(5500);
  assert.equal(next.core.range({ key: "lock", rangeEnd: "" }).kvs.length, 1);
  await cluster.clock.advance(2500);
  assert.equal(next.core.range({ key: "lock", rangeEnd: "" }).kvs.length, 0);
});

test("a follower renews a lease through its leader", async () => {
  const cluster = new SimulatedCluster();
  const { followers } = await cluster.elect();
  const process = followers[0]?.process;
  await cluster.outcome(
    process?.propose((core) => core.leaseGrant(7n, 3)) as Promise<object>,
    1000,
  );
  for (let second = 0; second < 5; second++) {
    const renewed = await cluster.outcome(process?.leases.renew(7n) as Promise<number>, 1000);
    assert.equal(renewed.result, "3");
    await cluster.clock.advance(1000);
  }
  await cluster.clock.advance(4000);
  assert.equal(
    (await cluster.outcome(process?.leases.renew(7n) as Promise<number>, 1000)).result,
    "0",
  );
});

test("a lease that runs out while leadership is handed over is not ended by the old leader alone", async () => {
  const cluster = new SimulatedCluster();
  const { leader, followers } = await cluster.elect();
  const [target] = followers;
  await cluster.outcome(
    leader.process.propose((core) => core.leaseGrant(7n, 2)),
    1000,
  );
  await cluster.clock.advance(1400);
  target?.freeze();
  leader.process.leadership.move(target?.id as bigint).catch(() => {});
  await cluster.clock.advance(600);
  const renewal = leader.process.leases.renew(7n);
  await cluster.clock.advance(100);
  assert.equal(leader.core.leaseRemainingMs(7n), 0);
  for (const { core } of cluster.members) assert.deepEqual(core.leases(), [7n]);
  target?.thaw();
  assert.equal((await cluster.outcome(renewal, 3000)).result, "2", "the new leader renews it");
});

test("a leader that continues after a pause does not end a lease that its successor has renewed", async () => {
  const cluster = new SimulatedCluster();
  const { leader, followers } = await cluster.elect();
  const other = followers[0]?.process as (typeof leader)["process"];
  await cluster.outcome(
    leader.process.propose((core) => core.leaseGrant(7n, 4)),
    1000,
  );
  leader.freeze();
  for (let second = 0; second < 8; second++) {
    await cluster.outcome(other.leases.renew(7n), 1000);
    await cluster.clock.advance(1000);
  }
  const renewal = leader.request((process) => process.leases.renew(7n));
  leader.thaw();
  assert.equal((await cluster.outcome(renewal, 3000)).result, "4");
});

test("a member that was cut off while it was removed learns it from the others", async () => {
  const cluster = new SimulatedCluster();
  const { leader, followers } = await cluster.elect();
  await cluster.clock.advance(6000);
  const removed = followers[0] as (typeof followers)[0];
  const links = [leader, followers[1] as typeof leader].map(({ id }) =>
    cluster.network.link(removed.id, id),
  );
  for (const link of links) link.cut();
  const removal = leader.process.changes.remove(removed.id);
  assert.equal((await cluster.outcome(removal, 1000)).result, "undefined");
  await cluster.clock.advance(8000);
  assert.ok(removed.isRunning && !removed.isRemoved);
  for (const link of links) link.heal();
  await cluster.clock.advance(4000);
  assert.ok(removed.isRemoved && !removed.isRunning);
});

test("a process that has ended refuses every request at once", async () => {
  const cluster = new SimulatedCluster();
  const { process } = cluster.members[0] as (typeof cluster.members)[0];
  cluster.members[0]?.kill();
  const stopped = { reason: "stopped" };
  await assert.rejects(process.propose(put("a")), stopped);
  await assert.rejects(process.confirmRead(), stopped);
  await assert.rejects(process.changes.remove(2n), EtcdError);
});
