import assert from "node:assert/strict";
import { test } from "node:test";
import { toBytes } from "@leaderlab/election";
import { startCluster } from "../../index.ts";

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
