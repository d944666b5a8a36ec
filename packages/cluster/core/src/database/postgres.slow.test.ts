import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, test } from "node:test";
import { createScaledClock, createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { startCluster } from "../cluster/cluster.ts";
import type { Cluster } from "../cluster/cluster-api.ts";
import type { PostgresOptions } from "../runtimes/managed-postgres.ts";
import { awaitEvent } from "../timeline/await-event.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";

/** Without a timeout, a test that waits forever would keep its cluster running. */
const timeout = 60_000;
let folder: string;
let cluster: Cluster | undefined;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "leaderlab-cluster-"));
  cluster = undefined;
});
afterEach(async () => {
  await cluster?.stop();
  rmSync(folder, { recursive: true });
});

async function start(postgres: PostgresOptions): Promise<Cluster> {
  const [clock, random] = [createScaledClock(createRealClock()), createSystemRandom()];
  cluster = await startCluster({ clock, random, folder, nodes: 2, ttl: 4, postgres });
  return cluster;
}

const serves = (name: string) => (event: TimelineEvent) =>
  event.kind === "state" && event.node === name && event.state === "SERVER_ACTIVE";

test("with Postgres for the state and etcd for the election the next node opens the same wallet", {
  timeout,
}, async () => {
  const lab = await start({});
  await awaitEvent(lab.timeline, serves("lnd-1"));
  assert.match(lab.snapshot().postgres ?? "", /^postgres:\/\/postgres@127\.0\.0\.1:\d+\//);
  await lab.node("lnd-1").kill();
  await awaitEvent(lab.timeline, serves("lnd-2"));
  const created = lab.timeline.events.filter(({ kind }) => kind === "walletCreated");
  assert.equal(created.length, 1);
});

test("without an election every node serves at once on one database", { timeout }, async () => {
  const lab = await start({ hasElection: false });
  await Promise.all([
    awaitEvent(lab.timeline, serves("lnd-1")),
    awaitEvent(lab.timeline, serves("lnd-2")),
  ]);
  const { nodes, queue } = lab.snapshot();
  assert.deepEqual(
    nodes.map(({ state, isLeader }) => [state, isLeader]),
    [
      ["SERVER_ACTIVE", false],
      ["SERVER_ACTIVE", false],
    ],
  );
  assert.deepEqual(queue, []);
});

test("a managed Postgres on sockets keeps the wallet across a restart, and refuses a node while down", {
  timeout,
}, async () => {
  const [clock, random] = [createScaledClock(createRealClock()), createSystemRandom()];
  cluster = await startCluster({ clock, random, folder, nodes: 3, db: "postgres" });
  const { timeline } = cluster;
  const postgres = cluster.process("postgres");
  await awaitEvent(timeline, serves("lnd-1"));
  await postgres.pause();
  await postgres.kill();
  await postgres.start();
  await cluster.node("lnd-1").stop();
  await awaitEvent(timeline, serves("lnd-2"));
  assert.equal(timeline.events.filter(({ kind }) => kind === "walletCreated").length, 1);
  await postgres.stop();
  await cluster.node("lnd-2").stop();
  const exit = await awaitEvent(
    timeline,
    (event) => event.kind === "exited" && event.node === "lnd-3",
  );
  assert.match(JSON.stringify(exit), /error opening postgres graph DB.*connection refused/);
});

test("an external Postgres can be neither controlled nor partitioned", async () => {
  const postgres = { dsn: "postgres://lab@127.0.0.1:1/unused" };
  await using lab = await startCluster({ nodes: 1, postgres, startsNodes: false });
  const message = /this lab uses an external Postgres/;
  assert.equal(lab.snapshot().postgresStatus, "external");
  assert.throws(() => lab.process("postgres"), message);
  await assert.rejects(lab.link("lnd-1", "postgres").partition(), message);
});

for (const runtime of ["memory", "sockets"] as const) {
  test(`a successor that is partitioned from Postgres serves only after the heal: ${runtime}`, {
    timeout,
  }, async () => {
    const options = { nodes: 2, db: "postgres" } as const;
    await using lab = await startCluster(
      runtime === "memory" ? { ...options, runtime } : { ...options, clock: "virtual" },
    );
    await lab.finish(awaitEvent(lab.timeline, serves("lnd-1")));
    const fault = await lab.link("lnd-2", "postgres").partition();
    await lab.node("lnd-1").kill();
    await lab.advance("30s");
    const { state, isElected } = lab.node("lnd-2");
    assert.deepEqual([state, isElected], ["WAITING_TO_START", true]);
    await fault.undo();
    await lab.finish(awaitEvent(lab.timeline, serves("lnd-2")));
  });
}
