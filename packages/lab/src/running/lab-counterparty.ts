import type { Clock } from "@leaderlab/clock";
import { findLeader, toCounterpartyDeps } from "@leaderlab/lnd-cluster";
import {
  type Counterparty,
  type CounterpartyNode,
  clusterName,
  createCounterparty,
  payWithWaitTimeoutMs,
} from "@leaderlab/lnd-sim";
import { getAvailability } from "../nodes/availability.ts";
import { controlProcess } from "../nodes/control-node.ts";
import type { LabNodes } from "../nodes/lab-nodes.ts";
import { findDatabaseObstacle, findPauseObstacle, join, storesInEtcd } from "../nodes/obstacles.ts";
import { takesCalls } from "../nodes/takes-calls.ts";

/** The operations that no obstacle delays, or that wait through the lab's life cycle. */
const independentOperations = ["mine", "setFeeRate", "stopPeer", "startPeer"];

/** Creates a lab's counterparty, which waits for nodes and controls peers as the lab itself does. */
export function createLabCounterparty(
  nodes: LabNodes,
  timeoutClock: Clock,
  addPeer: (name: string) => Promise<unknown>,
): Counterparty {
  const { cluster, lifecycle } = nodes;
  const { waits } = lifecycle;
  const clusterDeps = toCounterpartyDeps(cluster, nodes.network);
  const diagnose = (name: string) => getAvailability(cluster, name);
  const findOwnObstacle = () => diagnose(clusterName).obstacle;
  // A payment through a paused peer is neither forwarded nor failed.
  const findAnyObstacle = () =>
    join([findOwnObstacle(), ...nodes.peers.map((peer) => findPauseObstacle(cluster, peer))]);
  const isServing = (name: string) => takesCalls(nodes.findPeer(name) ?? findLeader(cluster));
  /** It does not warn, because `finish` does that for the whole operation. */
  const waitFor = (name: string, isDone: () => boolean, signal: AbortSignal) =>
    waits.require(`call ${name}`, () => isDone() || diagnose(name).isOffline, {
      description: undefined,
      findObstacle: () => diagnose(name).obstacle,
      signal,
    });
  const reachesDatabase = () => findDatabaseObstacle(cluster, findLeader(cluster)) === undefined;
  const toNode = (node: CounterpartyNode): CounterpartyNode => {
    const { name, isPeer } = node;
    const common = {
      pubkey: nodes.getPubkey(name),
      isServing: isServing(name),
      waitUntilStarted: (signal: AbortSignal) => waitFor(name, () => isServing(name), signal),
      findProblem: () => diagnose(name).problem,
    };
    const control = {
      stop: () => controlProcess(lifecycle, cluster.node(name), "stop"),
      start: () => controlProcess(lifecycle, cluster.node(name), "start"),
    };
    const waitForDatabase = async (signal: AbortSignal) => {
      if (!reachesDatabase()) await waitFor(name, () => diagnose(name).isReady, signal);
    };
    return Object.assign(node, common, isPeer ? { control } : { waitForDatabase });
  };
  return createCounterparty({
    ...clusterDeps,
    timeoutClock,
    addPeer,
    nodes: () => clusterDeps.nodes().map(toNode),
    findObstacle: findAnyObstacle,
    async finish(work, operation = "") {
      // The operation has its own timeout.
      const timeoutMs = Number.POSITIVE_INFINITY;
      const description = `finish ${operation}`;
      if (!independentOperations.includes(operation)) {
        // The verdict on missed events needs a leader, but neither a database nor a peer.
        const findObstacle = () =>
          operation === "missedEvents" && isServing(clusterName) ? undefined : findAnyObstacle();
        waits
          .settle(work, { description, findObstacle, holdsClock: true, timeoutMs })
          .catch(() => {});
      }
      if (operation === "missedEvents" || !cluster.nodes.some(storesInEtcd)) return work;
      // Requests to etcd need time to pass after an outage, and on a slow link.
      await waits.settle(work, { findObstacle: findOwnObstacle, keepsPace: true, timeoutMs });
      return work;
    },
    waitForNodes: (isReady, signal) =>
      waits.require("pay", async () => diagnose(clusterName).isReady && (await isReady()), {
        description: undefined,
        findObstacle: findOwnObstacle,
        timeoutMs: cluster.sessionTtlSeconds * 1000 + payWithWaitTimeoutMs,
        signal,
      }),
  });
}
