import assert from "node:assert/strict";
import { test } from "node:test";
import * as etcd from "@leaderlab/proto/etcd";
import { findFreePort } from "@leaderlab/rpc/ports";
import { startEtcd } from "../../start-etcd.ts";
import {
  advanceUntilSettled,
  putOn,
  untilTrue,
  withClient,
} from "../../testing/virtual-cluster.ts";
import type { EtcdOptions } from "../etcd-options.ts";
import type { EtcdCluster } from "./etcd-cluster.ts";

const { cluster: membership, maintenance } = etcd;

const startThree = (options: EtcdOptions = {}) =>
  startEtcd({ clock: "virtual", seed: 1, ...options, members: 3 });

const followerOf = ({ members, leader }: EtcdCluster) => {
  const follower = members.find((member) => member !== leader);
  assert.ok(follower);
  return follower;
};

/** Adds a learner, as etcdctl does; a cluster counts as healthy five seconds after its start. */
async function addLearner(cluster: EtcdCluster): Promise<void> {
  await cluster.advance("6s");
  const request = { peerURLs: ["http://localhost:42380"], isLearner: true };
  const adding = withClient(cluster.member(1), (client) =>
    client.unary(membership.methods.MemberAdd, request),
  );
  await adding;
}

test("a member that was killed comes back with its keys and on its port", async () => {
  await using cluster = await startThree();
  const follower = followerOf(cluster);
  const { endpoint } = follower;
  await putOn(follower, "a", "1");
  await follower.kill();
  assert.equal(follower.isRunning, false);
  assert.throws(() => follower.inspection, /etcd-\d is not running/);
  await putOn(cluster.leader ?? follower, "b", "2");
  await follower.start();
  assert.equal(follower.endpoint, endpoint);
  assert.equal(follower.inspection.get("a")?.value, "1");
  await untilTrue(cluster, () => follower.inspection.get("b")?.value === "2");
});

test("a member can be started while it is still being killed", async () => {
  await using cluster = await startThree();
  const member = cluster.member("etcd-2");
  const { endpoint } = member;
  await Promise.all([member.kill(), member.start()]);
  await member.start();
  assert.deepEqual([member.isRunning, member.endpoint], [true, endpoint]);
});

test("a member that is killed while it stops can be started at once", async () => {
  await using cluster = await startThree();
  const member = followerOf(cluster);
  const stopping = member.stop({ graceMs: 100 });
  await member.kill();
  await member.start();
  await stopping;
  assert.equal(member.isRunning, true);
});

test("without the strict check, members may change before the cluster counts as healthy", async () => {
  const voter = { peerURLs: ["http://localhost:42380"] };
  const change = async (options: EtcdOptions) => {
    await using cluster = await startThree(options);
    return await withClient(cluster.member(1), async (client) => {
      const { member } = await client.unary(membership.methods.MemberAdd, voter);
      const removed = { ID: member?.ID ?? "0" };
      return (await client.unary(membership.methods.MemberRemove, removed)).members.length;
    });
  };
  await assert.rejects(change({}), { message: "etcdserver: unhealthy cluster" });
  assert.equal(await change({ hasStrictReconfigCheck: false }), 3);
});

test("the others elect a leader after the death of theirs", async () => {
  await using cluster = await startThree();
  const { leader } = cluster;
  assert.ok(leader);
  await leader.kill();
  assert.equal(cluster.leader, undefined);
  await untilTrue(cluster, () => cluster.leader !== undefined);
  assert.notEqual(cluster.leader, leader);
  await leader.start();
  await untilTrue(cluster, () => leader.leaderId === cluster.leader?.id);
});

test("a frozen member answers nothing until it continues", async () => {
  await using cluster = await startThree();
  const member = followerOf(cluster);
  await withClient(member, async (client) => {
    const status = () => client.unary(maintenance.methods.Status, {});
    await status();
    member.pause();
    assert.equal(member.isPaused, true);
    const answered: string[] = [];
    const note = (name: string) => () => answered.push(name);
    const waiting = [
      status().then(note("a call on an open connection")),
      putOn(member, "a", "1").then(note("a call on a new connection")),
      fetch(`${member.endpoint}/version`).then(note("HTTP")),
    ];
    await cluster.advance("20s");
    assert.deepEqual(answered, []);
    member.resume();
    await advanceUntilSettled(cluster, Promise.all(waiting));
    assert.equal(answered.length, 3);
  });
});

