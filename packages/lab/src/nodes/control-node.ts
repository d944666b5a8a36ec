import type { Cluster, ClusterNode, ServerProcess } from "@leaderlab/cluster";
import { clusterName } from "@leaderlab/lnd-sim";
import { conflict } from "./conflict.ts";
import type { LabLifecycle } from "./lab-lifecycle.ts";
import { findPauseObstacle } from "./obstacles.ts";

/** What can be done to a process. Each is a command, a route and a method. */
export const nodeActions = ["kill", "stop", "start", "restart", "pause", "resume"] as const;
export type NodeAction = (typeof nodeActions)[number];

/** Finds a node or peer. `lnd` is the leader, and throws a NodeStateError while there is none. */
export function findNode(cluster: Cluster, name: string): ClusterNode | undefined {
  const { nodes, peers } = cluster;
  if (name === clusterName && nodes.length > 0) return cluster.node(name);
  return [...nodes, ...peers.nodes].find((node) => node.name === name);
}

/** The options of `controlProcess`. */
export interface ControlOptions {
  /** Whether the start of a cluster's node waits until it serves or stands by. Default: false. */
  readonly awaitsElection?: boolean;
}

/**
 * Applies an action to a node, a peer, or the etcd or etcd member of this name. Rejects with a
 * NodeStateError if a node's state forbids the action.
 */
export async function controlProcess(
  lifecycle: LabLifecycle,
  target: ClusterNode | string,
  action: NodeAction,
  { awaitsElection = false }: ControlOptions = {},
): Promise<void> {
  const { cluster, waits } = lifecycle;
  const node = typeof target === "string" ? undefined : target;
  const process = node ?? (cluster.process(target as string) as ServerProcess);
  const isPeer = node !== undefined && !cluster.nodes.includes(node);
  const description = `${action} ${process.name}`;
  const run = (
    act: (endTurn: () => void) => Promise<unknown>,
    findObstacle?: () => string | undefined,
  ) =>
    lifecycle.run(description, {
      findObstacle,
      act(endTurn) {
        if (node === undefined || findNode(cluster, node.name) === node) return act(endTurn);
        throw conflict(`${node.name} was removed from the lab`);
      },
    });

  const stop = async (endTurn: () => void) => {
    // Scripts rely on a peer accepting a repeated stop or start.
    const isLenient = isPeer || action === "restart";
    const exited = node && isLenient ? node.end(new Promise(() => {})) : process.stop();
    endTurn();
    // etcd gives its clients real time to disconnect.
    const situation = await waits.settle(exited, { keepsPace: node === undefined });
    if (situation === undefined) return;
    lifecycle.warn(`${process.name} did not stop, so it was killed: ${situation}`);
    await waits.finish(description, process.kill());
  };
  const start = async (endTurn: () => void) => {
    if (isPeer) return startPeer(lifecycle, node);
    // A concurrent call may have started a node that is being restarted.
    if (action === "start" || !node?.isUp) await waits.finish(description, process.start());
    endTurn();
    if (node && awaitsElection) await waits.forStart(node);
  };

  if (action === "stop" || action === "restart") {
    // etcd with a single member resumes when it is stopped.
    const canBeStuck = node !== undefined || cluster.etcd.members.length > 0;
    await run(stop, () => (canBeStuck ? findPauseObstacle(cluster, process) : undefined));
  }
  if (action === "start" || action === "restart") await run(start);
  else if (action !== "stop") {
    await run(async () => {
      if (action !== "kill" || !isPeer || node.isUp)
        await waits.finish(description, process[action]());
    });
  }
}

/** Starts a peer unless it is running, and waits until it serves or is held. Rejects if it exits. */
export async function startPeer(
  { cluster, waits }: LabLifecycle,
  peer: ClusterNode,
): Promise<void> {
  const { holdIn } = peer.overrides;
  await waits.settle(cluster.peers.startPeer(peer), {
    keepsPace: true,
    findObstacle: () => (peer.isPaused || (holdIn && peer.state === holdIn) ? "held" : undefined),
    graceMs: 0,
  });
}
