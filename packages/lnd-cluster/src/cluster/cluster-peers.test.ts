import assert from "node:assert/strict";
import { test } from "node:test";
import { startMemoryCluster } from "./start-memory-cluster.ts";

for (const [action, verb] of [
  ["stop", "stopped"],
  ["kill", "killed"],
] as const) {
  test(`the start of a peer that is ${verb} meanwhile says so`, async () => {
    await using cluster = await startMemoryCluster({ nodes: 0 });
    const { node } = cluster.peers.add("alice", {});
    node.override({ holdIn: "RPC_ACTIVE" });
    const refused = assert.rejects(cluster.peers.startPeer(node), {
      name: "NodeStateError",
      message: `alice was ${verb} while it started`,
    });
    await cluster.advance("5s");
    await cluster.finish(Promise.all([node[action](), refused]));
  });
}
