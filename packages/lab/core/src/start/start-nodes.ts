import { join } from "node:path";
import { type Clock, ignoreTimeout, withTimeout } from "@leaderlab/clock";
import { type Cluster, startCluster, toNodeName } from "@leaderlab/cluster-core";
import {
  createChainNetwork,
  createFolderNetwork,
  type LightningNetwork,
} from "@leaderlab/lnd-lightning";
import { createMemoryStore } from "@leaderlab/lnd-node";
import { type ChannelNetwork, clusterName, isLabRefusal, LabNetwork } from "@leaderlab/lnd-sim";
import { OptionError } from "../messages/lab-error.ts";
import type { Spelling } from "../messages/lab-message.ts";
import { LabBitcoind } from "../nodes/lab-bitcoind.ts";
import { LabLayout } from "../nodes/lab-layout.ts";
import { LabLifecycle } from "../nodes/lab-lifecycle.ts";
import { LabManager } from "../nodes/lab-manager.ts";
import { getHostOptions, LabNodes, type LabNodesDeps } from "../nodes/lab-nodes.ts";
import { logActivity } from "../nodes/log-activity.ts";
import { NodeLogs } from "../nodes/node-logs.ts";
import { defaultFunds } from "../options/lab-defaults.ts";
import type { LabSettings } from "../options/lab-settings.ts";
import { openPlannedChannels } from "../options/network-plan.ts";
import { LabPoints } from "../points/lab-points.ts";
import {
  type FirstLeaderDeps,
  needsLeader,
  waitForFirstLeader,
  waitForProxy,
} from "./first-leader.ts";
import { growNetwork } from "./grow-network.ts";
import { lockCluster, requireUnlocked } from "./lock-cluster.ts";
import { publishMacaroons } from "./publish-macaroons.ts";

/** The prefix of the election's keys. */
export const electionPrefix = "cluster-leader";
const noLeaderText =
  "no node became SERVER_ACTIVE, so no channel can be opened; start without channels to see why";

/** The dependencies of `startNodes`. */
export interface StartNodesDeps
  extends Pick<LabNodesDeps, "clock" | "random" | "folder" | "stored" | "real" | "realFolder">,
    FirstLeaderDeps {
  /** A clock that is never paused. */
  readonly realClock: Clock;
  readonly spell: Spelling;
}

/** A running cluster with its peers. */
export interface StartedLab {
  readonly cluster: Cluster;
  readonly nodes: LabNodes;
  readonly manager: LabManager;
  readonly points: LabPoints;
  stop(): Promise<void>;
}

/**
 * Starts the cluster and its peers, and opens their channels. If anything fails, everything is
 * stopped.
 */
export async function startNodes(options: LabSettings, deps: StartNodesDeps): Promise<StartedLab> {
  const { stored, real, realFolder, folder, clock, warn, spell } = deps;
  const lightning = await createNetwork(options, deps);
  const layout = new LabLayout(options, stored, folder, real?.programs.version);
  layout.checkSettings();
  // No peer can have one of these names.
  const paths = stored?.paths ?? {
    nodes: folder,
    logs: realFolder?.paths.logs ?? join(folder, "_logs"),
    env: realFolder?.paths.env ?? join(folder, ".env"),
  };
  const logs = new NodeLogs({ folder: paths.logs, dir: options.dir, clock, warn, spell });
  let isReady = false;
  const nodeDeps = {
    ...deps,
    options,
    layout,
    logs,
    paths,
    dir: (stored ?? realFolder)?.paths.dir,
    lightning,
    bitcoind: new LabBitcoind(),
    isSettingUp: () => !isReady,
    startsQuickly: (): boolean => !isReady || points.isInjecting,
    onMacaroonsChanged: async (name: string, isRevocation: boolean): Promise<void> => {
      if (isReady) await publishMacaroons(manager, nodes, isRevocation ? name : undefined);
    },
  };
  const cluster = await startLabCluster(nodeDeps);
  const lifecycle = new LabLifecycle(cluster, deps.realClock, warn);
  const nodes = new LabNodes(lifecycle, nodeDeps);
  const manager = new LabManager(nodes);
  const points = new LabPoints(nodes, deps.realClock);
  const stop = () => lifecycle.stop();
  const started = { cluster, nodes, manager, points, stop };
  try {
    logActivity(cluster, logs);
    nodeDeps.bitcoind.onChange = (isDown) =>
      cluster.timeline.append({ kind: isDown ? "bitcoindStopped" : "bitcoindStarted" });
    // A real node takes seconds to derive its keys, so its peers do that at the same time.
    if (real) await cluster.nodes[0]?.start();
    const starts = layout.peers.map((name) => nodes.startPeer(layout.getSettings(name)));
    for (const outcome of await Promise.allSettled(starts)) {
      if (outcome.status === "rejected") throw outcome.reason;
    }
    await nodes.watchLedger();
    if (options.isLocked) await cluster.nodes[0]?.start();
    await setUpNetwork(started, options, deps);
    if (options.isLocked) await lockCluster(lifecycle);
    await waitForProxy(lifecycle);
    // A stored lab's earlier invoices and payments are not points.
    await points.reset();
    isReady = true;
    if (options.speed !== 1) cluster.time.setSpeed(options.speed);
    return started;
  } catch (error) {
    await stop().catch(() => {});
    throw error;
  }
}

