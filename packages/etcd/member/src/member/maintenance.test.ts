import assert from "node:assert/strict";
import { test } from "node:test";
import { createEtcd } from "@leaderlab/etcd-core";
import { SimulatedCluster } from "../testing/simulated-cluster.ts";
import { admitWrite } from "./admission.ts";

test("a write beyond the quota raises one alarm on all members before it is rejected", async () => {
  const cluster = new SimulatedCluster();
  const { leader } = await cluster.elect();
  await cluster.clock.advance(500);
  const { process } = leader;
  const { admission } = createEtcd({ peers: [], quotaBytes: 30_000 });
  const admit = (key: string, size: number) =>
    admitWrite(process, admission, { kind: "put", request: { key, value: "x".repeat(size) } });
  assert.equal(admit("a", 1), undefined);
  assert.throws(() => admit("", 1), { reason: "emptyKey" });
  for (const round of [1, 2]) {
    const before = process.appliedIndex;
    const rejected = [admit("a", 20_000), admit("", 20_000)];
    await Promise.all(
      rejected.map((one) => assert.rejects(one ?? assert.fail(), { reason: "noSpace" })),
    );
    assert.equal(process.appliedIndex - before, 1, `round ${round}`);
  }
  await cluster.clock.advance(0);
  for (const { core } of cluster.members) {
    assert.deepEqual(core.alarms, [{ memberId: leader.id, type: "noSpace" }]);
  }
});

test("the cluster version changes through one log entry that the leader proposes", async () => {
  const cluster = new SimulatedCluster();
  const { leader } = await cluster.elect();
  const { process } = leader;
  const versions = () => cluster.members.map(({ core }) => core.clusterVersion.version).join();
  await cluster.clock.advance(500);
  await process.propose((core) => core.clusterVersion.enableDowngrade("3.5"));
  const before = process.appliedIndex;
  await cluster.clock.advance(3999 - cluster.clock.now());
  assert.equal(versions(), "3.6.0,3.6.0,3.6.0");
  await cluster.clock.advance(1000);
  assert.deepEqual([versions(), process.appliedIndex - before], ["3.5.0,3.5.0,3.5.0", 1]);
  await process.propose((core) => core.clusterVersion.cancelDowngrade());
  await cluster.clock.advance(4000);
  assert.equal(versions(), "3.6.0,3.6.0,3.6.0");
});
