import { type ActiveFault, describeFault, type FaultSpec } from "@leaderlab/cluster-faults";
import type { OverrideSettings, WalletState } from "@leaderlab/lnd-node";
import type { ManagedMember } from "../runtimes/cluster-runtime.ts";
import type { TimeControl, TimeMode } from "../time/time-control.ts";
import type { NodeStatus } from "../timeline/node-status.ts";
import type { MemberState } from "../timeline/state/member-state.ts";
import type { Timeline } from "../timeline/timeline.ts";
import type { ClusterNode } from "./cluster-node.ts";
import type { ProxySnapshot } from "./cluster-proxy.ts";
import type { ElectionKey } from "./election-queue.ts";
import { findLeader } from "./find-leader.ts";
import type { PostgresStatus } from "./postgres-process.ts";

/** The state of one node, as plain JSON. */
export interface NodeSnapshot {
  readonly name: string;
  readonly status: NodeStatus;
  /** The wallet state, or null if the process is not running. */
  readonly state: WalletState | null;
  /** Whether the node considers itself elected. In a split brain, several do. */
  readonly isLeader: boolean;
  /** The hex-encoded lease ID of the node's election key, or null before its first campaign. */
  readonly lease: string | null;
  /** The lease's remaining TTL in milliseconds, or null if the lease is gone. */
  readonly leaseRemainingMs: number | null;
  readonly rpcAddress: string;
  readonly restAddress: string;
  readonly restUrl: string;
  readonly tlsCertPath: string;
  readonly macaroonPath: string;
  /** Whether the process is paused. */
  readonly isPaused: boolean;
  /** The etcd member that the node connects to, or null with a single-member etcd. */
  readonly member: string | null;
  /** The node's simulation-only settings (`--sim.*`). */
  readonly knobs: OverrideSettings;
}

/** The state of a Lightning node outside the cluster, as plain JSON. */
export type PeerSnapshot = Pick<
  NodeSnapshot,
  | "name"
  | "status"
  | "state"
  | "rpcAddress"
  | "restAddress"
  | "restUrl"
  | "tlsCertPath"
  | "macaroonPath"
  | "isPaused"
>;

/** A key in the election, as plain JSON. */
export interface QueuedKey {
  /** The last segment of the key. For a contender, this is its lease ID in hexadecimal. */
  readonly lease: string;
  /** The key's value, which is the `--cluster.id` of a node or of an external contender. */
  readonly node: string;
  /** The lease's remaining TTL in milliseconds, or null if unknown. */
  readonly leaseRemainingMs: number | null;
}

/** A member of etcd, as plain JSON. */
export interface MemberSnapshot extends MemberState {
  /** The client address, such as `127.0.0.1:2379`. */
  readonly endpoint: string;
}

/** An active fault, as plain JSON. */
export interface FaultSnapshot {
  readonly id: string;
  readonly spec: FaultSpec;
  /** A description of the fault's effect. */
  readonly words: string;
  /**
   * Milliseconds of cluster time until the fault is undone automatically, or null if it never is.
   */
  readonly remainingMs: number | null;
}

/** The state of the cluster, as plain JSON. */
export interface ClusterSnapshot {
  /** The time of the snapshot, in Unix milliseconds. */
  readonly unixMs: number;
  /** The time on the timeline. Unlike `unixMs`, it stands still while the lab is suspended. */
  readonly atMs: number;
  /**
   * The election keys, oldest first. The first key belongs to the leader. Every other contender
   * waits for the key ahead of its own to be deleted.
   */
  readonly queue: readonly QueuedKey[];
  /** The election's key prefix, including the namespace. */
  readonly electionPrefix: string;
  readonly etcdEndpoints: readonly string[];
  /** The DSN of the nodes' Postgres, without the password. Null if they have none. */
  readonly postgres: string | null;
  /** The status of that Postgres. Null if there is none. */
  readonly postgresStatus: PostgresStatus | null;
  readonly sessionTtlSeconds: number;
  /** The name of `Cluster.leader`. */
  readonly leader: string | null;
  /** The active faults, oldest first. */
  readonly faults: readonly FaultSnapshot[];
  /** The links that faults can target. The wildcard `*:etcd` is not listed. */
  readonly links: readonly string[];
  readonly time: { readonly mode: TimeMode; readonly speed: number };
  /** The proxy in front of the nodes, or null if there is no proxy. */
  readonly proxy: ProxySnapshot | null;
  /** Whether etcd is running. Always true for an external etcd. */
  readonly isEtcdRunning: boolean;
  /** The members of the lab's etcd. Empty for a single-member etcd. */
  readonly members: readonly MemberSnapshot[];
  /**
   * False if the cluster uses an external etcd, in which case neither etcd nor the clock can be
   * controlled.
   */
  readonly isOwnEtcd: boolean;
  /** Whether the fence and the watchdog are simulated. `handover` is set only if it is on. */
  readonly safeguards: {
    readonly fence: boolean;
    readonly watchdog: boolean;
    readonly handover?: boolean;
  };
  readonly nodes: readonly NodeSnapshot[];
  /** The Lightning nodes outside the cluster. Absent if there are none. */
  readonly peers?: readonly PeerSnapshot[];
  /** The sequence number of the last event that this snapshot includes. */
  readonly seq: number;
}

/**
 * Returns a lease's remaining TTL according to etcd, or undefined if it has expired. Not available
 * for an external etcd.
 */
type LeaseLookup = ((lease: bigint) => number | undefined) | undefined;

