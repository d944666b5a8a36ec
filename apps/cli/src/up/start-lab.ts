import { join } from "node:path";
import type { Clock, Random } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import {
  awaitEvent,
  type Cluster,
  type Peer,
  startCluster,
  type TimelineEvent,
} from "@leaderlab/cluster";
import { withDeadline } from "@leaderlab/election";
import {
  clusterName,
  createChainNetwork,
  createFolderNetwork,
  createLightningNetwork,
  isLabRefusal,
  type LabNetwork,
  type LightningNetwork,
} from "@leaderlab/lnd-sim";
import { InputError } from "../command-line/usage-error.ts";
import { LabFolderError } from "../lab-folder/lab-paths.ts";
import { growNetwork } from "./grow-network.ts";
import { openPlannedChannels } from "./network-plan.ts";
import { LabLayout } from "./nodes/lab-layout.ts";
import { initialFunds, LabManager } from "./nodes/lab-manager.ts";
import { getListenPorts, LabNodes, type LabNodesDeps, launchPeer } from "./nodes/lab-nodes.ts";
import { logActivity } from "./nodes/log-activity.ts";
import { NodeLogs } from "./nodes/node-logs.ts";
import type { StoredLab } from "./stored-lab.ts";
import type { UpOptions } from "./up-options.ts";

/** The prefix of the election's keys. */
export const electionPrefix = "cluster-leader";
const startTimeoutMs = 30_000;
/** Keeps the wait for a leader below the time that `--detach` allows for a start. */
const maxExtraWaitMs = 240_000;
const noLeaderText =
  "no node became SERVER_ACTIVE, so no channel can be opened; start without channels to see why";

/** The dependencies of `startLab`. */
export interface StartLabDeps {
  /** The lab's clock. */
  readonly clock: Clock;
  readonly random: Random;
  /** A temporary folder, for the files that are not kept. */
  readonly folder: string;
  /** Undefined without `--dir`. */
  readonly stored: StoredLab | undefined;
  readonly warn: (message: string) => void;
  /** Called when the API is asked to stop the lab. */
  readonly requestStop: () => void;
  /** Resolves when a signal or the API stops the lab. */
  readonly stopped: Promise<unknown>;
}

/** A running cluster with its peers. */
export interface StartedLab {
  readonly cluster: Cluster;
  readonly nodes: LabNodes;
  readonly manager: LabManager;
  /** The chain and its channels. Undefined if the lab has no chain. */
  readonly network: LabNetwork | undefined;
  readonly lightning: LightningNetwork;
  stop(): Promise<void>;
}

/**
 * Starts the cluster and its peers, and opens their channels. If anything fails, everything is
 * stopped.
 */
