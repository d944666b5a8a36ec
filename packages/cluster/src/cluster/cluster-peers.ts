import type { Clock } from "@leaderlab/clock";
import { awaitEvent } from "../timeline/await-event.ts";
import { createTimeline, type Timeline } from "../timeline/timeline.ts";
import type { ClusterNode } from "./cluster-node.ts";

export interface ClusterPeersDeps {
  readonly clock: Clock;
  /** Creates a node outside the cluster, which records its events on a separate timeline. */
  readonly create: (name: string, timeline: Timeline) => ClusterNode;
}

/** Lightning nodes outside the cluster. They share its payment network and stop with it. */
export class ClusterPeers {
  readonly #deps: ClusterPeersDeps;
  readonly #nodes: ClusterNode[] = [];

  constructor(deps: ClusterPeersDeps) {
    this.#deps = deps;
  }

  get nodes(): readonly ClusterNode[] {
    return this.#nodes;
  }

  /**
   * Starts a peer and waits until it is serving. Rejects with its exit message if it exits first.
   */
  async start(name: string): Promise<ClusterNode> {
    const { clock, create } = this.#deps;
    const timeline = createTimeline(clock);
    const node = create(name, timeline);
    this.#nodes.push(node);
    await node.start();
    const startupEvent = await awaitEvent(
      timeline,
      (event) =>
        event.kind === "exited" || (event.kind === "state" && event.state === "SERVER_ACTIVE"),
    );
    if (startupEvent.kind === "exited")
      throw new Error(`${name} exited: ${startupEvent.message ?? startupEvent.code}`);
    return node;
  }
}
