import assert from "node:assert/strict";
import { test } from "node:test";
import {
  createSeededRandom,
  createSystemRandom,
  createVirtualClock,
  mapInTurns,
  partsInTurns,
  settle,
  workInTurns,
} from "@leaderlab/clock";
import { controlEtcd } from "@leaderlab/cluster";
import { DialBackoff } from "@leaderlab/election";
import { checkDump, startEtcd, startEtcdCluster } from "@leaderlab/etcd-server";
import { RaceError, startRace } from "@leaderlab/race";

test("an etcd cluster elects another leader", async () => {
  await using etcd = await startEtcdCluster({ members: 3, clock: "virtual" });
  await etcd.member(2).moveLeader();
  await etcd.member(2).kill();
  await etcd.advance("20s");
  assert.notEqual(etcd.leader, undefined);
});

test("a dump is validated", async () => {
  await using etcd = await startEtcd();
  checkDump(etcd.dump());
  assert.throws(() => checkDump("not a dump"));
});

test("a cluster controls an etcd that the program starts", async () => {
  await using cluster = await controlEtcd(
    {
      controlPort: 0,
      members: 1,
      maxTxnOps: 128,
      graceMs: 0,
      startServer: ({ clock, wrapCore, stateFile }) => startEtcd({ clock, wrapCore, stateFile }),
      startMembers: (clock, hooks) => startEtcdCluster({ members: 3, clock }, hooks),
    },
    createSystemRandom(),
  );
  assert.deepEqual([cluster.etcdEndpoints.length, cluster.etcd.isRunning], [1, true]);
});

test("a race catches two copies that work at once", async () => {
  await using race = await startRace();
  const worker = ["-c", "echo working=true; while sleep 1; do echo tick; done"];
  await (await race.run("sh", ...worker)).awaitLine("working=true");
  // A very short overlap counts as a handover.
  await (await race.run("sh", ...worker)).awaitLine("tick");
  assert.throws(
    () => race.neverTwo("working=true", "working=false"),
    /copy-1.*copy-2|copy-2.*copy-1/s,
  );
  await assert.rejects(race.run("./no-such-program"), RaceError);
});

test("long work yields to the event loop, and dialing backs off", async () => {
  assert.deepEqual(await mapInTurns([1, 2], (value) => value * 2), [2, 4]);
  assert.deepEqual((await partsInTurns([1, 2]).next()).value, [1, 2]);
  assert.equal(await workInTurns([1, 2].values()), undefined);
  await settle();
  const backoff = new DialBackoff(createVirtualClock(), createSeededRandom(1));
  backoff.refused();
  assert.equal(backoff.isWaiting, true);
  backoff.connected();
  assert.equal(backoff.isWaiting, false);
});
