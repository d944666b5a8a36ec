import type { Clock } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { selectsEtcdLink } from "@leaderlab/cluster-faults";
import type { Etcd } from "@leaderlab/etcd-core";
import type { LightningNetwork } from "@leaderlab/lnd-lightning";
import { createMemoryStore, type LndRelease } from "@leaderlab/lnd-node";
import { DatabaseFence } from "@leaderlab/lnd-node/postgres";
import {
  allowsHandover,
  guardTimes,
  handoverRule,
  minWatchdogTtlSeconds,
} from "@leaderlab/lnd-timing";
import type { HistoryLimits } from "@leaderlab/rpc";
import { type CheckInvariantsOptions, checkInvariants } from "../invariants/check-invariants.ts";
import type { PlantedBug } from "../invariants/planted-bug.ts";
import type {
  ClusterRuntime,
  HistoryRetention,
  HostOptions,
  ManagedMember,
} from "../runtimes/cluster-runtime.ts";
import { type DatabaseChoice, type EtcdEndpoint, hasElection } from "../runtimes/node-flags.ts";
import type { ProxySettings } from "../runtimes/runtime-proxy.ts";
import type { InvariantChecks } from "../timeline/invariant-table.ts";
import { createTimeline, type Timeline } from "../timeline/timeline.ts";
import { chooseNetwork } from "./choose-network.ts";
import { ClientRevocations } from "./client-revocations.ts";
import type { Cluster } from "./cluster-api.ts";
import { ClusterNode } from "./cluster-node.ts";
import { ClusterPeers, type PeerSettings } from "./cluster-peers.ts";
import {
  createWalletPolicy,
  forwardLeaseExpiries,
  trackLeaderReleases,
} from "./follow-timeline.ts";
import { getNodeFlags } from "./get-node-flags.ts";
import { toNodeName } from "./node-name.ts";
import {
  type ClusterDatabase,
  type DatabaseRequest,
  openClusterDatabase,
} from "./open-cluster-database.ts";
import { RunningCluster } from "./running-cluster.ts";
import { startInTurn } from "./start-in-turn.ts";
import { listEndpoints, recordEndpoints, startManagedEtcd } from "./start-managed-etcd.ts";

/** Options that apply to both runtimes. */
export interface CommonClusterOptions {
  /** The number of lnd nodes. Default: 3. */
  readonly nodes?: number;
  /**
   * The number of etcd members, from 1 to 7. Each node connects to one of them, as lnd does.
   * Default: 1.
   */
  readonly etcdMembers?: number;
  /** Extra flags for the built-in etcd, such as `--auth-token-ttl=3`. Unsupported ones are refused. */
  readonly etcdFlags?: readonly string[];
  /**
   * Where the nodes keep their data. With "postgres", the cluster starts a server that
   * `cluster.process("postgres")` controls. Default: "etcd".
   */
  readonly db?: "etcd" | "postgres";
  /**
   * Makes the database serve only the node that opened it last, as Postgres does with
   * examples/cluster/fence.sql. The data is then not in etcd. Default: false.
   */
  readonly fence?: boolean;
  /**
   * Kills a node when it loses its election key, or just before its lease can expire, as
   * examples/cluster/watchdog.sh does. The TTL must then be at least 10 s. Default: false.
   */
  readonly watchdog?: boolean;
  /**
   * Makes the watchdog revoke a node's lease once lnd has exited, so that only a paused or
   * partitioned leader delays its successor. It needs `watchdog` and `fence`. Default: false.
   */
  readonly handover?: boolean;
  /**
   * The election's lease TTL, in seconds or as a duration such as "90s". Default: 3, so that
   * failovers are quick, or 10 with `watchdog` (lnd's default is 90).
   */
  readonly ttl?: number | string;
  /** The election's key prefix. Default: `cluster-leader`, as in lnd's guide. */
  readonly electionPrefix?: string;
  /** The nodes' `--db.etcd.namespace`. Default: none. */
  readonly namespace?: string;
  /** A payment network to share with nodes outside the cluster. Default: a private one. */
  readonly lightning?: LightningNetwork;
  /** Creates the payment network from the cluster's clock, as an alternative to `lightning`. */
  readonly createLightning?: (clock: Clock) => Promise<LightningNetwork>;
  /** Gives the lab a regtest chain, so that nodes can be funded and blocks mined. Default: false. */
  readonly chain?: boolean;
  /** Lets nodes pay each other any amount until there is a channel. Default: false. */
  readonly directPayments?: boolean;
  /**
   * Limits for each node's `history`, or false to record no calls. Default: `startCluster` records
   * calls with the default limits, and `startMemoryCluster` records none.
   */
  readonly history?: HistoryLimits | false;
  /** The lnd version to simulate, such as "0.19". Default: $LEADERLAB_LND_VERSION, or the newest. */
  readonly lndVersion?: string;
  /**
   * Extra lnd flags for every node, or a function that returns those of the node at `index`. They
   * override the lab's flags and `lndVersion`.
   */
  readonly lndFlags?: readonly string[] | ((index: number) => readonly string[]);
  /** Starts a leader-aware proxy in front of the nodes. Default: no proxy. */
  readonly proxy?: ProxySettings | undefined;
  /** Returns host settings for the node at `index`. */
  readonly hosts?: (index: number) => HostOptions;
  /** Whether to start the nodes immediately. If false, call `start()` on each. Default: true. */
  readonly startsNodes?: boolean;
  /** Receives the state machine of the lab's etcd whenever one is created, for read-only inspection. */
  readonly onEtcdCore?: (core: Etcd) => void;
}

