import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "@leaderlab/cluster-core";
import { startLab } from "@leaderlab/lab-core";
import { createMemoryStore } from "@leaderlab/lnd-node";
import { addInvoice } from "../harness/lab-app.ts";
import { attemptLateWrite } from "../harness/late-write.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const kept = ["lnd-1 exited with 1", 1];
/** The embedded Postgres takes seconds to start, so the gate leaves it out. */
const onPostgres = process.env["LEADERLAB_THOROUGH"] === "1" ? [{ db: "postgres" } as const] : [];

for (const options of [{}, ...onPostgres]) {
  test(`an old leader loses the channel, unless the lab has a fence: ${JSON.stringify(options)}`, async () => {
    assert.deepEqual(await attemptLateWrite(options), ["closed", 0]);
    assert.deepEqual(await attemptLateWrite({ ...options, fence: true }), kept);
  });
}

test("a stored lab remembers its fence", async () => {
  using folder = temporaryFolder();
  await (await startLab({ dir: folder.path, nodes: 2, fence: true })).stop();
  assert.deepEqual(await attemptLateWrite({ dir: folder.path }), kept);
});

test("a fenced node takes over again after a restart", async () => {
  await using lab = await startLab({ nodes: 2, fence: true, clock: "virtual" });
  for (const name of ["lnd-2", "lnd-1", "lnd-2"]) {
    const old = lab.node("lnd");
    await old.kill();
    assert.equal((await lab.waitForLeader()).name, name);
    await lab.counterparty.pay(await addInvoice(lab, 1000), { wait: true });
    await old.start();
  }
});

test("options that contradict the fence or the DSNs are refused", async () => {
  using folder = temporaryFolder();
  const dsn = "postgres://lnd:hunter2@127.0.0.1:1/lnd";
  for (const [options, message] of [
    [{ fence: true }, /`fence` needs `nodes: 2` or more/],
    [{ fence: true, dir: folder.path }, /`fence` needs a cluster/],
    [{ fence: true, nodes: 2, db: "etcd" }, /does not work with data in etcd/],
    [{ fence: true, nodes: 2, postgres: dsn }, /install examples\/cluster\/fence\.sql/],
    [{ nodes: 3, postgres: [dsn, dsn] }, /one for each node, but there are 2 DSNs/],
  ] as const) {
    await assert.rejects(startLab(options), { message });
  }
});

test("without an election, the node that holds the fence leads", async () => {
  const store = createMemoryStore();
  await using cluster = await startCluster({
    nodes: 2,
    fence: true,
    proxy: {},
    clock: "virtual",
    postgres: { dsn: "postgres://lab@127.0.0.1:1/unused", hasElection: false },
    hosts: () => ({ openDatabase: () => store }),
  });
  const names = () => [
    cluster.leader?.name,
    cluster.node("lnd").name,
    cluster.snapshot().leader,
    cluster.proxy?.leader,
  ];
  await cluster.advance("5s");
  assert.deepEqual(names(), ["lnd-2", "lnd-2", "lnd-2", "lnd-2"]);
  await cluster.node("lnd-1").restart();
  await cluster.advance("5s");
  assert.deepEqual(names(), ["lnd-1", "lnd-1", "lnd-1", "lnd-1"]);
});
