import type { Clock } from "@leaderlab/clock";
import { awaitEvent } from "../timeline/await-event.ts";
import { createTimeline, type Timeline } from "../timeline/timeline.ts";
import type { ClusterNode } from "./cluster-node.ts";

/** What peers need of their cluster. */
export interface ClusterPeersParts {
  readonly clock: Clock;
  /** Creates a node outside of the cluster; what happens to it is on a timeline of its own. */
  readonly create: (name: string, timeline: Timeline) => ClusterNode;
}

/** Nodes outside of a cluster: they take part in its network for payments, and end with it. */
export class ClusterPeers {
  readonly #parts: ClusterPeersParts;
  readonly #nodes: ClusterNode[] = [];

  constructor(parts: ClusterPeersParts) {
    this.#parts = parts;
  }

  get nodes(): readonly ClusterNode[] {
    return this.#nodes;
  }

  /** Starts a node, and waits until it serves. Rejects with its last words when it ends before. */
  async start(name: string): Promise<ClusterNode> {
    const { clock, create } = this.#parts;
    const timeline = createTimeline(clock);
    const node = create(name, timeline);
    this.#nodes.push(node);
    await node.start();
    const last = await awaitEvent(
      timeline,
      (event) =>
        event.kind === "exited" || (event.kind === "state" && event.state === "SERVER_ACTIVE"),
    );
    if (last.kind === "exited") throw new Error(`${name} ended: ${last.message ?? last.code}`);
    return node;
  }
}
