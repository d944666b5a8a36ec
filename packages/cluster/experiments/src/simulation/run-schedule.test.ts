import assert from "node:assert/strict";
import { test } from "node:test";
import { startMemoryCluster } from "@leaderlab/cluster-core/memory";
import { ListenError } from "@leaderlab/lnd-node";
import { runSchedule, supervise } from "./run-schedule.ts";
import type { ScheduledFault } from "./scheduled-fault.ts";

test("a supervisor keeps restarting a node whose port is in use", async (t) => {
  await using cluster = await startMemoryCluster({ nodes: 1 });
  await cluster.advance("10s");
  const node = cluster.node("lnd-1");
  const start = t.mock.method(node, "start");
  for (const attempt of [0, 1]) {
    start.mock.mockImplementationOnce(async () => {
      throw new ListenError("address already in use", { address: "", flag: "rpclisten" });
    }, attempt);
  }
  t.after(supervise(cluster, 1000));
  const partition = await cluster.fault({ kind: "partition", link: "lnd-1:etcd" });
  await cluster.advance("10s");
  await partition.undo();
  await cluster.advance("5m");
  assert.deepEqual([start.mock.callCount(), node.status], [3, "running"]);
});

const restartDelayMs = 5000;

/** Starts a supervised node that exits after every start, because its password is wrong. */
async function startCrashLoop() {
  const hosts = () => ({ unlockPassword: "wrong" });
  const cluster = await startMemoryCluster({ seed: 1, nodes: 1, hosts });
  const stopSupervising = supervise(cluster);
  // The first start creates the wallet, so only later ones need the password.
  await cluster.time.advance(1000);
  await cluster.finish(cluster.node("lnd-1").restart());
  const listTimes = (kind: string) =>
    cluster.timeline.events.filter((event) => event.kind === kind).map(({ atMs }) => atMs);
  return { cluster, stopSupervising, listTimes, [Symbol.asyncDispose]: () => cluster.stop() };
}

test("a supervisor restarts a node 5 s after it exits on its own", async () => {
  await using loop = await startCrashLoop();
  await loop.cluster.time.advance(restartDelayMs + 3000);
  const [, crashedMs = Number.NaN] = loop.listTimes("exited");
  assert.equal(loop.listTimes("nodeStarted").at(-1), crashedMs + restartDelayMs);
});

test("a supervisor that was stopped restarts nothing", async () => {
  await using loop = await startCrashLoop();
  await loop.cluster.time.advance(restartDelayMs + 3000);
  const starts = loop.listTimes("nodeStarted");
  loop.stopSupervising();
  await loop.cluster.time.advance(4 * restartDelayMs);
  assert.deepEqual(loop.listTimes("nodeStarted"), starts);
});

/** Runs a schedule on one node, and describes what happened after the node's first start. */
async function listActions(schedule: readonly ScheduledFault[]): Promise<readonly string[]> {
  await using cluster = await startMemoryCluster({ seed: 1, nodes: 1 });
  const afterSeq = cluster.timeline.events.at(-1)?.seq ?? 0;
  runSchedule(cluster, schedule);
  await cluster.time.advance(9000);
  return cluster.timeline.events.flatMap((event) => {
    if (event.seq <= afterSeq) return [];
    const time = `${Math.floor(event.atMs / 1000)} s`;
    if ("spec" in event) return `${time}: ${Object.values(event.spec).join(" ")}`;
    const isAction = ["faultUndone", "killed", "stopping", "nodeStarted"].includes(event.kind);
    return isAction ? `${time}: ${event.kind}` : [];
  });
}

test("a schedule skips a fault of @leader while no node leads", async () => {
  const actions = await listActions([
    { atMs: 0, lastsMs: 1, kill: "@leader" },
    { atMs: 0, lastsMs: 1, fault: { kind: "pause", node: "@leader" } },
  ]);
  assert.deepEqual(actions, []);
});

test("a schedule skips a fault of a link that does not exist", async () => {
  const actions = await listActions([
    { atMs: 0, lastsMs: 1, fault: { kind: "reset", link: "a:b" } },
  ]);
  assert.deepEqual(actions, []);
});

test("a schedule stops the leader, does not kill it while it is down, and starts it again", async () => {
  const actions = await listActions([
    { atMs: 5000, lastsMs: 3000, stop: "@leader" },
    { atMs: 7000, lastsMs: 1, kill: "lnd-1" },
  ]);
  assert.deepEqual(actions, ["5 s: stopping", "8 s: nodeStarted"]);
});

test("a schedule resets a link after it has dropped watch events", async () => {
  const actions = await listActions([
    { atMs: 1000, lastsMs: 10, fault: { kind: "dropWatchEvents", link: "@leader:etcd" } },
  ]);
  assert.deepEqual(actions, [
    "1 s: dropWatchEvents lnd-1:etcd",
    "1 s: faultUndone",
    "1 s: reset lnd-1:etcd",
    "1 s: faultUndone",
  ]);
});
