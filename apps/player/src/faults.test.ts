import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "@leaderlab/cluster";
import { StateHistory } from "@leaderlab/cluster/state";
import { breakable, faultOf, faultWords, nameOfFault, nameOfSpec, placesOf } from "./faults.ts";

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
