import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "@leaderlab/cluster";
import { StateHistory } from "@leaderlab/cluster/state";
import {
  breakable,
  faultOf,
  faultWords,
  isFaultWord,
  nameOfFault,
  nameOfSpec,
  placesOf,
} from "./faults.ts";
import { members, stateOf, waits } from "./testing/timelines.ts";

test("everything that the page offers to break can be broken, and is found again by its name", async () => {
  await using cluster = await startCluster({
    runtime: "memory",
    seed: 1,
    nodes: 2,
    proxy: {},
    etcdMembers: 3,
  });
  await cluster.time.advance(5000);
  const state = new StateHistory(cluster.timeline.events).last;
  for (const word of faultWords) {
    const places = placesOf(word, state);
    assert.ok(places.length > 0, word);
    for (const place of places) {
      const amounts = breakable(word).amount === undefined ? [""] : ["", ".7"];
      for (const on of amounts.map((amount) => `${place}${amount}`)) {
        const spec = faultOf(word, on);
        assert.ok(spec !== undefined, `${word}.${on}`);
        assert.equal(nameOfSpec(spec), nameOfFault(word, on));
        const fault = await cluster.inject(spec);
        await fault.undo();
      }
    }
  }
});

test("what cannot happen somewhere is no fault", () => {
  assert.equal(faultOf("mute", "client:lnd-1"), undefined);
  assert.equal(faultOf("refuse", "lnd-1:etcd"), undefined);
  assert.equal(faultOf("cut", "lnd-1:etcd.5"), undefined);
  assert.equal(nameOfSpec({ kind: "pause", node: "lnd-1" }), undefined);
});

test("a fault has the amount of its link, or else the usual one", () => {
  const link = "lnd-1:etcd";
  assert.deepEqual(
    [
      faultOf("slow", link),
      faultOf("slow", "etcd.50"),
      faultOf("narrow", link),
      faultOf("deaf", link),
    ],
    [
      { kind: "latency", link, latencyMs: 2000 },
      { kind: "rpcDelay", method: "*", delayMs: 50 },
      { kind: "bandwidth", link, bytesPerSecond: 1000 },
      { kind: "dropWatchEvents", link },
    ],
  );
  assert.deepEqual(
    [faultOf("deaf", "client:lnd-1"), isFaultWord("constructor")],
    [undefined, false],
  );
});

test("every link of a cluster can be cut, each listed once; a proxy's only when there is one", () => {
  const own = ["a:etcd", "*:etcd"];
  assert.deepEqual(placesOf("cut", stateOf(waits("a"))), [...own, "client:a", "etcd"]);
  const state = stateOf(waits("a"), members(3), { kind: "proxyStarted", endpoint: "" });
  assert.deepEqual(placesOf("reset", state), [
    ...[...own, "proxy:a", "client:a", "*:etcd-1", "*:etcd-2", "*:etcd-3"],
    ...["etcd-1:etcd-2", "etcd-1:etcd-3", "etcd-2:etcd-3"],
  ]);
  assert.deepEqual([placesOf("mute", state), placesOf("refuse", state)], [own, ["etcd"]]);
});
