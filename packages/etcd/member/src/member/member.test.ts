import assert from "node:assert/strict";
import { test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { createEtcd, type Etcd, EtcdError } from "@leaderlab/etcd-core";
import { foundingDisk } from "../protocol/operation.ts";
import { SimulatedCluster } from "../testing/simulated-cluster.ts";
import { Member } from "./member.ts";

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
  assert.ok(read.afterMs >= 7000 && read.afterMs <= 7100, "the timeout is checked once per tick");
});

test("a new leader restarts each lease with its full TTL", async () => {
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

test("a lease that expires during a leadership transfer is not revoked by the old leader alone", async () => {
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

test("a leader that resumes after a pause does not revoke a lease that its successor has renewed", async () => {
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
  for (const link of links) link.partition();
  const removal = leader.process.changes.remove(removed.id);
  assert.equal((await cluster.outcome(removal, 1000)).result, "undefined");
  await cluster.clock.advance(8000);
  assert.ok(removed.isRunning && !removed.isRemoved);
  for (const link of links) link.heal();
  await cluster.clock.advance(4000);
  assert.ok(removed.isRemoved && !removed.isRunning);
});

test("a process that has exited rejects every request at once", async () => {
  const cluster = new SimulatedCluster();
  const { process } = cluster.members[0] as (typeof cluster.members)[0];
  cluster.members[0]?.kill();
  const stopped = { reason: "stopped" };
  await assert.rejects(process.propose(put("a")), stopped);
  await assert.rejects(process.confirmRead(), stopped);
  await assert.rejects(process.changes.remove(2n), EtcdError);
});

test("a write that is canceled while it waits for a leader is not applied after the heal", async () => {
  const cluster = new SimulatedCluster();
  const { leader, followers } = await cluster.elect();
  const { process, id } = followers[0] ?? assert.fail();
  const link = cluster.network.link(leader.id, id);
  link.partition();
  await cluster.clock.advance(3000);
  const client = new AbortController();
  const abandoned = process.propose(put("abandoned"), 0, client).catch((error) => error.reason);
  const awaited = process.propose(put("awaited"));
  client.abort();
  link.heal();
  assert.deepEqual([await abandoned, await awaited], ["canceled", 2]);
});

test("a leader without a quorum drops proposals once its uncommitted log is full", async () => {
  const cluster = new SimulatedCluster(1, 5, undefined, { maxLogBytes: 100 });
  const { leader, followers } = await cluster.elect();
  await cluster.clock.advance(500);
  for (const follower of followers.slice(1)) follower.freeze();
  const before = leader.disk.log.lastIndex;
  const forwarded = followers[0]?.process.propose(put("a"), 60);
  await cluster.clock.advance(0);
  await assert.rejects(leader.process.propose(put("b"), 41), { reason: "proposalDropped" });
  assert.equal(leader.disk.log.lastIndex - before, 1);
  assert.equal(followers[0]?.process.stats.proposalsPending, 1);
  for (const follower of followers) follower.thaw();
  await cluster.clock.advance(0);
  assert.deepEqual([await forwarded, await leader.process.propose(put("b"), 100)], [2, 3]);
});

test("by default a member has at most 256 MiB of proposals in progress", async () => {
  const cluster = new SimulatedCluster();
  const { process } = (await cluster.elect()).leader;
  await cluster.clock.advance(500);
  const writes = [2 ** 28 - 1, 1, 0, 1].map((bytes) =>
    process.propose(put("a"), bytes).catch(({ reason }) => reason),
  );
  assert.deepEqual(await Promise.all(writes), [2, 3, 4, "tooManyRequests"]);
});

test("the election and request timeouts follow the configured timing", async () => {
  const timing = { heartbeatMs: 20, electionTimeoutMs: 100 };
  const cluster = new SimulatedCluster(1, 3, undefined, { timing });
  const { leader } = await cluster.elect();
  leader.kill();
  await cluster.clock.advance(400);
  assert.equal(cluster.leaders[0]?.process.requestTimeoutMs, 5200);
});

test("members that reach a peer fast-forward 8 ticks once, each in its own phase", async () => {
  /** Returns when member 1 first campaigns, if every election timeout is the shortest possible. */
  const firstCampaignMs = async (hasPeer: boolean) => {
    const clock = createVirtualClock(undefined, { settle: "microtasks" });
    const sentMs: number[] = [];
    const info = (id: bigint) => ({ id, name: "", peerUrls: [], clientUrls: [], isLearner: false });
    new Member({
      id: 1n,
      core: createEtcd({ member: info(1n), peers: [info(2n)] }),
      disk: foundingDisk([1n, 2n]),
      clock,
      random: { ...createSeededRandom(1), nextUint32: () => 0 },
      peers: {
        send: () => sentMs.push(clock.now()),
        connectedSince: () => (hasPeer ? 0 : undefined),
      },
    });
    await clock.advance(1500);
    return sentMs;
  };
  assert.deepEqual(
    [await firstCampaignMs(true), await firstCampaignMs(false)],
    [[237, 1237], [1037]],
  );
});

test("a member reports operations, store changes and leaders to its owner", async () => {
  const events: string[] = [];
  const clock = createVirtualClock(undefined, { settle: "microtasks" });
  const disk = foundingDisk([1n]);
  const member = new Member({
    id: 1n,
    core: createEtcd({ peers: [] }),
    disk,
    clock,
    random: createSeededRandom(1),
    peers: { send: () => assert.fail(), connectedSince: () => undefined },
    onOperation: (index) => events.push(`operation ${index}`),
    onApplied: () => events.push("applied"),
    onLeader: (term) => events.push(`term ${term}`),
  });
  await clock.advance(0);
  assert.deepEqual(events.splice(0), ["applied"]);
  await clock.advance(2100);
  assert.deepEqual(
    events.splice(0).filter((event) => event !== "applied"),
    ["term 2"],
  );
  await clock.advance(50);
  const remainingMs = await member.propose((core) =>
    core.leaseRemainingMs(core.leaseGrant(1n, 5).id),
  );
  member.core.advance(clock.now());
  assert.deepEqual([remainingMs, member.core.leaseRemainingMs(1n)], [5000, 5000]);
  assert.deepEqual(events.slice(-2), ["operation 3", "applied"]);
  assert.deepEqual([member.term, member.knownTerm, member.commitIndex], [2, 2, 3]);
  await assert.rejects(member.changes.remove(9n), { reason: "memberNotFound" });
  const interrupted = [member.confirmRead(), member.propose(put("a"))];
  member.end();
  for (const request of interrupted) await assert.rejects(request, { reason: "stopped" });
  assert.deepEqual([clock.pending, disk.state?.leases.length, disk.appliedIndex], [0, 1, 4]);
});

test("a read in progress fails when the leader changes, and a deposed leader stops expiring leases", async () => {
  const cluster = new SimulatedCluster();
  const { leader, followers } = await cluster.elect();
  await leader.process.propose((core) => core.leaseGrant(7n, 60));
  leader.freeze();
  const read = followers[0]?.process.confirmRead() ?? assert.fail();
  assert.equal((await cluster.outcome(read, 7000)).result, "etcdserver: leader changed");
  leader.thaw();
  await cluster.clock.advance(500);
  assert.equal(leader.core.leaseRemainingMs(7n), Infinity);
  assert.equal((await cluster.outcome(leader.process.confirmRead(), 1000)).afterMs, 0);
});
