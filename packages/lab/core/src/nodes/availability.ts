import { findLeader } from "@leaderlab/cluster-core";
import { clusterName } from "@leaderlab/lnd-sim";
import type { ClusterView } from "./cluster-view.ts";
import {
  findDatabaseObstacle,
  findLeaderObstacle,
  findNodeObstacle,
  findPauseObstacle,
  findPostgresObstacle,
  join,
} from "./obstacles.ts";
import { takesCalls } from "./takes-calls.ts";

/** Whether your node or a peer can take part in a call, and if not, why. */
export interface Availability {
  /** Whether it serves, and reaches its database. */
  readonly isReady: boolean;
  /**
   * Whether each of its processes is down or paused, or its leader has lost Postgres, which causes no
   * failover. A call then rejects without waiting.
   */
  readonly isOffline: boolean;
  /** What keeps it from becoming ready. Undefined if it is ready, or if time alone may suffice. */
  readonly obstacle: string | undefined;
  /** Why it is not ready, and what to do. Undefined if it is ready. */
  readonly problem: string | undefined;
}

const ready = { isReady: true, isOffline: false, obstacle: undefined, problem: undefined };

/** Whether a name stands for your node: it is `lnd`, or that of one of its instances. */
export const namesCluster = ({ nodes }: ClusterView, name: string) =>
  nodes.some((node) => name === clusterName || name === node.name);

/** Diagnoses your node or a peer. An unknown name counts as ready, and is left to the call itself. */
export function getAvailability(cluster: ClusterView, name: string): Availability {
  const peer = cluster.peers.nodes.find((node) => node.name === name);
  if (peer === undefined && !namesCluster(cluster, name)) return ready;
  const node = peer ?? findLeader(cluster);
  const databaseObstacle = findDatabaseObstacle(cluster, node);
  if (takesCalls(node) && databaseObstacle === undefined) return ready;
  const obstacle = peer
    ? findNodeObstacle(cluster, peer, "database")
    : findLeaderObstacle(cluster, "database");
  const isOffline =
    (obstacle !== undefined && findPostgresObstacle(cluster, node) !== undefined) ||
    (peer ? [peer] : cluster.nodes).every(
      (each) => !each.isUp || findPauseObstacle(cluster, each) !== undefined,
    );
  const pending = peer ? `${name} does not serve yet` : "no leader serves yet";
  const problem = obstacle ?? databaseObstacle ?? `${pending} (wait for it)`;
  return { isReady: false, isOffline, obstacle, problem };
}

/** What must hold before a call acts. */
export interface Precondition {
  isMet(): boolean;
  /** Returns why it is not met, if only another call can change that. */
  findObstacle(): string | undefined;
}

/** Is met once all these nodes are ready, or one is offline, so that the call can reject. */
export function needNodes(cluster: ClusterView, listNames: () => readonly string[]): Precondition {
  const diagnose = () => listNames().map((name) => getAvailability(cluster, name));
  return {
    isMet() {
      const all = diagnose();
      return all.every(({ isReady }) => isReady) || all.some(({ isOffline }) => isOffline);
    },
    findObstacle: () => join(diagnose().map(({ obstacle }) => obstacle)),
  };
}

/** Returns why some of these nodes are not ready, or undefined if all are. */
export function findProblem(cluster: ClusterView, names: readonly string[]): string | undefined {
  return join(names.map((name) => getAvailability(cluster, name).problem));
}
