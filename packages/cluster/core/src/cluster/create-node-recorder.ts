import { type CallRecorder, createCallRecorder } from "@leaderlab/lnd-sim";
import type { ClusterNodeDeps } from "./cluster-node-deps.ts";
import type { ConnectableNode } from "./connectable-node.ts";

/** Creates the recorder of a node's calls, which outlasts its restarts. */
export function createNodeRecorder(node: ConnectableNode, deps: ClusterNodeDeps): CallRecorder {
  return createCallRecorder({
    node: node.name,
    clock: deps.clock,
    limits: deps.history,
    onCall: deps.monitor?.onCall,
    isReal: deps.host.version !== undefined,
    getLastSeq: () => deps.timeline.events.at(-1)?.seq ?? 0,
    getRelease: () => node.lndRelease,
  });
}