test("a frozen leader is replaced, and follows when it continues", async () => {
  await using cluster = await startThree();
  const { leader: old } = cluster;
  assert.ok(old);
  old.pause();
  await untilTrue(cluster, () => cluster.leader !== undefined);
  assert.notEqual(cluster.leader, old);
  old.resume();
  await untilTrue(cluster, () => !old.isLeader && old.leaderId === cluster.leader?.id);
});

test("a frozen member can be stopped", async () => {
  await using cluster = await startThree();
  const member = cluster.member(3);
  member.pause();
  await member.stop();
  assert.equal(member.isRunning, false);
});

test("leadership moves to the member that is asked to lead, and only to one that runs", async () => {
  await using cluster = await startThree();
  const follower = followerOf(cluster);
  await follower.moveLeader();
  assert.equal(cluster.leader, follower);
  const dead = followerOf(cluster);
  await dead.kill();
  await assert.rejects(dead.moveLeader(), /is not running/);
});

test("a leader that is stopped hands over first", async () => {
  await using cluster = await startThree();
  const { leader } = cluster;
  assert.ok(leader);
  await leader.stop();
  assert.equal(leader.isRunning, false);
  assert.ok(cluster.leader);
});

test("a removed member ends by itself, and cannot be started again", async () => {
  await using cluster = await startThree();
  await cluster.advance("6s");
  const removed = followerOf(cluster);
  const removing = withClient(cluster.leader ?? removed, (client) =>
    client.unary(membership.methods.MemberRemove, { ID: removed.id.toString() }),
  );
  await removing;
  await untilTrue(cluster, () => !removed.isRunning);
  await assert.rejects(removed.start(), /was removed from the cluster/);
});

test("a member that was removed while it was down cannot be started again", async () => {
  await using cluster = await startThree();
  await cluster.advance("6s");
  const removed = followerOf(cluster);
  await removed.kill();
  await withClient(cluster.leader ?? removed, (client) =>
    client.unary(membership.methods.MemberRemove, { ID: removed.id.toString() }),
  );
  await assert.rejects(removed.start(), /was removed from the cluster/);
});

test("a member that was removed while it was frozen ends when it continues", async () => {
  await using cluster = await startThree();
  await cluster.advance("6s");
  const removed = followerOf(cluster);
  removed.pause();
  const removing = withClient(cluster.leader ?? removed, (client) =>
    client.unary(membership.methods.MemberRemove, { ID: removed.id.toString() }),
  );
  await removing;
  assert.equal(removed.isRunning, true);
  removed.resume();
  await untilTrue(cluster, () => !removed.isRunning);
});

test("an added learner gets every key when it is started, and can be promoted", async () => {
  await using cluster = await startThree();
  await putOn(cluster.member(1), "a", "1");
  await addLearner(cluster);
  const learner = cluster.member(4);
  assert.deepEqual([learner.name, learner.endpoint, learner.isRunning], ["etcd-4", "", false]);
  await learner.start();
  await untilTrue(cluster, () => learner.inspection.get("a")?.value === "1");
  assert.equal(learner.isLearner, true);
  assert.equal(cluster.endpoints.length, 4);
  // A follower passes the request on.
  const promoting = withClient(followerOf(cluster), (client) =>
    client.unary(membership.methods.MemberPromote, { ID: learner.id.toString() }),
  );
  const { members } = await promoting;
  assert.ok(members.every(({ isLearner }) => !isLearner));
  await untilTrue(cluster, () => !learner.isLearner);
});

