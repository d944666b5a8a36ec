import assert from "node:assert/strict";
import { test } from "node:test";
import { createScaledClock } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { lightning } from "@leaderlab/proto/lnd";
import { callNode } from "../lightning/call-node.ts";
import { startCluster } from "./cluster.ts";
import { startMemoryCluster } from "./start-memory-cluster.ts";

for (const [action, verb] of [
  ["stop", "stopped"],
  ["kill", "killed"],
] as const) {
  test(`the start of a peer that is ${verb} meanwhile says so`, async () => {
    await using cluster = await startMemoryCluster({ nodes: 0 });
    const { node } = cluster.peers.add("alice", {});
    node.override({ stateDelayMs: { RPC_ACTIVE: "1m" } });
    const refused = assert.rejects(cluster.peers.startPeer(node), {
      name: "NodeStateError",
      message: `alice was ${verb} while it started`,
    });
    await cluster.advance("5s");
    await cluster.finish(Promise.all([node[action](), refused]));
  });
}

test("a peer serves with its own flags, and ends without leaving a timer, although its time is stopped", {
  timeout: 120_000,
}, async () => {
  const clock = createScaledClock(createRealClock());
  {
    await using cluster = await startCluster({ clock, nodes: 0 });
    assert.throws(() => cluster.peers.add("bob", { flags: ["--no-such-flag"] }), /no-such-flag/);
    const { node: peer } = cluster.peers.add("alice", { flags: ["--alias=alice"] });
    await cluster.peers.startPeer(peer);
    clock.setSpeed(0);
    const { alias } = await callNode(peer, (client, settings) =>
      client.unary(lightning.methods.GetInfo, {}, settings),
    );
    assert.equal(alias, "alice");
    for (const address of [peer.rpcAddress, peer.restAddress])
      assert.match(address, /^127\.0\.0\.1:\d{4,5}$/);
  }
  // A cluster resumes its clock when it stops.
  clock.setSpeed(0);
  assert.equal(await clock.step(), false);
});
