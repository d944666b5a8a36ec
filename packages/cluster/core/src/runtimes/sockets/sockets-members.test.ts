import assert from "node:assert/strict";
import { test } from "node:test";
import { toBytes } from "@leaderlab/election-core";
import { startCluster } from "../../cluster/cluster.ts";

test("a dump restores a lab whose members have lost their disks", { timeout: 60_000 }, async () => {
  await using cluster = await startCluster({ nodes: 0, etcdMembers: 3 });
  const { etcd } = cluster;
  const key = toBytes("k");
  const writer = cluster.connectEtcd("writer", { member: "etcd-1" });
  const put = { kind: "put", request: { key, value: toBytes("v") } } as const;
  await writer.txn({ compare: [], success: [put], failure: [] });
  writer.close();
  const dump = etcd.store.dump();
  await etcd.member("etcd-2").wipe?.();
  await assert.rejects(etcd.member("etcd-2").start(), /has already been bootstrapped/);
  await etcd.member("etcd-3").wipe?.();
  await assert.rejects(etcd.load("not a dump"), /line 1 is not JSON/);
  await etcd.load(dump);
  const reader = cluster.connectEtcd("reader", { member: "etcd-2" });
  const { count } = await reader.get({ key, serializable: true }).finally(() => reader.close());
  assert.equal(count, 1);
});

test("a dump needs no quorum", { timeout: 60_000 }, async () => {
  await using cluster = await startCluster({ nodes: 0, etcdMembers: 3 });
  const { etcd } = cluster;
  const dump = etcd.store.dump();
  const survivor = etcd.members.find(({ name, leader }) => name !== leader);
  for (const member of etcd.members) if (member !== survivor) await member.kill();
  assert.equal(etcd.store.dump(), dump);
  assert.throws(() => etcd.store.list(""), /has no leader/);
});

test("etcd restarts without a member that was removed", { timeout: 60_000 }, async () => {
  await using cluster = await startCluster({ nodes: 0, etcdMembers: 3 });
  const { etcd } = cluster;
  const follower = etcd.members.find(({ name, leader }) => name !== leader) ?? assert.fail();
  const other = etcd.members.find((member) => member !== follower) ?? assert.fail();
  // Removing a member that is down needs no wait for healthy connections.
  await follower.kill();
  const post = async (action: string, body: object) => {
    const url = `http://${other.endpoint.address}/v3/cluster/member/${action}`;
    const response = await fetch(url, { method: "POST", body: JSON.stringify(body) });
    assert.equal(response.status, 200);
    return (await response.json()) as { members: { ID: string; name: string }[] };
  };
  const { members } = await post("list", {});
  await post("remove", { ID: members.find(({ name }) => name === follower.name)?.ID });
  await etcd.stop();
  await etcd.start();
  assert.deepEqual(
    etcd.members.filter(({ isRunning }) => !isRunning).map(({ name }) => name),
    [follower.name],
  );
});
