import assert from "node:assert/strict";
import { test } from "node:test";
import * as etcd from "@leaderlab/proto/etcd";
import { clientTimeout, type Replica, ReplicaCluster } from "../testing/replica-cluster.ts";
import type { EtcdOptions } from "./etcd-options.ts";

const { Put, Range, Txn, DeleteRange, Compact } = etcd.kv.methods;
const { Alarm, Defragment, Downgrade, Status } = etcd.maintenance.methods;
const { LeaseGrant, LeaseRevoke } = etcd.lease.methods;
const { UserAdd, UserGrantRole, AuthEnable, Authenticate } = etcd.auth.methods;
const key = Buffer.from("k");
const root = { name: "root", password: "secret" };

async function setUp(options?: EtcdOptions) {
  const cluster = new ReplicaCluster(options);
  const [leader, follower, other] = await cluster.untilServing();
  /** Makes a call and advances the clock until it has finished. */
  const on =
    (replica: Replica): Replica["call"] =>
    (...args) =>
      cluster.run(replica.call(...args));
  const isolate = async (replica: Replica) => {
    for (const link of cluster.peerLinks(replica)) link.partition();
    await cluster.clock.advance(3000);
  };
  const heal = async (replica: Replica) => {
    for (const link of cluster.peerLinks(replica)) link.heal();
    await cluster.clock.advance(3000);
  };
  const enableAuth = async () => {
    await on(leader)(UserAdd, root);
    await on(leader)(UserGrantRole, { user: "root", role: "root" });
    await on(leader)(AuthEnable, {});
    return (await on(leader)(Authenticate, root)).response?.token ?? assert.fail();
  };
  const slowDown = (replica: Replica) =>
    cluster.network.link(leader.info.id, replica.info.id).delay(400);
  const revisions = () => cluster.replicas.map(({ core }) => core.revision);
  return { cluster, leader, follower, other, on, isolate, heal, enableAuth, slowDown, revisions };
}

test("a member that was not defragmented applies the next write too, and raises its own alarm", async () => {
  const { cluster, leader, follower, other, on, revisions } = await setUp({ quotaBytes: 100_000 });
  const put = () => on(leader)(Put, { key, value: Buffer.alloc(10_000) });
  while ((await put()).error === undefined);
  const alarm = { memberID: `${leader.info.id}`, alarm: "NOSPACE" } as const;
  await on(leader)(Compact, { revision: leader.core.revision });
  for (const replica of [leader, other]) await on(replica)(Defragment, {});
  await on(leader)(Alarm, { action: "DEACTIVATE", ...alarm });
  const before = leader.core.revision;
  assert.equal((await put()).error, undefined);
  await cluster.clock.advance(100);
  assert.deepEqual(revisions(), [before + 1, before + 1, before + 1]);
  assert.deepEqual(other.core.alarms, [{ memberId: follower.info.id, type: "noSpace" }]);
  assert.match((await put()).error ?? "", /database space exceeded/);
});

test("invalid and unauthenticated requests are rejected at once without a quorum", async () => {
  const { cluster, follower, on, isolate, enableAuth } = await setUp({ maxTxnOps: 2 });
  const token = await enableAuth();
  await isolate(follower);
  const call = on(follower);
  const put = { request_put: { key } };
  const requests = [
    [() => call(Put, {}, { token }), /key is not provided/],
    [() => call(Put, { key, lease: 1, ignore_lease: true }, { token }), /lease is provided/],
    [() => call(Range, {}, { token }), /key is not provided/],
    [() => call(Range, { key, sort_order: 9 as never }, { token }), /invalid sort option/],
    [() => call(DeleteRange, {}, { token }), /key is not provided/],
    [() => call(Txn, { success: [put, put] }, { token }), /duplicate key/],
    [() => call(Txn, { compare: [{ key }, { key }, { key }] }, { token }), /too many operations/],
    [() => call(Txn, { success: [{ request_range: {} }] }, { token }), /key is not provided/],
    [() => call(Txn, { success: [{}] }, { token }), /key not found/],
    [() => call(Alarm, { action: 9 as never }, { token }), /alarm action 9/],
    [() => call(Downgrade, { action: "ENABLE", version: "x" }, { token }), /version format/],
    [() => call(Downgrade, { action: 9 as never }, { token }), /unknown method/],
    [() => call(Put, { key }, { token: "forged.1" }), /invalid auth token/],
    [() => call(LeaseGrant, { TTL: 5 }), /user name is empty/],
    [() => call(LeaseRevoke, { ID: 5 }), /user name is empty/],
    [() => call(Compact, { revision: 1 }), /user name is empty/],
  ] as const;
  const startMs = cluster.clock.now();
  for (const [send, expected] of requests) assert.match((await send()).error ?? "", expected);
  assert.equal(cluster.clock.now(), startMs);
});

