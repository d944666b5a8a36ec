import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import type { ClusterSnapshot, FaultSnapshot } from "@leaderlab/cluster-core";
import { freePort } from "../harness/free-port.ts";
import { type Lab, startLab } from "../harness/lab-command.ts";
import { leaderlab } from "../harness/leaderlab.ts";

const timeout = 240_000;

describe("injecting faults into a playground from the command line", { timeout }, () => {
  // The tests share one lab. They may change the leader, but restore everything else.
  let lab: Lab;
  before(async () => {
    lab = await startLab();
  });
  after(() => lab[Symbol.asyncDispose]());

  test("a fault is injected by name, listed and undone, and violates no invariant", async () => {
    const injected = await lab.ask("fault", "blackhole", "--link", "lnd-1:etcd", "--json");
    const fault = JSON.parse(injected.said) as FaultSnapshot;
    assert.deepEqual(fault.spec, { kind: "blackhole", link: "lnd-1:etcd" });
    await lab.line(/"kind":"leaseExpired","node":"lnd-1"/);
    await lab.line(/"kind":"failover","from":"lnd-1","to":"lnd-2"/);
    assert.deepEqual(await lab.ask("faults"), {
      said: `${fault.id}  lnd-1:etcd is partitioned`,
      code: 0,
    });
    assert.deepEqual(await lab.ask("heal", fault.id), {
      said: `healed ${fault.id} (${fault.words})\nno active faults`,
      code: 0,
    });
    assert.deepEqual((await lab.get<ClusterSnapshot>("snapshot")).faults, []);

    // The invariants hold although two nodes led.
    const { said, code } = await lab.ask("invariants", "--verbose");
    assert.equal(code, 0);
    assert.match(said, /^holds {4}leaseKept: a lease lasts for its full TTL/m);
    assert.match(said, /^unknown {2}clusterRecovers: /m);
    assert.match(said, /^overlap: [01], longest .* s, total .* s/m);
    assert.doesNotMatch(said, /broken/);
    const report = JSON.parse((await lab.ask("invariants", "--json")).said);
    assert.equal(report.windows[0].window, "overlap");
  });

  test("a fault with a duration is undone on its own", async () => {
    const flags = ["--link", "*:etcd", "--latency", "5ms", "--for", "1s", "--json"];
    const { id } = JSON.parse((await lab.ask("fault", "latency", ...flags)).said) as FaultSnapshot;
    await lab.line(new RegExp(`"kind":"faultUndone","fault":"${id}"`));
  });

  test("time is paused, advanced and sped up; nodes are paused and resumed", async () => {
    await using lab = await startLab("--nodes", "2", "--ttl", "90");
    assert.equal((await lab.ask("time", "pause")).said, "time is stopped");
    await lab.ask("kill", "lnd-1");
    assert.equal((await lab.get<ClusterSnapshot>("snapshot")).time.mode, "paused");
    await lab.ask("time", "advance", "95s");
    await lab.line(/"kind":"elected","node":"lnd-2"/);
    assert.equal((await lab.ask("time", "speed", "5")).said, "5 × real time");
    await lab.line(/"node":"lnd-2","state":"SERVER_ACTIVE"/);
    assert.equal(
      (await lab.ask("pause", "lnd-2")).said,
      "lnd-2 is paused, SERVER_ACTIVE; lnd-2 leads",
    );
    assert.equal((await lab.ask("pause", "lnd-2")).code, 1);
    assert.equal((await lab.ask("resume", "lnd-2")).code, 0);
  });

  test("etcd is stopped and started, and the leader stays the leader", async () => {
    await using lab = await startLab("--ttl", "30");
    assert.match((await lab.ask("stop", "etcd")).said, /^etcd at http:\S+ is down$/);
    assert.match((await lab.ask("start", "etcd")).said, /^etcd at http:\S+ runs$/);
    const { leader, queue } = await lab.get<ClusterSnapshot>("snapshot");
    assert.deepEqual([leader, queue.length], ["lnd-1", 3]);
  });

  test("an impossible request is refused with a message and exit code 1 or 2", async () => {
    const refusals: [string[], number, RegExp][] = [
      [
        ["fault", "blackhole", "--link", "lnd-9:etcd"],
        2,
        /unknown link lnd-9:etcd; there are client:lnd-1/,
      ],
      [
        ["fault", "loss", "--link", "lnd-1:etcd", "--rate", "0.5"],
        2,
        /loss only works in a simulation/,
      ],
      [["fault", "blackhole"], 2, /link is missing.*--link, --direction/],
      [["fault", "fire"], 2, /kind is "fire"; expected one of partition/],
      [["kill", "lnd-9"], 2, /unknown node lnd-9/],
      [["heal", "fault-9"], 2, /no active fault has the id fault-9/],
      [["heal"], 2, /expected fault ids/],
      [["time", "step"], 1, /time is running: pause it first/],
      [["time", "backwards"], 2, /pause, resume, step, advance DURATION, speed X/],
      [["time", "speed", "2000"], 2, /speed is 2000; expected 0 to 1000/],
    ];
    for (const [argv, code, words] of refusals) {
      const reply = await lab.ask(...argv);
      assert.deepEqual([argv, reply.code], [argv, code], reply.said);
      assert.match(reply.said, words);
    }
    const api = `http://127.0.0.1:${await freePort()}`;
    await using absent = leaderlab(["faults", "--api", api]);
    assert.equal((await absent.ended).code, 1);
    assert.ok(absent.output.includes(`cannot reach a lab at ${api} (ECONNREFUSED)`));
  });
});
