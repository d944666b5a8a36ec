import type { Clock } from "@leaderlab/clock";
import { findLeader, toCounterpartyDeps } from "@leaderlab/lnd-cluster";
import {
  type Counterparty,
  type CounterpartyNode,
  createCounterparty,
  payWithWaitTimeoutMs,
} from "@leaderlab/lnd-sim";
import { controlProcess } from "../nodes/control-node.ts";
import type { LabNodes } from "../nodes/lab-nodes.ts";
import { findDatabaseObstacle, findLeaderObstacle, storesInEtcd } from "../nodes/obstacles.ts";
import { takesCalls } from "../nodes/takes-calls.ts";

/** Creates a lab's counterparty, which waits for nodes and controls peers as the lab itself does. */
export function createLabCounterparty(
  nodes: LabNodes,
  timeoutClock: Clock,
  addPeer: (name: string) => Promise<unknown>,
): Counterparty {
  const { cluster, lifecycle } = nodes;
  const { waits } = lifecycle;
  const clusterDeps = toCounterpartyDeps(cluster, nodes.network);
  const isLeaderServing = () => takesCalls(findLeader(cluster));
  const findNoLeaderObstacle = () =>
    cluster.nodes.length === 0 || isLeaderServing() ? undefined : findLeaderObstacle(cluster);
  const findObstacle = () => findDatabaseObstacle(cluster);
  const findAnyObstacle = () => findNoLeaderObstacle() ?? findObstacle();
  // The caller may remove an obstacle at any time, so only the operation's timeout ends these waits.
  const patience = { findObstacle: findAnyObstacle, graceMs: Infinity };
  const ownNode: Partial<CounterpartyNode> = {
    waitUntilStarted: (signal) =>
      waits.require(
        "call lnd",
        () => isLeaderServing() || cluster.nodes.every(({ isUp, isPaused }) => !isUp || isPaused),
        { findObstacle: findNoLeaderObstacle, signal },
      ),
    waitForDatabase: (signal) =>
      waits.require("call lnd", () => !findObstacle(), { findObstacle, signal }),
  };
  const toPeer = (name: string): Partial<CounterpartyNode> => ({
    control: {
      stop: () => controlProcess(lifecycle, cluster.node(name), "stop"),
      start: () => controlProcess(lifecycle, cluster.node(name), "start"),
    },
  });
  return createCounterparty({
    ...clusterDeps,
    timeoutClock,
    addPeer,
    nodes: () =>
      clusterDeps.nodes().map((node) => {
        const pubkey = nodes.getPubkey(node.name);
        const isServing = takesCalls(node.isPeer ? nodes.findPeer(node.name) : findLeader(cluster));
        return Object.assign(
          node,
          { pubkey, isServing },
          node.isPeer ? toPeer(node.name) : ownNode,
        );
      }),
    findObstacle: findAnyObstacle,
    // Requests to etcd need time to pass after an outage, and on a slow link.
    finish: (work, operation) =>
      operation === "missedEvents" || !cluster.nodes.some(storesInEtcd)
        ? work
        : waits.finish("call lnd", work, { ...patience, keepsPace: true, timeoutMs: Infinity }),
    async waitForNodes(isReady, signal) {
      const timeoutMs = cluster.sessionTtlSeconds * 1000 + payWithWaitTimeoutMs;
      await waits.require("pay", isReady, { ...patience, signal, timeoutMs });
    },
  });
}