test("a partitioned member serves a transaction only if all its operations are serializable reads", async () => {
  const { follower, on, isolate } = await setUp();
  await isolate(follower);
  const stale = { request_range: { key, serializable: true } };
  const txn = async (...success: etcd.RequestOpInput[]) =>
    (await on(follower)(Txn, { success }, { timeoutMs: 1000 })).error;
  assert.equal(await txn(stale), undefined);
  assert.equal(await txn(stale, { request_range: { key } }), clientTimeout);
  assert.equal(
    await txn({ request_txn: { success: [{ request_range: { key } }] } }),
    clientTimeout,
  );
  assert.equal(await txn({ request_txn: { success: [stale] } }), clientTimeout);
});

test("no kind of write is applied after its client gave up waiting for a leader", async () => {
  const { leader, follower, on, isolate, heal } = await setUp({ hasStrictReconfigCheck: false });
  await isolate(follower);
  const before = leader.disk.appliedIndex;
  const call = on(follower);
  const briefly = { timeoutMs: 200 };
  const outcomes = [
    await call(Put, { key }, briefly),
    await call(LeaseGrant, { TTL: 60 }, briefly),
    await call(UserAdd, root, briefly),
    await call(etcd.lock.methods.Unlock, { key }, briefly),
    await call(
      etcd.cluster.methods.MemberAdd,
      { peerURLs: ["http://new:1"], isLearner: true },
      briefly,
    ),
  ];
  await heal(follower);
  assert.deepEqual(new Set(outcomes.map(({ error }) => error)), new Set([clientTimeout]));
  assert.equal(leader.disk.appliedIndex, before);
});

test("a slow follower accepts a login and a token that it has not applied yet", async () => {
  const { leader, follower, on, enableAuth, slowDown } = await setUp();
  slowDown(follower);
  const token = await enableAuth();
  assert.equal((await on(follower)(Put, { key }, { token })).error, undefined);
  await on(leader)(UserAdd, { name: "app", password: "new" }, { token });
  assert.equal(
    (await on(follower)(Authenticate, { name: "app", password: "new" })).error,
    undefined,
  );
  const login = async () => ({ token: (await on(leader)(Authenticate, root)).response?.token });
  assert.equal(
    (await on(follower)(Range, { key, serializable: true }, await login())).error,
    undefined,
  );
  assert.equal((await on(follower)(Status, {}, await login())).error, undefined);
});

test("an anonymous write cannot slip through a follower that does not know yet that auth is on", async () => {
  const { cluster, follower, on, enableAuth, slowDown, revisions } = await setUp();
  slowDown(follower);
  await enableAuth();
  assert.equal(follower.core.auth.isEnabled, false);
  assert.match((await on(follower)(Put, { key })).error ?? "", /user name is empty/);
  assert.deepEqual([revisions(), cluster.crashes], [[1, 1, 1], []]);
});

test("a login that overlaps a password change leaves no valid token for the old password", async () => {
  const { cluster, leader, follower, on, enableAuth, slowDown } = await setUp();
  const token = await enableAuth();
  slowDown(follower);
  const login = follower.call(Authenticate, root);
  // The follower proposes the login, and is frozen until the password change is committed too.
  await cluster.clock.advance(900);
  follower.clock.pause();
  await cluster.clock.advance(500);
  const change = { name: "root", password: "new" };
  await on(leader)(etcd.auth.methods.UserChangePassword, change, { token });
  await cluster.clock.advance(500);
  follower.clock.resume();
  const { response } = await cluster.run(login);
  const read = await on(follower)(Range, { key }, { token: response?.token });
  assert.match(read.error ?? "", /user name is empty|invalid auth token/);
});
