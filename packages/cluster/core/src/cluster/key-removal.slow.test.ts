import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import * as etcd from "@leaderlab/proto/etcd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { awaitEvent } from "../timeline/await-event.ts";
import { startCluster } from "./cluster.ts";
import { defaultElectionPrefix } from "./start-cluster.ts";

const timeout = 60_000;

/** Starts a cluster whose nodes all have a key, and connects to its etcd as etcdctl would. */
async function start(t: TestContext, etcdMembers: number) {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-removal-"));
  const [clock, random] = [createRealClock(), createSystemRandom()];
  const cluster = await startCluster({ clock, random, folder, etcdMembers, ttl: 600 });
  const client = createRpcClient((cluster.etcdEndpoints[0] ?? "").replace("http://", ""));
  t.after(async () => {
    client.close();
    await cluster.stop();
    rmSync(folder, { recursive: true });
  });
  const awaitKey = (kind: "queued" | "leaseExpired", node: string) =>
    awaitEvent(cluster.timeline, (event) => event.kind === kind && event.node === node);
  await awaitKey("queued", "lnd-3");
  return {
    cluster,
    client,
    getLease: (node: string) => cluster.node(node).leaseId ?? 0n,
    /** Resolves with what removed a node's key, and whether the timeline has an event that caused it. */
    async awaitRemoval(node: string) {
      const event = await awaitKey("leaseExpired", node);
      return [event.kind === "leaseExpired" && event.removedBy, event.cause !== undefined];
    },
  };
}

for (const members of [1, 3]) {
  test(`a lease that a client revokes has not expired (${members} etcd)`, {
    timeout,
  }, async (t) => {
    const { cluster, client, getLease, awaitRemoval } = await start(t, members);
    await cluster.administer({ action: "revokeLease", node: "lnd-3" });
    assert.deepEqual(await awaitRemoval("lnd-3"), ["revokeLease", true]);
    await client.unary(etcd.lease.methods.LeaseRevoke, { ID: `${getLease("lnd-1")}` });
    assert.deepEqual(await awaitRemoval("lnd-1"), ["revokeLease", false]);
  });
}

test("a client's deletion of a key is no expiry, but expireLease is", { timeout }, async (t) => {
  const { cluster, client, getLease, awaitRemoval } = await start(t, 1);
  const key = Buffer.from(`${defaultElectionPrefix}/${getLease("lnd-3").toString(16)}`);
  await client.unary(etcd.kv.methods.DeleteRange, { key });
  assert.deepEqual(await awaitRemoval("lnd-3"), ["deleteKey", false]);
  cluster.etcd.store.expireLease(getLease("lnd-2"));
  assert.deepEqual(await awaitRemoval("lnd-2"), [undefined, false]);
});
