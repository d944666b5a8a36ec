import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { startCluster } from "@leaderlab/cluster-core";
import { startApiServer } from "../api-server.ts";

async function startLab(t: TestContext, nodes: number) {
  const cluster = await startCluster({ nodes, etcdMembers: 3 });
  const api = await startApiServer({ cluster, clock: createRealClock(), port: 0 });
  t.after(() => api.stop().then(() => cluster.stop()));
  const ask = async (method: string, path: string) => {
    const headers = { "Content-Type": "application/json" };
    const url = new URL(`api/nodes/${path}`, api.url);
    const response = await fetch(url, { method, headers, body: "{}" });
    return [response.status, ((await response.json()) as { error?: string }).error];
  };
  return { cluster, ask };
}

test("lnd names a lab's only node", async (t) => {
  const { cluster, ask } = await startLab(t, 1);
  assert.deepEqual(await ask("POST", "lnd/kill"), [200, undefined]);
  assert.equal(cluster.snapshot().nodes[0]?.state, null);
});

test("a name that a route does not take is refused with those that it does", async (t) => {
  const { ask } = await startLab(t, 2);
  for (const name of ["etcd-1", "nobody"]) {
    const error = `${name} is not a node or peer; the nodes with knobs are lnd-1, lnd-2`;
    assert.deepEqual(await ask("PATCH", `${name}/knobs`), [404, error]);
  }
  const error = "unknown node lnd-9; there are lnd-1, lnd-2, etcd-1, etcd-2, etcd-3";
  assert.deepEqual(await ask("POST", "lnd-9/kill"), [404, error]);
});
