import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "@leaderlab/cluster-core";
import * as lnd from "@leaderlab/proto/lnd";
import { runSteps } from "./run-scenario.ts";

test("a fenced write succeeds while its lock is held, and not after its client slept through the lease", async () => {
  await using cluster = await startCluster({ runtime: "memory", seed: 1, nodes: 1 });
  const write = { put: "report", value: "a", fencedBy: "job" };
  const steps = [
    { etcd: write },
    { after: "1s", etcd: { lock: "job", ttl: "3s" } },
    { after: "5s", etcd: write },
    { after: "1s", pause: "app" },
    { after: "5s", resume: "app", etcd: write },
    { after: "1s", etcd: { ...write, expects: "a" } },
    { after: "1s" },
  ];
  await cluster.finish(runSteps(steps, cluster));
  const results = cluster.timeline.events
    .filter((event) => event.kind === "etcdAnswered")
    .filter(({ request }) => request === "put")
    .map(({ message, isFencedOff }) => message ?? (isFencedOff ? "refused" : "written"));
  assert.deepEqual(results, ["app never held the lock job", "written", "refused", "refused"]);
});

test("a node whose clock is ahead dates its invoices ahead, also after a restart, until that is undone", async () => {
  await using cluster = await startCluster({ runtime: "memory", seed: 1, nodes: 1 });
  const node = cluster.node("lnd-1");
  const minutesAhead = async () => {
    await cluster.clock.sleep(2000);
    const client = node.connect();
    const settings = { metadata: { macaroon: node.macaroon } };
    const { AddInvoice, LookupInvoice } = lnd.lightning.methods;
    const { r_hash } = await client.unary(AddInvoice, { value: 1 }, settings);
    const { creation_date } = await client.unary(LookupInvoice, { r_hash }, settings);
    client.close();
    return Math.floor((Number(creation_date) + 30 - cluster.clock.unixNow() / 1000) / 60);
  };
  const fault = await cluster.fault({
    kind: "clockDrift",
    node: node.name,
    partsPerMillion: 0,
    skewMs: 600_000,
  });
  assert.equal(await cluster.finish(minutesAhead()), 10);
  await cluster.finish(node.restart());
  assert.equal(await cluster.finish(minutesAhead()), 10);
  await fault.undo();
  assert.equal(await cluster.finish(minutesAhead()), 0);
});
