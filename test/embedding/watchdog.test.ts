import assert from "node:assert/strict";
import { test } from "node:test";
import { awaitEvent, startCluster } from "@leaderlab/cluster-core";
import { type Lab, startLab } from "@leaderlab/lab-core";
import { addInvoice } from "../harness/lab-app.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const listKills = ({ timeline }: Pick<Lab, "timeline">) =>
  timeline.events.flatMap((event) =>
    event.kind === "killed" ? `${event.node} ${event.killedBy}: ${event.reason}` : [],
  );

for (const options of [{}, { fence: true, etcdMembers: 3 }] as const) {
  test(`a partitioned leader is killed before the election: ${JSON.stringify(options)}`, async () => {
    await using lab = await startLab({ nodes: 2, watchdog: true, clock: "virtual", ...options });
    await lab.advance("10s");
    assert.deepEqual(listKills(lab), []);
    await lab.fault({ kind: "partition", link: "lnd-1:etcd" });
    await lab.advance("20s");
    const kinds = lab.timeline.events.map(({ kind }) => kind);
    assert.deepEqual(
      kinds.filter((kind) => /^(killed|leaseExpired|elected)$/.test(kind)),
      ["elected", "killed", "leaseExpired", "elected"],
    );
    assert.match(listKills(lab).join(), /^lnd-1 watchdog: no renewal/);
    assert.equal((await lab.waitForLeader()).name, "lnd-2");
    await lab.counterparty.pay(await addInvoice(lab, 1000), { wait: true });
  });
}

test("on the real clock, a leader whose lease is revoked is killed, and can be started again", async () => {
  // The TTL outlasts a stall of the machine.
  await using cluster = await startCluster({ nodes: 2, watchdog: true, ttl: "1h" });
  const until = (predicate: Parameters<typeof awaitEvent>[1]) =>
    awaitEvent(cluster.timeline, predicate, { afterSeq: 0 });
  await until((event) => event.kind === "state" && event.state === "SERVER_ACTIVE");
  await cluster.administer({ action: "revokeLease", node: "lnd-1" });
  await until(({ kind }) => kind === "killed");
  await until((event) => event.kind === "failover" && event.to === "lnd-2");
  await cluster.node("lnd-1").start();
  // A graceful stop would have only half a second to finish before the watchdog kills.
  await cluster.administer({ action: "revokeLease", node: "lnd-2" });
  await until((event) => event.kind === "killed" && event.node === "lnd-2");
  await until((event) => event.kind === "failover" && event.to === "lnd-1");
  // If etcd takes half a second to confirm the revocation, the watchdog reports only the key.
  assert.deepEqual(
    listKills(cluster).map((line) => line.replace("its key", "its lease")),
    ["lnd-1 watchdog: its lease is gone", "lnd-2 watchdog: its lease is gone"],
  );
});

test("a watchdog sees a revocation through the other members, while its node's is down", async () => {
  await using cluster = await startCluster({
    nodes: 2,
    etcdMembers: 3,
    watchdog: true,
    ttl: 90,
    clock: "virtual",
  });
  await cluster.advance("20s");
  await cluster.process("etcd-1").kill();
  await cluster.advance("5s");
  await cluster.finish(cluster.administer({ action: "revokeLease", node: "lnd-1" }));
  await cluster.advance("1s");
  assert.deepEqual(listKills(cluster), ["lnd-1 watchdog: its lease is gone"]);
});

test("a stored lab remembers its watchdog, which kills a frozen leader after it wakes", async () => {
  using folder = temporaryFolder();
  await (await startLab({ dir: folder.path, nodes: 2, watchdog: true, clock: "virtual" })).stop();
  await using lab = await startLab({ dir: folder.path, clock: "virtual" });
  const old = await lab.waitForLeader();
  await old.pause();
  await lab.advance("20s");
  assert.deepEqual(listKills(lab), []);
  await old.resume();
  await lab.advance("1s");
  assert.match(listKills(lab).join(), /^lnd-1 watchdog/);
});

/** The embedded Postgres takes seconds to start, so it runs only with LEADERLAB_THOROUGH. */
const onPostgres = process.env["LEADERLAB_THOROUGH"] === "1" ? [{ db: "postgres" } as const] : [];

for (const options of [{ fence: true }, { watchdog: true }, ...onPostgres]) {
  test(`a calm cluster sets no timer per minute: ${JSON.stringify(options)}`, async (t) => {
    await using cluster = await startCluster({ nodes: 2, clock: "virtual", ...options });
    await cluster.advance("2m");
    const setTimer = t.mock.method(cluster.clock, "setTimer");
    await cluster.advance("24h");
    const count = setTimer.mock.callCount();
    assert.ok(count > 0 && count < 500, `${count} timers`);
    await cluster.advance("10s");
    assert.deepEqual(listKills(cluster), []);
  });
}

test("options with which a watchdog cannot work are refused", async () => {
  using folder = temporaryFolder();
  for (const [options, message] of [
    [{}, /`watchdog` needs `nodes: 2` or more/],
    [{ dir: folder.path }, /`watchdog` needs a cluster/],
    [{ nodes: 2, ttl: 3 }, /Pass `ttl: "10s"` or more/],
    [{ nodes: 2, db: "postgres", election: false }, /`watchdog` needs an election/],
  ] as const) {
    await assert.rejects(startLab({ watchdog: true, ...options }), { message });
  }
});

for (const name of ["lnd", "lnd-1"]) {
  test(`setNode("${name}") waits for etcd, without which a watchdog starts no lnd`, async () => {
    await using lab = await startLab({ nodes: 2, watchdog: true, ttl: 90, clock: "virtual" });
    await lab.fault({ kind: "etcdDown" }, { forMs: 20_000 });
    await assert.rejects(lab.setNode(name, { lndFlags: ["--nonsense"] }), /rejects its flags/);
    assert.equal(lab.faults.length, 1, "bad input is refused without a wait");
    await lab.setNode(name, { alias: "renamed" });
    assert.equal(lab.status().nodes[0]?.alias, "renamed");
    const kinds = lab.timeline.events.map(({ kind }) => kind);
    assert.ok(kinds.lastIndexOf("etcdStarted") < kinds.indexOf("stopping"));
  });
}

const guards = { nodes: 2, fence: true, watchdog: true, clock: "virtual" } as const;

test("a stored lab remembers the handover, with which a failover waits for no lease", async () => {
  using folder = temporaryFolder();
  await (await startLab({ dir: folder.path, ...guards, ttl: "1h" })).stop();
  await (await startLab({ dir: folder.path, handover: true, clock: "virtual" })).stop();
  await using lab = await startLab({ dir: folder.path, clock: "virtual" });
  for (const action of ["kill", "stop"] as const) {
    const old = await lab.waitForLeader();
    await old[action]();
    assert.notEqual((await lab.waitForLeader()).name, old.name);
    await old.start();
  }
  const { events } = lab.timeline;
  const removals = events.flatMap((event) =>
    event.kind === "leaseExpired" ? event.removedBy : [],
  );
  assert.deepEqual(removals, ["watchdog", "watchdog"]);
  await lab.counterparty.pay(await addInvoice(lab, 1000), { wait: true });
});

test("the handover is refused without the watchdog or the fence", async () => {
  using folder = temporaryFolder();
  for (const options of [{ fence: false }, { watchdog: false, dir: folder.path }]) {
    const message = /Pass `watchdog: true` and `fence: true` too/;
    await assert.rejects(startLab({ ...guards, handover: true, ...options }), { message });
  }
});
