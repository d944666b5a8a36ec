import assert from "node:assert/strict";
import { test } from "node:test";
import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import * as lnd from "@leaderlab/proto/lnd";
import { startCluster } from "../cluster/cluster.ts";
import { awaitEvent } from "../timeline/await-event.ts";

/** Starts one node with a 3 s query timeout, and locks a table 1 s after it serves. */
async function startLocked(flags: readonly string[] = [], table = "channeldb_kv") {
  const cluster = await startCluster({
    runtime: "memory",
    seed: 1,
    nodes: 1,
    db: "postgres",
    lndFlags: () => ["--db.postgres.timeout=3s", ...flags],
  });
  const { timeline } = cluster;
  await cluster.finish(
    awaitEvent(timeline, (event) => event.kind === "state" && event.state === "SERVER_ACTIVE"),
  );
  await cluster.finish(cluster.clock.sleep(1000));
  await cluster.fault({ kind: "tableLock", table });
  return cluster;
}

test("an idle leader exits with code 1 when its periodic read times out, and then its last one", async () => {
  await using cluster = await startLocked();
  const lockedMs = cluster.clock.now();
  const exit = await cluster.finish(awaitEvent(cluster.timeline, ({ kind }) => kind === "exited"));
  assert.ok(exit.kind === "exited");
  assert.deepEqual([exit.code, Math.round((exit.atMs - lockedMs) / 1000)], [1, 59 + 3 + 3]);
});

for (const [method, flags, result, isUp] of [
  ["ListChannels", [], "DEADLINE_EXCEEDED", false],
  ["AddInvoice", [], "DEADLINE_EXCEEDED", true],
  ["AddInvoice", ["--db.use-native-sql"], "OK", true],
  ["ListPeers", [], "OK", true],
] as const) {
  test(`${[method, ...flags].join(" with ")} returns ${result}, and the node ${isUp ? "keeps serving" : "exits"}`, async () => {
    await using cluster = await startLocked(flags);
    const node = cluster.node("lnd-1");
    const client = node.connect();
    const options = { metadata: { macaroon: node.macaroon } };
    const code = client
      .unary(
        lnd.lightning.methods[method] as MethodDefinition<MethodTypes & { kind: "unary" }>,
        {},
        options,
      )
      .then(
        () => "OK",
        (error) => error.code,
      );
    assert.equal(await cluster.finish(code), result);
    client.close();
    await cluster.finish(cluster.clock.sleep(30_000));
    assert.equal(node.isUp, isUp);
  });
}

test("a macaroon check that times out shuts the node down, like any other read", async () => {
  await using cluster = await startLocked([], "macaroondb_kv");
  const node = cluster.node("lnd-1");
  const client = node.connect();
  const options = { metadata: { macaroon: node.macaroon } };
  await assert.rejects(cluster.finish(client.unary(lnd.lightning.methods.ListPeers, {}, options)));
  client.close();
  await cluster.finish(cluster.clock.sleep(1000));
  assert.equal(node.isUp, false);
});

test("invoices are added one at a time, so each waits out its own timeout", async () => {
  await using cluster = await startLocked();
  const node = cluster.node("lnd-1");
  const client = node.connect();
  const options = { metadata: { macaroon: node.macaroon } };
  const startMs = cluster.clock.now();
  const add = () =>
    client
      .unary(lnd.lightning.methods.AddInvoice, {}, options)
      .catch(() => Math.round((cluster.clock.now() - startMs) / 1000));
  assert.deepEqual((await cluster.finish(Promise.all([add(), add()]))).toSorted(), [3, 6]);
  client.close();
});