test("options that do not go with several members are refused by name", async () => {
  const refused: readonly (readonly [EtcdOptions, RegExp])[] = [
    [{ listen: [] }, /^listen: members need an address for client traffic/],
    [{ listen: [{ port: 0 }, { port: 0 }] }, /^listen: pass one address, or one for each of the 3/],
    [{ listen: [{ socketPath: "a" }] }, /^listen: members cannot use Unix sockets/],
    [{ name: "a" }, /^name cannot be combined .*: members are called etcd-1/],
    [{ peerUrls: [] }, /^peerUrls cannot be combined/],
    [{ heartbeatIntervalMs: 0 }, /^heartbeatIntervalMs: a positive integer/],
    [{ electionTimeoutMs: 499 }, /^electionTimeoutMs: from 500 \(five heartbeats\) to 50000/],
    [{ electionTimeoutMs: 50_001 }, /^electionTimeoutMs: from 500/],
    [{ ports: [1, 2] }, /^ports: one for each of the 3 members, not 2/],
    [{ advertiseClientUrls: ["http://a:1"] }, /^advertiseClientUrls: one for each/],
    [{ port: 65_534 }, /^port: the ports after 65534 are too few for 3 members/],
  ];
  for (const [options, message] of refused) {
    await assert.rejects(startThree(options), { name: "RangeError", message });
  }
  for (const members of [0, 8, 1.5]) {
    await assert.rejects(startEtcd({ members }), {
      message: `members: a whole number from 1 to 7, not ${members}`,
    });
  }
});

test("a port in use is refused, and nothing stays open", async () => {
  await using first = await startThree();
  const [free, taken, alsoTaken] = [await findFreePort(), portOf(first, 1), portOf(first, 2)];
  const second = startThree({ ports: [free, taken, alsoTaken] });
  await assert.rejects(second, { code: "EADDRINUSE" });
  await using third = await startThree({ ports: [free, 0, 0] });
  assert.equal(portOf(third, 1), free);
});

test("a start that is given up leaves nothing open", async () => {
  const port = await findFreePort();
  const giveUp = new AbortController();
  const clock = "real";
  const starting = startThree({ clock, ports: [port, 0, 0], startSignal: giveUp.signal });
  giveUp.abort(new Error("enough"));
  await assert.rejects(starting, /enough/);
  await using cluster = await startThree({ ports: [port, 0, 0] });
  assert.equal(portOf(cluster, 1), port);
});

test("a member that does not exist is refused with the names of those that do", async () => {
  await using cluster = await startThree();
  const message = "there is no member 4: the members are etcd-1, etcd-2, etcd-3, numbered from 1";
  assert.throws(() => cluster.member(4), { name: "RangeError", message });
});

test("the leader compacts the history of all members", async () => {
  const autoCompaction = { mode: "revision", revisions: 1 } as const;
  const said: string[] = [];
  const log = (_level: string, message: string) => void said.push(message);
  await using cluster = await startThree({ autoCompaction, log });
  for (const value of ["1", "2", "3"]) {
    await putOn(cluster.member(1), "a", value);
  }
  await cluster.advance("5m");
  await cluster.advance("1s");
  const hashes = cluster.members.map((member) =>
    withClient(member, (client) => client.unary(maintenance.methods.HashKV, {})),
  );
  const compacted = await Promise.all(hashes);
  assert.deepEqual(
    compacted.map((each) => each.compact_revision),
    ["3", "3", "3"],
  );
  assert.equal(said.filter((message) => message === "starting auto revision compaction").length, 1);
});

test("a login on one member is valid on all, and a refused write says so", async () => {
  await using cluster = await startThree({ bcryptCost: 4 });
  const { auth, kv } = etcd;
  const request = { name: "root", password: "r" };
  const token = await withClient(cluster.member(1), async (client) => {
    await client.unary(auth.methods.UserAdd, request);
    await client.unary(auth.methods.RoleAdd, { name: "root" });
    await client.unary(auth.methods.UserGrantRole, { user: "root", role: "root" });
    await client.unary(auth.methods.AuthEnable, {});
    return (await client.unary(auth.methods.Authenticate, request)).token;
  });
  for (const member of cluster.members) {
    const key = Buffer.from(member.name);
    const put = (metadata: Record<string, string>) =>
      withClient(member, (client) =>
        client.unary(kv.methods.Put, { key, value: key }, { metadata }),
      );
    await put({ token });
    const refused = put({ token: "wrong.1" });
    await assert.rejects(refused, { message: "etcdserver: invalid auth token" });
  }
});

const portOf = (cluster: EtcdCluster, member: number): number =>
  Number(new URL(cluster.member(member).endpoint).port);
