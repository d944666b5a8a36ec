import type { Clock } from "@leaderlab/clock";
import type { Etcd } from "@leaderlab/etcd-core";
import { createLightningNetwork, type LightningNetwork } from "@leaderlab/lnd-sim";
import type { StartedDatabase } from "../database/start-database.ts";
import type { PlantedBug } from "../invariants/planted-bug.ts";
import { watchInvariants } from "../invariants/watch-invariants.ts";
import type {
  ClusterRuntime,
  HistoryUse,
  HostOptions,
  OwnMember,
} from "../runtimes/cluster-runtime.ts";
import type { DatabaseChoice, EtcdEndpoint } from "../runtimes/node-flags.ts";
import type { ProxySettings } from "../runtimes/runtime-proxy.ts";
import { createTimeline, type Timeline } from "../timeline/timeline.ts";
import { awaitCampaign } from "./await-campaign.ts";
import { ClusterNode } from "./cluster-node.ts";
import { ClusterPeers } from "./cluster-peers.ts";
import { type Cluster, RunningCluster } from "./running-cluster.ts";
import { endpointsOf, recordEndpoints, startOwnEtcd } from "./start-own-etcd.ts";

/** Options of every cluster. */
export interface AnyClusterOptions {
  /** Default 3. */
  readonly nodes?: number;
  /**
   * How many members the lab's etcd has, 1 to 7; each node talks to one of them, as lnd does. Default 1: a single etcd
   * without elections of its own.
   */
  readonly etcdMembers?: number;
  /** Default 3 seconds: short, so that failovers are quick. lnd's own default is 90. */
  readonly sessionTtlSeconds?: number;
  /** Default `cluster-leader`, as in lnd's guide. */
  readonly electionPrefix?: string;
  /** `--db.etcd.namespace` of the nodes; default none. */
  readonly namespace?: string;
  /** A network for payments with nodes outside of the cluster; default none. */
  readonly lightning?: LightningNetwork;
  /** Creates that network once the cluster has a clock. */
  readonly createLightning?: (clock: Clock) => Promise<LightningNetwork>;
  /** Further flags of lnd for each node, by its index; they override the lab's own. */
  readonly lndFlags?: (index: number) => readonly string[];
  /** A leader-aware proxy in front of the nodes; default none. */
  readonly proxy?: ProxySettings | undefined;
  /** How the host of a node, by its index, differs from the others. */
  readonly hosts?: (index: number) => HostOptions;
  /** Whether the nodes start immediately. Default true; otherwise they wait for `start`. */
  readonly startsNodes?: boolean;
  /** Receives the state machine of the lab's etcd whenever one is created, for read-only inspection. */
  readonly onEtcdCore?: (core: Etcd) => void;
}

/** The password of the lab's wallet. It protects nothing. */
export const walletPassword = "leaderlab";

const defaultElectionPrefix = "cluster-leader";
const defaultSessionTtlSeconds = 3;

/** What differs between runtimes. */
export interface StartClusterParts {
  /** An etcd that already runs; default: the runtime starts one. */
  readonly etcd?: readonly EtcdEndpoint[] | undefined;
  /** Opens another database than etcd for the nodes' state. */
  readonly openDatabase?: ((timeline: Timeline) => Promise<StartedDatabase>) | undefined;
  /** Whether the keys of the election are followed in etcd; default true. */
  readonly followsElection?: boolean;
  /** For tests only: an intentional bug. */
  readonly spoilEtcd?: PlantedBug["spoilEtcd"];
}