/** The password of the lab's wallet. It is not a secret. */
export const walletPassword = "leaderlab";

/** The election's key prefix in lnd's guide. */
export const defaultElectionPrefix = "cluster-leader";
const getTtlSeconds = ({ ttl, watchdog }: CommonClusterOptions) =>
  Number(ttl ?? (watchdog ? minWatchdogTtlSeconds : 3));

/** Runtime-specific settings. */
export interface RuntimeSettings {
  /** The endpoints of an external etcd. Default: the runtime starts its own. */
  readonly etcd?: readonly EtcdEndpoint[] | undefined;
  /** The database for the nodes' state. Default: the one that `db` names. */
  readonly database?: DatabaseRequest | undefined;
  /** Whether to watch the election keys. Default: true. */
  readonly watchesElection?: boolean;
  /** Wraps etcd's state machine. Tests use this to inject a deliberate bug. */
  readonly wrapEtcd?: PlantedBug["spoilEtcd"];
  /** Called before each node is created. If it returns false, no more nodes are created. */
  readonly canCreateNode?: ((index: number) => boolean) | undefined;
  /** Starts the checks of an etcd whose state machine cannot be wrapped. */
  readonly checkFromOutside?: (options: Required<CheckInvariantsOptions>) => void;
}

/**
 * Starts etcd and then the nodes on `runtime`, in order, so that the first node becomes the leader.
 * `options` must be in the form that `checkOptions` returns.
 */