async function createNetwork(
  options: LabSettings,
  { stored, real, clock, realClock }: StartNodesDeps,
): Promise<LightningNetwork> {
  if (real !== undefined) {
    real.lightning.deliveries?.start(realClock);
    return real.lightning;
  }
  const { lightningNetworkDir, isEmpty, directPayments, replaysByCreation, feeRate } = options;
  const base =
    lightningNetworkDir === ""
      ? (stored?.store.lightning ?? (await createChainNetwork(clock, isEmpty ? { height: 0 } : {})))
      : createFolderNetwork(lightningNetworkDir, clock);
  base.deliveries?.start(realClock, stored && base.ledger?.walletRecords);
  base.collections.start(realClock);
  if (feeRate !== undefined) base.ledger?.fees.setRate(feeRate);
  // Set-up scripts dial the ports of their own compose file, which the lab cannot know.
  const ignoresPorts = stored ? stored.manifest.ignoresPeerPorts : isEmpty;
  if (ignoresPorts && base.ledger) base.ledger.peers.ignoresPorts = true;
  // A payment needs no advance of a paused clock, so real time also ends its transit.
  const waitInTransit = (delayMs: number, signal: AbortSignal) =>
    withTimeout(realClock, delayMs, (late) => clock.sleep(delayMs, late), { signal }).catch(
      ignoreTimeout,
    );
  return {
    ...base,
    directPayments,
    replaysByCreation,
    activity: new Map(),
    waitInTransit,
  };
}

function startLabCluster(deps: LabNodesDeps): Promise<Cluster> {
  const { options, layout, lightning, clock, random, folder, stored } = deps;
  const { etcd, listen: host, postgres, proxy, isTransient, isLocked } = options;
  const contract = isLocked ? "leader" : "serving";
  // A single node with a database of its own needs no etcd. A real one never opens this store.
  const openDatabase = deps.real
    ? createMemoryStore
    : stored && (() => stored.store.openDatabase(clusterName));
  return startCluster({
    clock,
    random,
    folder,
    nodes: options.nodes,
    ttl: options.ttlSeconds,
    ...(etcd.length > 0 && { etcd }),
    etcdHost: options.etcdListen,
    etcdPort: isTransient ? 0 : options.etcdPort,
    etcdMembers: options.etcdMembers,
    namespace: options.namespace,
    ...(postgres && { postgres: { ...postgres, ...(openDatabase && { store: openDatabase() }) } }),
    fence: options.hasFence,
    watchdog: options.hasWatchdog,
    handover: options.hasHandover,
    ...(openDatabase && !postgres && { openDatabase }),
    hosts: (index) => ({
      ...getHostOptions(deps, toNodeName(index), index),
      hasPasswordFile: !isLocked,
    }),
    startsNodes: !isLocked && !deps.real,
    electionPrefix,
    lndFlags: (index) =>
      layout.listFlags(layout.getSettings(toNodeName(index)), lightning.ledger !== undefined),
    ...(proxy && !isTransient && { proxy: { ...proxy, host, contract } }),
    lightning,
  });
}

/** Funds the wallets and opens the channels, unless a stored lab already has them. */
async function setUpNetwork(
  started: StartedLab,
  options: LabSettings,
  deps: StartNodesDeps,
): Promise<void> {
  const { cluster, nodes } = started;
  const { network } = nodes;
  const { stored } = deps;
  const { network: plan } = options;
  // Channels need the wallet, and scripts read the macaroon as soon as the lab is ready.
  const isServing = await waitForFirstLeader(cluster, options, deps);
  stored?.store.resumePayments();
  // A flag can make a node refuse the call, and its key then stays unknown.
  await nodes.identifyCluster().catch(() => {});
  if (network === undefined) return;
  if (!isServing && !needsLeader(options)) return fundOnceServing(nodes, network, options);
  if (stored?.isNew !== false) {
    requireUnlocked(cluster, plan.channels);
    if (!isServing && plan.channels.length > 0) throw new OptionError(noLeaderText);
    await fundNetwork(network, options);
  }
  if (options.requestedNetwork) await growNetwork(options.requestedNetwork, started, deps.warn);
  if (plan.mineEveryMs !== undefined && !options.isTransient)
    mineEvery(plan.mineEveryMs, network, deps);
}

async function fundNetwork(network: ChannelNetwork, options: LabSettings): Promise<void> {
  if (options.isEmpty) return;
  for (const { name } of network.nodes) await network.fund(name, defaultFunds);
  await openPlannedChannels(network, options.network.channels);
}

/** Funds the network of a lab that is ready before any of its nodes serves. */
function fundOnceServing(nodes: LabNodes, network: ChannelNetwork, options: LabSettings): void {
  const { lifecycle } = nodes;
  const act = () =>
    fundNetwork(network, options).catch((error: Error) =>
      lifecycle.warn(
        `the lab could not set up its network: ${error.message}. Use \`leaderlab fund\` and \`leaderlab open-channel\`.`,
      ),
    );
  nodes.onceServing(() => lifecycle.run("set up the network", { act }));
}

function mineEvery(everyMs: number, network: ChannelNetwork, deps: StartNodesDeps): void {
  deps.clock.setTimer(everyMs, async () => {
    try {
      if (network.findObstacle() === undefined && network instanceof LabNetwork) network.mine();
      else if (deps.real) await network.mineInTurns();
    } catch (error) {
      if (!isLabRefusal(error) && !deps.real) throw error;
      return deps.warn(`${deps.spell("mineEvery")} has stopped: ${(error as Error).message}`);
    }
    // The store reports its own failure.
    deps.stored?.store.save()?.catch(() => {});
    mineEvery(everyMs, network, deps);
  });
}