/** Starts etcd and the nodes on a runtime, one after the other, so that the first one leads. */
export async function startClusterOn(
  runtime: ClusterRuntime,
  options: AnyClusterOptions,
  parts: StartClusterParts = {},
): Promise<Cluster> {
  const { etcd: given, openDatabase = etcdAlone, spoilEtcd = (core: Etcd) => core } = parts;
  const { clock } = runtime;
  const timeline = createTimeline(clock);
  const { namespace = "", electionPrefix = defaultElectionPrefix } = options;
  const prefix = `${namespace}${electionPrefix}`;
  let nodes: readonly ClusterNode[] = [];
  const watched = watchInvariants({ timeline, prefix, nodes: () => nodes });
  const wrapCore = (core: Etcd) => {
    options.onEtcdCore?.(core);
    return watched(spoilEtcd(core));
  };
  const { sessionTtlSeconds = defaultSessionTtlSeconds } = options;
  const use: HistoryUse = {
    keyRevisions: () =>
      nodes.filter(({ isUp }) => isUp).flatMap(({ keyRevision }) => keyRevision || []),
    cutOffMs: 120_000 + 10_000 * sessionTtlSeconds,
  };
  const start = { runtime, timeline, use, wrapCore, members: options.etcdMembers ?? 1 };
  const etcd = given === undefined ? await startOwnEtcd(start) : undefined;
  const endpoints = given ?? endpointsOf(etcd);
  recordEndpoints(timeline, etcd === undefined ? endpoints : endpoints.slice(0, 1));
  const { database, postgres } = await openDatabase(timeline).catch(async (error) => {
    await etcd?.close();
    throw error;
  });
  const { createLightning: create = async () => createLightningNetwork() } = options;
  const lightning = options.lightning ?? (await create(clock));
  const shared = { endpoints, members: etcd?.members ?? [], timeline, lightning };
  nodes = Array.from({ length: options.nodes ?? 3 }, (_value, index) =>
    createNode(runtime, options, { ...shared, name: `lnd-${index + 1}`, index, database }),
  );
  noteExpiries(timeline, nodes);
  const peers = new ClusterPeers({
    clock,
    create: (name, ownTimeline) =>
      createNode(runtime, peerOptions(options, name), {
        ...{ ...shared, timeline: ownTimeline, name, index: nodes.length + peers.nodes.length },
        database: { backend: "etcd", hasElection: false },
      }),
  });
  const cluster = new RunningCluster({
    runtime,
    timeline,
    etcd,
    postgres,
    database,
    endpoints,
    nodes,
    peers,
    lightning,
    electionPrefix: prefix,
    sessionTtlSeconds,
    followsElection: parts.followsElection ?? true,
  });
  try {
    if (options.proxy !== undefined) await cluster.openProxy(options.proxy);
    for (const node of options.startsNodes === false ? [] : nodes) {
      const afterSeq = timeline.events.at(-1)?.seq ?? 0;
      await node.start();
      await runtime.finish(awaitCampaign({ name: node.name, database, timeline, afterSeq, clock }));
    }
  } catch (error) {
    await cluster.stop();
    throw error;
  }
  return cluster;
}

/** Tells each node when its lease has expired. */
function noteExpiries(timeline: Timeline, nodes: readonly ClusterNode[]): void {
  timeline.onEvent((event) => {
    if (event.kind !== "leaseExpired") return;
    nodes.find(({ name }) => name === event.node)?.noteExpired(event.lease);
  });
}

const etcdAlone = async (): Promise<StartedDatabase> => ({
  database: { backend: "etcd" },
  postgres: undefined,
});

/** A peer has a part of the cluster's etcd for itself, and no flags of the cluster's nodes. */
function peerOptions({ namespace = "" }: AnyClusterOptions, name: string): AnyClusterOptions {
  return { namespace: `${namespace}${name}` };
}

interface NodeParts {
  readonly name: string;
  /** Its number among all that this cluster has started, from 0 on. */
  readonly index: number;
  readonly endpoints: readonly EtcdEndpoint[];
  /** etcd's members, in the same order; empty for a single etcd. */
  readonly members: readonly OwnMember[];
  readonly database: DatabaseChoice;
  readonly timeline: Timeline;
  readonly lightning: LightningNetwork;
}

function createNode(
  runtime: ClusterRuntime,
  options: AnyClusterOptions,
  { name, index, endpoints, members, database, timeline, lightning }: NodeParts,
): ClusterNode {
  const etcd = endpoints[index % endpoints.length];
  if (etcd === undefined) throw new Error("a cluster needs an etcd");
  const { unlockPassword = walletPassword, ...hostOptions } = options.hosts?.(index) ?? {};
  const host = runtime.createHost(name, index, { ...hostOptions, unlockPassword });
  const flags = {
    name,
    lndDir: host.folder,
    passwordFile: host.passwordFile,
    etcd,
    database,
    namespace: options.namespace ?? "",
    electionPrefix: options.electionPrefix ?? defaultElectionPrefix,
    sessionTtlSeconds: options.sessionTtlSeconds ?? defaultSessionTtlSeconds,
    rpcAddress: host.rpcAddress,
    restAddress: host.restAddress,
    furtherFlags: options.lndFlags?.(index) ?? [],
  };
  const member = members[index % endpoints.length]?.name;
  return new ClusterNode(flags, {
    ...{ host, timeline, lightning, password: walletPassword },
    ...(member !== undefined && { member }),
  });
}