export async function startClusterOn(
  runtime: ClusterRuntime,
  options: CommonClusterOptions,
  settings: RuntimeSettings = {},
): Promise<Cluster> {
  const { etcd: externalEndpoints, watchesElection = true, canCreateNode } = settings;
  const startMs = runtime.clock.now();
  const timeline = createTimeline(runtime.clock, startMs);
  const sessionTtlSeconds = getTtlSeconds(options);
  const { request, fence } = chooseStorage(options, settings.database);
  const prefix = `${options.namespace ?? ""}${options.electionPrefix ?? defaultElectionPrefix}`;
  const nodes: ClusterNode[] = [];
  const observed = { timeline, prefix, nodes: () => nodes };
  const { checks, revocations, wrapCore } = observeEtcd(observed, options, settings);
  const retention = createHistoryRetention(() => nodes, sessionTtlSeconds);
  const etcdOptions = { runtime, timeline, retention, wrapCore, members: options.etcdMembers ?? 1 };
  const etcd = externalEndpoints === undefined ? await startManagedEtcd(etcdOptions) : undefined;
  const endpoints = externalEndpoints ?? listEndpoints(etcd);
  recordEndpoints(timeline, externalEndpoints ?? endpoints.slice(0, 1));
  let startedDatabase: ClusterDatabase | undefined;
  let cluster: RunningCluster | undefined;
  try {
    startedDatabase = await openClusterDatabase(runtime, request, timeline);
    const { database } = startedDatabase;
    if (options.watchdog) checkWatchdog(sessionTtlSeconds, database);
    const shared = options.lightning ?? (await options.createLightning?.(runtime.clock));
    const lightning = await chooseNetwork({ ...options, lightning: shared }, runtime.clock);
    if (options.history) lightning.deliveries?.start(getAppClock(runtime));
    if (runtime.time.mode !== "virtual") lightning.collections.start(createRealClock());
    const createsWallet = createWalletPolicy(timeline, request.backend);
    const listLeaderReleases = trackLeaderReleases(timeline, nodes);
    const members = etcd?.members ?? [];
    const getFaults = () => cluster?.faults ?? [];
    const sharedContext = { getFaults, endpoints, members, timeline, lightning, createsWallet };
    for (let index = 0; index < (options.nodes ?? 3) && canCreateNode?.(index) !== false; index++) {
      const context = { ...sharedContext, name: toNodeName(index), index, database, fence };
      nodes.push(createNode(runtime, options, { ...context, listLeaderReleases }));
    }
    forwardLeaseExpiries(timeline, nodes);
    const peers = createPeers(runtime, options, { ...sharedContext, index: nodes.length });
    cluster = new RunningCluster({
      ...startedDatabase,
      runtime,
      timeline,
      startMs,
      etcd,
      endpoints,
      nodes,
      peers,
      lightning,
      electionPrefix: prefix,
      sessionTtlSeconds,
      safeguards: listSafeguards(options),
      watchesElection,
      revocations,
      checks,
    });
    if (options.proxy !== undefined) await cluster.openProxy(options.proxy);
    const { campaignTimeoutMs } = runtime;
    if (options.startsNodes !== false)
      for (const node of nodes) await startInTurn(node, cluster, { database, campaignTimeoutMs });
    return cluster;
  } catch (error) {
    const stops = cluster ? [cluster.stop()] : [startedDatabase?.postgres?.close(), etcd?.close()];
    // Ignore cleanup errors, so that they do not hide the startup error.
    await Promise.allSettled(stops);
    throw error;
  }
}

/** Starts checking the invariants, and returns the function that connects etcd's state machine to its observers. */
function observeEtcd(
  cluster: { timeline: Timeline; prefix: string; nodes: () => readonly ClusterNode[] },
  options: CommonClusterOptions,
  settings: RuntimeSettings,
) {
  const checks: InvariantChecks = {};
  const checkOptions = { ...cluster, checks };
  const checker = checkInvariants(checkOptions);
  settings.checkFromOutside?.(checkOptions);
  const revocations = new ClientRevocations();
  const wrapCore = (core: Etcd) =>
    revocations.wrapCore(checker(exposeCore(core, options, settings)));
  return { checks, revocations, wrapCore };
}

/** Hands a new state machine to the hooks that inspect or wrap it. */
function exposeCore(core: Etcd, options: CommonClusterOptions, settings: RuntimeSettings): Etcd {
  options.onEtcdCore?.(core);
  return settings.wrapEtcd?.(core) ?? core;
}

function listSafeguards({ fence = false, watchdog = false, handover }: CommonClusterOptions) {
  return { fence, watchdog, ...(handover && { handover }) };
}

function checkWatchdog(ttlSeconds: number, database: DatabaseChoice): void {
  if (!hasElection(database)) {
    throw new TypeError("startCluster: watchdog needs an election, and this cluster has none");
  }
  if (ttlSeconds < minWatchdogTtlSeconds) {
    throw new RangeError(
      `startCluster: the watchdog can kill a healthy node whose TTL is ${ttlSeconds} s. Pass ttl: ${minWatchdogTtlSeconds} or more.`,
    );
  }
}

function chooseStorage(
  { db, fence, watchdog, handover }: CommonClusterOptions,
  given: DatabaseRequest | undefined,
) {
  if (handover && !allowsHandover({ watchdog, fence })) {
    throw new TypeError(
      `startCluster: the handover ${handoverRule.reason}. Pass watchdog: true and fence: true.`,
    );
  }
  if (fence && db === "etcd") {
    throw new TypeError('startCluster: data in etcd cannot be fenced. Remove db: "etcd".');
  }
  const request = given ?? { backend: db ?? (fence ? "postgres" : "etcd") };
  if (!fence) return { request, fence: undefined };
  // Only a watchdog makes use of the wait, and programs without one count on a quick takeover.
  const graceMs = watchdog ? guardTimes.fenceGraceMs : 0;
  return { request, fence: new DatabaseFence({ graceMs }) };
}

