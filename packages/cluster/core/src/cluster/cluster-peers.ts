import type { Clock } from "@leaderlab/clock";
import type { HostOptions } from "../runtimes/cluster-runtime.ts";
import { awaitEvent } from "../timeline/await-event.ts";
import { createTimeline, type Timeline } from "../timeline/timeline.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";
import type { ClusterNode } from "./cluster-node.ts";
import { NodeStateError } from "./node-state-error.ts";

export interface ClusterPeersDeps {
  readonly clock: Clock;
  /** Creates a node outside the cluster, which records its events on a separate timeline. */
  readonly create: (name: string, timeline: Timeline, settings: PeerSettings) => ClusterNode;
  /** Closes the links of a peer that has been removed. */
  readonly removeHost: (name: string) => Promise<void> | undefined;
}

/** What sets a peer apart from the default one, whose wallet is in memory. */
export interface PeerSettings {
  readonly flags?: readonly string[];
  readonly host?: HostOptions;
}

/** Lightning nodes outside the cluster. They share its payment network and stop with it. */
export class ClusterPeers {
  readonly #deps: ClusterPeersDeps;
  readonly #nodes: ClusterNode[] = [];
  readonly #timelines = new Map<ClusterNode, Timeline>();
  readonly #stopping = new AbortController();

  constructor(deps: ClusterPeersDeps) {
    this.#deps = deps;
  }

  /** The peers, in the order in which they were added. */
  get nodes(): readonly ClusterNode[] {
    return this.#nodes;
  }

  /** Aborts when the cluster begins to stop. */
  get signal(): AbortSignal {
    return this.#stopping.signal;
  }

  /**
   * Starts a peer and waits until it is serving. Rejects with its exit message if it exits first.
   */
  async start(name: string): Promise<ClusterNode> {
    const { node } = this.add(name, {});
    await this.startPeer(node);
    return node;
  }

  /**
   * Creates a peer without starting it, and returns it with its own timeline.
   * @internal
   */
  add(name: string, settings: PeerSettings): { node: ClusterNode; timeline: Timeline } {
    const { clock, create } = this.#deps;
    const timeline = createTimeline(clock);
    const node = create(name, timeline, settings);
    this.#nodes.push(node);
    this.#timelines.set(node, timeline);
    return { node, timeline };
  }

  /**
   * Undoes `add`, and kills the peer if it is running.
   * @internal
   */
  async remove(node: ClusterNode): Promise<void> {
    this.#nodes.splice(this.#nodes.indexOf(node), 1);
    this.#timelines.delete(node);
    if (node.isUp) await node.kill();
    await this.#deps.removeHost(node.name);
  }

  /** Starts a peer unless it is running, and waits until it is serving or held. */
  async startPeer(peer: ClusterNode): Promise<void> {
    const timeline = this.#timelines.get(peer);
    if (timeline === undefined)
      throw new NodeStateError(`${peer.name} is not a peer of this cluster`);
    await startUntilServing(peer, timeline);
  }

  /** Stops a peer if it is running. */
  async stopPeer(peer: ClusterNode): Promise<void> {
    if (peer.state !== undefined) await peer.stop();
  }

  /** Called by the cluster when it begins to stop. */
  close(): void {
    this.#stopping.abort(new Error("the cluster was stopped"));
  }
}

/**
 * Starts a node without an election unless it is running, and waits until it is serving or held.
 * Rejects with its exit message if it exits first.
 */
export async function startUntilServing(node: ClusterNode, timeline: Timeline): Promise<void> {
  if (node.state !== undefined) return;
  const afterSeq = timeline.events.at(-1)?.seq ?? 0;
  await node.start();
  const isReady = (state: unknown) => state === "SERVER_ACTIVE" || state === node.overrides.holdIn;
  // No event is recorded for the initial state.
  if (isReady(node.state)) return;
  const isFinal = (event: TimelineEvent) => {
    if (!("node" in event) || event.node !== node.name) return false;
    return event.kind === "state"
      ? isReady(event.state)
      : ["exited", "killed"].includes(event.kind);
  };
  const event = await awaitEvent(timeline, isFinal, { afterSeq });
  if (event.kind === "state") return;
  if (event.kind === "exited" && event.code !== 0)
    throw new Error(`${node.name} exited: ${event.message ?? event.code}`);
  const verb = event.kind === "killed" ? "killed" : "stopped";
  throw new NodeStateError(`${node.name} was ${verb} while it started`);
}