export async function startLab(options: UpOptions, deps: StartLabDeps): Promise<StartedLab> {
  const { stored, folder, clock, warn } = deps;
  const base = stored?.store.lightning ?? (await createNetwork(options, clock));
  const lightning: LightningNetwork = {
    ...base,
    ...(options.requiresChannels && { requiresChannels: true }),
    activity: new Map(),
  };
  // Peers start before the cluster, and in a lab without nodes the first one is the app's.
  lightning.deliveries?.start(createRealClock());
  if (options.feeRate !== undefined) lightning.ledger?.fees.setRate(options.feeRate);
  // Set-up scripts dial the ports of their own compose file, which the lab cannot know.
  const ignoresPorts = stored ? stored.manifest.ignoresPeerPorts : options.isEmpty;
  if (ignoresPorts && lightning.ledger) lightning.ledger.peers.ignoresPorts = true;
  const layout = new LabLayout(options, stored, folder);
  layout.checkSettings();
  // No peer can have the name of the temporary folder.
  const logsFolder = stored?.paths.logs ?? join(folder, "_logs");
  const logs = new NodeLogs({ folder: logsFolder, dir: options.dir, clock, warn });
  const nodeDeps = { ...deps, options, layout, logs, lightning };
  const clusterPromise = startNodes(nodeDeps);
  const peers: Peer[] = [];
  const peerPromises = layout.peers.map(async (name, index) => {
    peers[index] = await launchPeer(layout.getSettings(name), nodeDeps);
  });
  const outcomes = await Promise.allSettled([clusterPromise, ...peerPromises]);
  let manager: LabManager | undefined;
  const stop = async () => {
    await (manager?.close() ?? Promise.all(peers.map((peer) => peer.stop())));
    await clusterPromise.then(
      (cluster) => cluster.stop(),
      () => {},
    );
  };
  try {
    const failed = outcomes.find(({ status }) => status === "rejected");
    if (failed?.status === "rejected") throw failed.reason;
    const nodes = new LabNodes(await clusterPromise, nodeDeps);
    logActivity(nodes.cluster, logs);
    await nodes.attachAll(peers);
    manager = new LabManager(nodes, deps.requestStop);
    const { cluster, network } = nodes;
    const started = { cluster, nodes, manager, network, lightning, stop };
    if (network !== undefined) await setUpNetwork(network, started, options, deps);
    // Nobody watches the output of a detached lab, so its exit code has to tell whether it serves.
    else if (options.isDetached && !isHeld(cluster))
      await Promise.race([waitForLeader(cluster, options, deps), deps.stopped]);
    if (options.speed !== 1) cluster.time.setSpeed(options.speed);
    return started;
  } catch (error) {
    await stop().catch(() => {});
    throw error;
  }
}

async function createNetwork(
  { lightningNetworkDir, network, bitcoindPort, feeRate, isEmpty }: UpOptions,
  clock: Clock,
): Promise<LightningNetwork> {
  if (lightningNetworkDir !== "") return createFolderNetwork(lightningNetworkDir, clock);
  if (isEmpty) return createChainNetwork(clock, { height: 0 });
  const needsChain =
    network.peers.length > 0 || (bitcoindPort ?? feeRate ?? network.mineEveryMs) !== undefined;
  return needsChain ? createChainNetwork(clock) : createLightningNetwork();
}

function startNodes(deps: LabNodesDeps): Promise<Cluster> {
  const { options, layout, logs, lightning, clock, random, folder, stored } = deps;
  const { etcd, listen: host, postgres, proxy, isTransient } = options;
  const toName = (index: number) => `lnd-${index + 1}`;
  return startCluster({
    clock,
    random,
    folder,
    nodes: options.nodes,
    sessionTtlSeconds: options.ttlSeconds,
    ...(etcd.length > 0 && { etcd }),
    etcdHost: options.etcdListen,
    etcdPort: isTransient ? 0 : options.etcdPort,
    etcdMembers: options.etcdMembers,
    namespace: options.namespace,
    ...(postgres && { postgres }),
    ...(stored && { openDatabase: () => stored.store.openDatabase(clusterName) }),
    hosts: (index) => ({
      listen: { host, ...getListenPorts(deps, index) },
      monitor: logs.createMonitor(toName(index)),
      ...(stored && { folder: join(stored.paths.nodes, toName(index)) }),
    }),
    electionPrefix,
    lndFlags: (index) =>
      layout.listFlags(layout.getSettings(toName(index)), lightning.ledger !== undefined),
    ...(proxy && !isTransient && { proxy: { ...proxy, host } }),
    lightning,
  });
}