/** Creates the factory for peers. `context.index` is the index of the first peer. */
function createPeers(
  runtime: ClusterRuntime,
  options: CommonClusterOptions,
  context: Omit<NodeContext, "name" | "database" | "listLeaderReleases">,
): ClusterPeers {
  const peers: ClusterPeers = new ClusterPeers({
    clock: runtime.clock,
    removeHost: (name) => runtime.removeHost?.(name),
    create: (name, timeline, settings) =>
      createNode(runtime, peerOptions(options, settings), {
        ...context,
        timeline,
        name,
        index: context.index + peers.nodes.length,
        database: { backend: "bolt", hasElection: false },
        listLeaderReleases: () => [],
      }),
  });
  return peers;
}

function createHistoryRetention(
  nodes: () => readonly ClusterNode[],
  ttlSeconds: number,
): HistoryRetention {
  return {
    keyRevisions: () =>
      nodes()
        .filter(({ isUp }) => isUp)
        .flatMap(({ keyRevision }) => keyRevision || []),
    retentionMs: 120_000 + 10_000 * ttlSeconds,
  };
}

/** An app keeps real time while the cluster's clock is paused or fast, unless it is simulated too. */
const getAppClock = ({ time, clock }: ClusterRuntime) =>
  time.mode === "virtual" ? clock : createRealClock();

/** Returns the options for a peer, which has its own database and none of the cluster's flags. */
function peerOptions(
  { history = false, lndVersion }: CommonClusterOptions,
  { flags = [], host }: PeerSettings,
): CommonClusterOptions {
  const store = createMemoryStore();
  return {
    history,
    lndFlags: flags,
    ...(lndVersion && { lndVersion }),
    hosts: () => ({ openDatabase: () => store, hasIdleEtcdLink: true, ...host }),
  };
}

interface NodeContext {
  readonly name: string;
  /** The node's zero-based index among all nodes and peers. */
  readonly index: number;
  readonly endpoints: readonly EtcdEndpoint[];
  /** The etcd members, in the same order as `endpoints`. Empty for a single-member etcd. */
  readonly members: readonly ManagedMember[];
  readonly database: DatabaseChoice;
  readonly listLeaderReleases: () => readonly LndRelease[];
  readonly fence?: DatabaseFence | undefined;
  readonly timeline: Timeline;
  readonly lightning: LightningNetwork;
  readonly createsWallet: () => boolean;
  readonly getFaults: () => Cluster["faults"];
}

function createNode(
  runtime: ClusterRuntime,
  options: CommonClusterOptions,
  context: NodeContext,
): ClusterNode {
  const { name, index, endpoints, members, database, fence, listLeaderReleases } = context;
  const { timeline, lightning, createsWallet, getFaults } = context;
  const etcd = endpoints[index % endpoints.length];
  const { unlockPassword = walletPassword, ...hostOptions } = options.hosts?.(index) ?? {};
  const host = runtime.createHost(name, index, { ...hostOptions, unlockPassword });
  const flags = {
    name,
    lndDir: host.folder,
    passwordFile: hostOptions.hasPasswordFile === false ? undefined : host.passwordFile,
    etcd,
    database,
    namespace: options.namespace ?? "",
    electionPrefix: options.electionPrefix ?? defaultElectionPrefix,
    sessionTtlSeconds: getTtlSeconds(options),
    rpcAddress: host.rpcAddress,
    restAddress: host.restAddress,
    furtherFlags: getNodeFlags(options, index),
    hasHandover: options.handover ?? false,
  };
  const member = members[index % endpoints.length]?.name;
  return new ClusterNode(flags, {
    host,
    timeline,
    lightning,
    clock: runtime.clock,
    fence,
    watchdogEndpoints: options.watchdog ? endpoints.map(({ address }) => address) : undefined,
    listLeaderReleases,
    password: walletPassword,
    createsWallet,
    // This is narrower than `isPartition`, because a node notices a connection that is reset.
    isPartitioned: () =>
      getFaults().some(({ spec }) => spec.kind === "blackhole" && selectsEtcdLink(spec.link, name)),
    ...(runtime.autoFinish && { finish: (work) => runtime.finish(work) }),
    history: options.history ?? false,
    monitor: hostOptions.monitor,
    ...(member !== undefined && { member }),
  });
}