/** The inputs of a snapshot. */
export interface SnapshotSources {
  readonly unixMs: number;
  readonly atMs: number;
  /** The election keys, oldest first. */
  readonly keys: readonly ElectionKey[];
  readonly electionPrefix: string;
  readonly timeline: Timeline;
  readonly nodes: readonly ClusterNode[];
  readonly peers: readonly ClusterNode[];
  readonly etcdEndpoints: readonly string[];
  readonly postgres: string | null;
  readonly postgresStatus: PostgresStatus;
  readonly sessionTtlSeconds: number;
  readonly faults: readonly ActiveFault[];
  readonly time: Pick<TimeControl, "mode" | "speed">;
  readonly isEtcdRunning: boolean;
  readonly members: readonly ManagedMember[];
  /** The link names of external programs. */
  readonly programs: readonly string[];
  readonly isOwnEtcd: boolean;
  readonly safeguards: ClusterSnapshot["safeguards"];
  readonly proxy: ProxySnapshot | null;
}

/** Builds a snapshot of the cluster. */
export function describeCluster(
  cluster: SnapshotSources,
  remainingMs: LeaseLookup,
): ClusterSnapshot {
  const nodes = cluster.nodes.map((node) => describeNode(node, remainingMs));
  const remainingMsByLease = new Map(nodes.map((node) => [node.lease, node.leaseRemainingMs]));
  const hasEtcd = cluster.etcdEndpoints.length > 0;
  return {
    unixMs: cluster.unixMs,
    atMs: cluster.atMs,
    queue: cluster.keys.map(({ lease, id, leaseId }) => ({
      lease,
      node: id,
      leaseRemainingMs: roundOrNull(remainingMs?.(leaseId) ?? remainingMsByLease.get(lease)),
    })),
    electionPrefix: cluster.electionPrefix,
    etcdEndpoints: cluster.etcdEndpoints,
    postgres: cluster.postgres,
    postgresStatus: cluster.postgres === null ? null : cluster.postgresStatus,
    sessionTtlSeconds: cluster.sessionTtlSeconds,
    leader: findLeader(cluster)?.name ?? null,
    faults: cluster.faults.map(describeActive),
    links: [
      ...nodes.flatMap(({ name }) => [...(hasEtcd ? [`${name}:etcd`] : []), `client:${name}`]),
      ...(cluster.postgresStatus === "external" ? [] : nodes.map(({ name }) => `${name}:postgres`)),
      ...cluster.programs,
      ...listPeerLinks(cluster.members),
      ...(cluster.proxy === null ? [] : listProxyLinks(nodes, cluster.proxy)),
    ],
    proxy: cluster.proxy,
    time: { mode: cluster.time.mode, speed: cluster.time.speed },
    isEtcdRunning: cluster.isEtcdRunning,
    members: cluster.members.map(({ name, endpoint, isRunning, isPaused, leader, term }) => ({
      name,
      isRunning,
      isPaused,
      leader,
      term,
      endpoint: endpoint.address,
    })),
    isOwnEtcd: cluster.isOwnEtcd,
    safeguards: cluster.safeguards,
    nodes,
    ...(cluster.peers.length > 0 && { peers: cluster.peers.map(describePeer) }),
    seq: cluster.timeline.events.at(-1)?.seq ?? 0,
  };
}

function listPeerLinks(members: readonly ManagedMember[]): readonly string[] {
  return members.flatMap(({ name }, index) =>
    members.slice(index + 1).map((other) => `${name}:${other.name}`),
  );
}

function listProxyLinks(
  nodes: readonly NodeSnapshot[],
  { looksIntoEtcd }: ProxySnapshot,
): readonly string[] {
  const nodeLinks = nodes.map(({ name }) => `proxy:${name}`);
  return [...nodeLinks, ...(looksIntoEtcd ? ["proxy:etcd"] : []), "client:proxy"];
}

/** Converts an active fault to plain JSON. */
export function describeActive({ id, spec, remainingMs }: ActiveFault): FaultSnapshot {
  return { id, spec, words: describeFault(spec), remainingMs: roundOrNull(remainingMs) };
}

function describeNode(node: ClusterNode, remainingMs: LeaseLookup): NodeSnapshot {
  const { leaseId } = node;
  const ttlMs =
    leaseId !== undefined && remainingMs !== undefined
      ? remainingMs(leaseId)
      : node.leaseRemainingMs;
  return {
    name: node.name,
    status: node.status,
    state: node.state ?? null,
    isLeader: node.isElected,
    lease: leaseId?.toString(16) ?? null,
    leaseRemainingMs: roundOrNull(ttlMs),
    rpcAddress: node.rpcAddress,
    restAddress: node.restAddress,
    restUrl: node.restUrl,
    tlsCertPath: node.certPath,
    macaroonPath: node.macaroonPath,
    isPaused: node.isPaused,
    member: node.member ?? null,
    knobs: node.overrides,
  };
}

function describePeer(peer: ClusterNode): PeerSnapshot {
  return {
    name: peer.name,
    status: peer.state === undefined ? "stopped" : "running",
    state: peer.state ?? null,
    isPaused: peer.isPaused,
    rpcAddress: peer.rpcAddress,
    restAddress: peer.restAddress,
    restUrl: peer.restUrl,
    tlsCertPath: peer.certPath,
    macaroonPath: peer.macaroonPath,
  };
}

function roundOrNull(ms: number | null | undefined): number | null {
  return ms === undefined || ms === null ? null : Math.round(ms);
}
