import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "@leaderlab/cluster";
import { StateHistory } from "@leaderlab/cluster/state";
import { faultOf, isFaultWord } from "./faults.ts";
import { offersFor } from "./offers.ts";

test("a member of etcd is cut off and reconnected, frozen, killed and started with the keys of a node", async () => {
  await using cluster = await startCluster({
    runtime: "memory",
    seed: 1,
    nodes: 1,
    etcdMembers: 3,
  });
  const offers = () => offersFor(new StateHistory(cluster.timeline.events).last, "etcd-2");
  const said = (key: string) => offers().find((offer) => offer.key === key);
  assert.deepEqual(
    offers().map(({ key }) => key),
    ["K", "C", "F"],
  );
  const cut = said("C")?.deed;
  const spec = cut && isFaultWord(cut.verb) ? faultOf(cut.verb, cut.on) : undefined;
  assert.ok(spec !== undefined);
  const fault = await cluster.inject(spec);
  assert.deepEqual(said("C")?.deed, { verb: "heal", on: "*:etcd-2" });
  assert.equal(said("C")?.words, "Reconnect etcd-2");
  await fault.undo();
  await using link = await cluster.inject({ kind: "blackhole", link: "etcd-2:etcd-3" });
  assert.deepEqual(said("C")?.deed, { verb: "heal", on: "etcd-2:etcd-3" });
  assert.equal(said("C")?.words, "Reconnect it with etcd-3");
  await link.undo();
  await cluster.process("etcd-2").pause();
  assert.equal(said("F")?.words, "Wake it up");
  await cluster.process("etcd-2").kill();
  assert.deepEqual(
    offers().map(({ words }) => words),
    ["Start etcd-2"],
  );
});