/** Funds the wallets and opens the channels, unless a stored lab already has them. */
async function setUpNetwork(
  network: LabNetwork,
  started: StartedLab,
  options: UpOptions,
  deps: StartLabDeps,
): Promise<void> {
  const { cluster, nodes } = started;
  const { stored } = deps;
  const plan = options.network;
  // Wait for the wallet: channels need it, and scripts read the macaroon as soon as the banner is
  // printed.
  const isServing = await waitForLeader(cluster, options, deps);
  stored?.store.resumePayments();
  // `.env` points at the proxy, so it must be routing before the lab is ready.
  if (stored && cluster.proxy && isServing) await waitForProxy(cluster);
  if (stored?.isNew !== false) {
    if (!isServing && plan.channels.length > 0) throw new InputError(noLeaderText);
    if (stored !== undefined && !options.isEmpty) {
      for (const { name } of network.nodes) await network.fund(name, initialFunds);
    }
    if (plan.channels.length > 0) await openPlannedChannels(network, plan.channels);
  }
  // A flag can make a node refuse the call, and its key then stays unknown.
  await nodes.identifyCluster().catch(() => {});
  if (options.requestedNetwork) await growNetwork(options.requestedNetwork, started, deps.warn);
  if (plan.mineEveryMs !== undefined && !options.isTransient)
    mineEvery(plan.mineEveryMs, network, deps);
}

/** Whether a flag keeps a node from starting on purpose. */
const isHeld = ({ nodes }: Cluster) => nodes.some(({ overrides }) => overrides.holdIn);

/** Returns how long flags delay a node's start on purpose. */
const sumStartupDelays = ({ overrides }: Cluster["nodes"][number]) =>
  Object.values(overrides.stateDelayMs).reduce((sum, ms) => sum + ms, overrides.migrationMs);

/**
 * Waits for a node to reach SERVER_ACTIVE. Rejects with a LabFolderError if every node exits, or any
 * node of a stored lab. On timeout it warns and returns false, but rejects for a detached lab, unless
 * a flag holds a node or another cluster may lead.
 */
async function waitForLeader(
  cluster: Cluster,
  { isDetached, etcd }: UpOptions,
  { stored, warn }: StartLabDeps,
): Promise<boolean> {
  const { clock, timeline, nodes, sessionTtlSeconds } = cluster;
  if (nodes.length === 0) return true;
  const exited = new Set<string>();
  const isFinal = (event: TimelineEvent) => {
    if (event.kind === "state") return event.state === "SERVER_ACTIVE";
    if (event.kind !== "exited") return false;
    return stored !== undefined || exited.add(event.node).size === nodes.length;
  };
  // On an external etcd, the keys of an earlier run may have to expire first.
  const expiryMs = etcd.length > 0 ? sessionTtlSeconds * 1000 : 0;
  const delayMs = Math.max(...nodes.map(sumStartupDelays));
  const limitMs = Math.min(expiryMs + delayMs, maxExtraWaitMs) + startTimeoutMs;
  const event = await withDeadline(clock, limitMs, (signal) =>
    awaitEvent(timeline, isFinal, { signal }),
  ).catch(() => undefined);
  if (event?.kind === "exited") throw new LabFolderError(`${event.node} exited: ${event.message}`);
  if (event !== undefined) return true;
  const problem = `no node became SERVER_ACTIVE within ${limitMs / 1000} s`;
  if (isDetached && etcd.length === 0 && !isHeld(cluster))
    throw new LabFolderError(`${problem}. Start the lab without --detach to see why.`);
  warn(problem);
  return false;
}

async function waitForProxy({ clock, timeline }: Cluster): Promise<void> {
  const isRouting = (event: TimelineEvent) => event.kind === "proxyTurned" && event.to !== null;
  await withDeadline(clock, startTimeoutMs, (signal) =>
    awaitEvent(timeline, isRouting, { signal }),
  );
}

function mineEvery(everyMs: number, network: LabNetwork, deps: StartLabDeps): void {
  deps.clock.setTimer(everyMs, () => {
    try {
      network.mine();
    } catch (error) {
      if (!isLabRefusal(error)) throw error;
      return deps.warn(`--mine-every has stopped: ${error.message}`);
    }
    // The store reports its own failure.
    deps.stored?.store.save()?.catch(() => {});
    mineEvery(everyMs, network, deps);
  });
}
