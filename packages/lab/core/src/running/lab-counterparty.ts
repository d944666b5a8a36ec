import type { Clock } from "@leaderlab/clock";
import { findLeader, toCounterpartyDeps } from "@leaderlab/cluster-core";
import {
  type Counterparty,
  type CounterpartyNode,
  clusterName,
  createCounterparty,
  payWithWaitTimeoutMs,
} from "@leaderlab/lnd-sim";
import { unavailable } from "../messages/refusals.ts";
import { getAvailability } from "../nodes/availability.ts";
import { controlProcess } from "../nodes/control-node.ts";
import { usesBitcoind } from "../nodes/lab-bitcoind.ts";
import type { LabNodes } from "../nodes/lab-nodes.ts";
import {
  findDatabaseObstacle,
  findPauseObstacle,
  findPostgresObstacle,
  hasLinkedDatabase,
  join,
} from "../nodes/obstacles.ts";
import { takesCalls } from "../nodes/takes-calls.ts";

/** The operations that no obstacle delays, or that wait through the lab's life cycle. */
const independentOperations = [
  "mine",
  "replaceTransaction",
  "reorg",
  "setFeeRate",
  "stopPeer",
  "startPeer",
];

/** Creates a lab's counterparty, which waits for nodes and controls peers as the lab itself does. */
export function createLabCounterparty(
  nodes: LabNodes,
  timeoutClock: Clock,
  addPeer: (name: string) => Promise<unknown>,
): Counterparty {
  const { cluster, lifecycle } = nodes;
  const clusterDeps = toCounterpartyDeps(cluster, nodes.network);
  const diagnose = () => getAvailability(cluster, clusterName);
  return createCounterparty({
    ...clusterDeps,
    real: nodes.deps.real,
    timeoutClock,
    addPeer,
    nodes: () => clusterDeps.nodes().map((node) => attachToLab(node, nodes)),
    findObstacle: () => findAnyObstacle(nodes) ?? diagnose().problem,
    finish: (work, operation = "") => finishOperation(work, operation, nodes),
    waitForNodes: (isReady, signal) =>
      lifecycle.waits.require("pay", async () => diagnose().isReady && (await isReady()), {
        description: undefined,
        findObstacle: () => diagnose().obstacle,
        timeoutMs: cluster.sessionTtlSeconds * 1000 + payWithWaitTimeoutMs,
        signal,
      }),
  });
}

/** Gives a node the lab's waits, diagnosis and controls. */
function attachToLab(node: CounterpartyNode, nodes: LabNodes): CounterpartyNode {
  const { cluster, lifecycle } = nodes;
  const { name, isPeer } = node;
  const diagnose = () => getAvailability(cluster, name);
  const isServing = () => takesCalls(nodes.findPeer(name) ?? findLeader(cluster));
  const waitFor = (isDone: () => boolean, signal: AbortSignal) =>
    lifecycle.waits.require(`call ${name}`, () => isDone() || diagnose().isOffline, {
      // `finishOperation` warns for the whole operation.
      description: undefined,
      findObstacle: () => diagnose().obstacle,
      signal,
    });
  const common = {
    pubkey: nodes.getPubkey(name),
    isServing: isServing(),
    waitUntilStarted: (signal: AbortSignal) => waitFor(isServing, signal),
    findProblem: () => diagnose().problem,
    requireBackend: () => requireBackend(nodes, name),
  };
  const control = {
    stop: () => controlProcess(lifecycle, cluster.node(name), "stop"),
    start: () => controlProcess(lifecycle, cluster.node(name), "start"),
  };
  const waitForDatabase = async (signal: AbortSignal) => {
    if (findDatabaseObstacle(cluster, findLeader(cluster)) === undefined) return;
    await waitFor(() => diagnose().isReady, signal);
    const obstacle = findPostgresObstacle(cluster, findLeader(cluster));
    if (obstacle !== undefined) throw unavailable(`cannot call ${name}: ${obstacle}`);
  };
  return Object.assign(node, common, isPeer ? { control } : { waitForDatabase });
}

/** Throws a CounterpartyError if a node's payment would wait for the lab's bitcoind. */
export function requireBackend(nodes: LabNodes, payer: string): void {
  const { bitcoind, options } = nodes.deps;
  if (usesBitcoind(options, nodes.findPeer(payer) !== undefined)) bitcoind.require("pay");
}

/** Includes paused peers, because a payment through one is neither forwarded nor failed. */
function findAnyObstacle({ cluster, deps }: LabNodes): string | undefined {
  const paused = cluster.peers.nodes.map((peer) => findPauseObstacle(cluster, peer));
  return join([getAvailability(cluster, clusterName).obstacle, ...paused, deps.bitcoind.obstacle]);
}

/** Awaits an operation, which has its own timeout, and warns of what blocks it. */
async function finishOperation<T>(
  work: Promise<T>,
  operation: string,
  nodes: LabNodes,
): Promise<T> {
  const { cluster, waits } = nodes.lifecycle;
  const timeoutMs = Number.POSITIVE_INFINITY;
  // The verdict on missed events needs a leader, but neither a database nor a peer.
  const isVerdict = operation === "missedEvents";
  if (!independentOperations.includes(operation)) {
    const findObstacle = () =>
      isVerdict && takesCalls(findLeader(cluster)) ? undefined : findAnyObstacle(nodes);
    const description = `finish ${operation}`;
    waits.settle(work, { description, findObstacle, holdsClock: true, timeoutMs }).catch(() => {});
  }
  if (isVerdict || !hasLinkedDatabase(cluster)) return work;
  // Requests to the database need time to pass after an outage, and on a slow link.
  const findObstacle = () => getAvailability(cluster, clusterName).obstacle;
  await waits.settle(work, { findObstacle, keepsPace: true, timeoutMs });
  return work;
}
