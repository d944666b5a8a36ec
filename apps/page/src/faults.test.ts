import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "@leaderlab/cluster-core";
import { StateHistory } from "@leaderlab/cluster-core/state";
import {
  buildFault,
  faultTypes,
  formatFaultId,
  getFaultDefinition,
  getFaultId,
  isFaultType,
  listFaultTargets,
} from "./faults.ts";
import { members, stateAfter, waits } from "./testing/timelines.ts";

test("every fault that the page offers can be injected, and looked up by name", async () => {
  await using cluster = await startCluster({
    runtime: "memory",
    seed: 1,
    nodes: 2,
    proxy: {},
    etcdMembers: 3,
  });
  await cluster.time.advance(5000);
  const state = new StateHistory(cluster.timeline.events).last;
  for (const type of faultTypes) {
    const places = listFaultTargets(type, state);
    assert.ok(places.length > 0, type);
    for (const place of places) {
      const amounts = getFaultDefinition(type).amount === undefined ? [""] : ["", ".7"];
      for (const on of amounts.map((amount) => `${place}${amount}`)) {
        const spec = buildFault(type, on);
        assert.ok(spec !== undefined, `${type}.${on}`);
        assert.equal(getFaultId(spec), formatFaultId(type, on));
        const fault = await cluster.fault(spec);
        await fault.undo();
      }
    }
  }
});

test("a fault is rejected for a target that does not support it", () => {
  assert.equal(buildFault("mute", "client:lnd-1"), undefined);
  assert.equal(buildFault("refuse", "lnd-1:etcd"), undefined);
  assert.equal(buildFault("cut", "lnd-1:etcd.5"), undefined);
  assert.equal(getFaultId({ kind: "pause", node: "lnd-1" }), undefined);
});

test("a fault uses the amount in the URL, or else its default", () => {
  const link = "lnd-1:etcd";
  assert.deepEqual(
    [
      buildFault("slow", link),
      buildFault("slow", "etcd.50"),
      buildFault("narrow", link),
      buildFault("deaf", link),
    ],
    [
      { kind: "latency", link, latencyMs: 2000 },
      { kind: "rpcDelay", method: "*", delayMs: 50 },
      { kind: "bandwidth", link, bytesPerSecond: 1000 },
      { kind: "dropWatchEvents", link },
    ],
  );
  assert.deepEqual(
    [buildFault("deaf", "client:lnd-1"), isFaultType("constructor")],
    [undefined, false],
  );
});

test("every link of a cluster can be cut, each listed once; a proxy's only when there is one", () => {
  const own = ["a:etcd", "*:etcd"];
  assert.deepEqual(listFaultTargets("cut", stateAfter(waits("a"))), [...own, "client:a", "etcd"]);
  const state = stateAfter(waits("a"), members(3), { kind: "proxyStarted", endpoint: "" });
  assert.deepEqual(listFaultTargets("reset", state), [
    ...[...own, "proxy:a", "client:a", "*:etcd-1", "*:etcd-2", "*:etcd-3"],
    ...["etcd-1:etcd-2", "etcd-1:etcd-3", "etcd-2:etcd-3"],
  ]);
  assert.deepEqual(
    [listFaultTargets("mute", state), listFaultTargets("refuse", state)],
    [own, ["etcd"]],
  );
});
