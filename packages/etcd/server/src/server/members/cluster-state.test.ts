import assert from "node:assert/strict";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import * as etcd from "@leaderlab/proto/etcd";
import { startEtcd } from "../../start-etcd.ts";
import { putOn, untilTrue, withClient } from "../../testing/virtual-cluster.ts";
import type { EtcdOptions } from "../etcd-options.ts";
import type { ClusterMember } from "./cluster-member.ts";
import type { EtcdCluster } from "./etcd-cluster.ts";

const startThree = (options: EtcdOptions = {}) =>
  startEtcd({ clock: "virtual", seed: 1, ...options, members: 3 });

function tempStateFile(t: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), "cluster-state-"));
  t.after(() => rmSync(folder, { recursive: true }));
  return join(folder, "state.db");
}

const values = ({ members }: EtcdCluster, key: string) =>
  members.map(({ inspection }) => inspection.get(key)?.value);

const listNames = (member: ClusterMember) =>
  withClient(member, async (client) => {
    const { members } = await client.unary(etcd.cluster.methods.MemberList, {});
    return members.map(({ name }) => name).sort();
  });

test("a standalone server's snapshot restores into a cluster, whose leases then expire", async (t) => {
  const stateFile = tempStateFile(t);
  const source = await startEtcd({ clock: "virtual", stateFile });
  source.core.leaseGrant(7n, 20);
  source.core.put({ key: "leased", value: "v", lease: 7n });
  await source.stop();
  await using cluster = await startThree({ stateFile });
  assert.deepEqual(await listNames(cluster.member(2)), ["etcd-1", "etcd-2", "etcd-3"]);
  await cluster.advance("19s");
  assert.deepEqual(values(cluster, "leased"), ["v", "v", "v"]);
  await cluster.advance("4s");
  assert.deepEqual(values(cluster, "leased"), [undefined, undefined, undefined]);
});

test("stop saves the newest state, even if only dead members have it", async (t) => {
  const stateFile = tempStateFile(t);
  const cluster = await startThree({ stateFile });
  await cluster.member(2).moveLeader();
  await cluster.member(1).kill();
  await putOn(cluster.member(2), "k", "acknowledged");
  await Promise.all([cluster.member(2).kill(), cluster.member(3).kill()]);
  await cluster.member(1).start();
  await cluster.stop();
  // The standalone server has etcd-1's id, and must not inherit the other voters.
  await using standalone = await startEtcd({ clock: "virtual", stateFile });
  assert.equal(standalone.get("k")?.value, "acknowledged");
  assert.equal(standalone.core.members.list().length, 1);
});

test("a cluster that fails to start releases the state file without writing it", async (t) => {
  const stateFile = tempStateFile(t);
  await using other = await startEtcd();
  const ports = [0, Number(new URL(other.endpoint).port), 0];
  await assert.rejects(startThree({ stateFile, ports }), { code: "EADDRINUSE" });
  assert.equal(existsSync(stateFile), false);
  await (await startThree({ stateFile })).stop();
  assert.equal(existsSync(stateFile), true);
});

test("a dump taken without a quorum restores every member, on the same ports", async () => {
  await using cluster = await startThree();
  const { endpoints } = cluster;
  await cluster.member(1).moveLeader();
  await putOn(cluster.member(1), "k", "old");
  await withClient(cluster.member(1), (client) =>
    client.unary(etcd.lease.methods.LeaseGrant, { ID: "7", TTL: 60 }),
  );
  await Promise.all([cluster.member(1).wipe(), cluster.member(2).wipe()]);
  const dump = cluster.dump();
  await Promise.all([cluster.load(dump), cluster.load(dump)]);
  await putOn(cluster.member(1), "k", "new");
  await cluster.load(dump);
  assert.deepEqual([values(cluster, "k"), cluster.endpoints], [["old", "old", "old"], endpoints]);
  await using standalone = await startEtcd({ clock: "virtual" });
  standalone.load(dump);
  assert.equal(standalone.core.members.list().length, 1);
  assert.equal(standalone.leases()[0]?.remainingMs, 60_000);
});

test("an invalid dump leaves the cluster running, and a stopped cluster stays stopped", async () => {
  const cluster = await startThree();
  const dump = cluster.dump();
  await assert.rejects(cluster.load(dump.replace("\n", "\nnull\n")), /line 2 is not a JSON object/);
  await putOn(cluster.member(1), "k", "v");
  await cluster.stop();
  await assert.rejects(cluster.load(dump), /the cluster is stopped/);
  assert.ok(cluster.members.every(({ isRunning }) => !isRunning));
});

test("a member that rejoins a restored cluster with an empty disk gets the restored keys", async () => {
  await using source = await startEtcd({ clock: "virtual" });
  source.put("restored", "v");
  await using cluster = await startThree();
  await cluster.load(source.dump());
  await Promise.all(cluster.members.map((member) => member.kill()));
  const wiped = cluster.member(1);
  await wiped.wipe();
  await assert.rejects(
    wiped.start({ initialClusterState: "existing" }),
    /cannot fetch cluster info/,
  );
  for (const member of cluster.members) await member.start();
  await untilTrue(cluster, () => cluster.leader !== undefined);
  await cluster.advance("1s");
  assert.deepEqual(values(cluster, "restored"), ["v", "v", "v"]);
});
