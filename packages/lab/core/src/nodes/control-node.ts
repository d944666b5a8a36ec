import type { Cluster, ClusterNode, ClusterProcess } from "@leaderlab/cluster-core";
import { clusterName } from "@leaderlab/lnd-sim";
import { conflict } from "../messages/refusals.ts";
import type { LabLifecycle } from "./lab-lifecycle.ts";
import { findPauseObstacle, findPostgresObstacle } from "./obstacles.ts";

/** The actions on a process. Each has a CLI command, an HTTP route and a method. */
export const nodeActions = ["kill", "stop", "start", "restart", "pause", "resume"] as const;
export type NodeAction = (typeof nodeActions)[number];

/**
 * How long Postgres takes to start. A node checks only connections that were idle for over a second,
 * so after a quicker restart the lab's own calls would fail on those that the stop has broken.
 */
const postgresStartMs = 1001;

/** Finds a node or peer. `lnd` is the leader, and throws a NodeStateError while there is none. */
export function findNode(cluster: Cluster, name: string): ClusterNode | undefined {
  const { nodes, peers } = cluster;
  if (name === clusterName && nodes.length > 0) return cluster.node(name);
  return [...nodes, ...peers.nodes].find((node) => node.name === name);
}

/** The options of `controlProcess`. */
export interface ControlOptions {
  /**
   * Whether starting a cluster's node waits until it is the leader or a standby. Default: false.
   */
  readonly awaitsElection?: boolean;
}

/**
 * Applies an action to a node, a peer, or the etcd, etcd member or Postgres of this name. Rejects with a
 * NodeStateError if a node's state forbids the action.
 */
export async function controlProcess(
  lifecycle: LabLifecycle,
  target: ClusterNode | string,
  action: NodeAction,
  { awaitsElection = false }: ControlOptions = {},
): Promise<void> {
  const { cluster } = lifecycle;
  const node = typeof target === "string" ? undefined : target;
  const process = node ?? cluster.process(target as string);
  const isPeer = node !== undefined && !cluster.nodes.includes(node);
  const description = `${action} ${process.name}`;
  // Scripts rely on a peer accepting a repeated action. A restart accepts any state too.
  const isLenient = isPeer || action === "restart";
  const control = { lifecycle, process, node, isPeer, isLenient, awaitsElection, description };
  const findObstacle = () => node && findPauseObstacle(cluster, node);
  for (const step of action === "restart" ? (["stop", "start"] as const) : [action]) {
    await lifecycle.run(description, {
      // A paused etcd resumes when it is stopped, but a node could then write to a stale channel.
      precondition: step === "stop" ? { isMet: () => !findObstacle(), findObstacle } : undefined,
      async act(endTurn) {
        if (node && findNode(cluster, node.name) !== node) {
          throw conflict(`${node.name} was removed from the lab`);
        }
        if (step === "stop") return stopProcess(control, endTurn);
        if (step === "start") return startProcess(control, endTurn);
        if (step === "kill" && isPeer && !node.isUp) return;
        await lifecycle.waits.finish(description, process[step]());
      },
    });
  }
}

/** The state shared by the steps of `controlProcess`. */
interface Control {
  readonly lifecycle: LabLifecycle;
  readonly process: ClusterProcess;
  /** Undefined for etcd, its members and Postgres. */
  readonly node: ClusterNode | undefined;
  readonly isPeer: boolean;
  /** Whether it is a no-op, rather than an error, to start a running node or stop a stopped one. */
  readonly isLenient: boolean;
  readonly awaitsElection: boolean;
  readonly description: string;
}

async function stopProcess(control: Control, endTurn: () => void): Promise<void> {
  const { lifecycle, process, node, isLenient, description } = control;
  const exited = node && isLenient ? node.end(new Promise(() => {})) : process.stop();
  endTurn();
  const { cluster } = lifecycle;
  const situation = await lifecycle.waits.settle(exited, {
    description,
    // A shutdown waits for a frozen Postgres. An obstacle would hold a paused clock, which it needs.
    findObstacle: () =>
      (node && findPauseObstacle(cluster, node)) ??
      (cluster.time.speed > 0 ? findPostgresObstacle(cluster, node) : undefined),
    // etcd gives its clients real time to disconnect.
    keepsPace: node === undefined,
  });
  if (situation === undefined) return;
  lifecycle.warn(`${process.name} did not stop, so it was killed: ${situation}`);
  await lifecycle.waits.finish(description, process.kill());
}

async function startProcess(control: Control, endTurn: () => void): Promise<void> {
  const { lifecycle, process, node, isPeer, isLenient, awaitsElection, description } = control;
  if (node && isPeer) return startPeer(lifecycle, node);
  const { postgres, clock } = lifecycle.cluster;
  if (process === postgres && !postgres.isRunning)
    await lifecycle.waits.finish(description, clock.sleep(postgresStartMs));
  if (!(isLenient && node?.isUp)) await lifecycle.waits.finish(description, process.start());
  endTurn();
  if (node && awaitsElection) await lifecycle.waits.forStart(node);
}

/** Starts a peer unless it is running, and waits until it serves or is held. Rejects if it exits. */
export async function startPeer(
  { cluster, waits }: LabLifecycle,
  peer: ClusterNode,
): Promise<void> {
  await waits.require(`start ${peer.name}`, () => peer.status !== "stopping", {
    findObstacle: () => findPauseObstacle(cluster, peer),
  });
  const { holdIn } = peer.overrides;
  await waits.settle(cluster.peers.startPeer(peer), {
    keepsPace: true,
    isDone: () => peer.isPaused || (holdIn !== null && peer.state === holdIn),
  });
}
