import type { OverrideSettings, WalletState } from "@leaderlab/lnd-sim";
import type { ActiveFault } from "../faults/active-fault.ts";
import { describeFault, type FaultSpec } from "../faults/fault-table.ts";
import type { OwnMember } from "../runtimes/cluster-runtime.ts";
import type { TimeControl, TimeMode } from "../time/time-control.ts";
import type { NodeStatus } from "../timeline/node-status.ts";
import type { MemberState } from "../timeline/state/member-state.ts";
import type { Timeline } from "../timeline/timeline.ts";
import type { ClusterNode } from "./cluster-node.ts";
import type { ProxySnapshot } from "./cluster-proxy.ts";

/** The state of one node, as plain JSON. */
export interface NodeSnapshot {
  readonly name: string;
  readonly status: NodeStatus;
  /** null when no process is running. */
  readonly state: WalletState | null;
  readonly isLeader: boolean;
  /** The lease of its election key, in hexadecimal; null before the first campaign. */
  readonly lease: string | null;
  /** null when the lease is gone. */
  readonly leaseRemainingMs: number | null;
  readonly rpcAddress: string;
  readonly restAddress: string;
  readonly tlsCertPath: string;
  readonly macaroonPath: string;
  /** Whether its process is frozen. */
  readonly isPaused: boolean;
  /** The member of etcd that it talks to; null when there is one etcd. */
  readonly member: string | null;
  /** Its settings that lnd does not have. */
  readonly knobs: OverrideSettings;
}

/** A key in the election, as plain JSON. */
export interface QueuedKey {
  /** The end of the key, `<prefix>/<lease in hexadecimal>`. */
  readonly lease: string;
  /** The `--cluster.id` in its value: a node's name, or that of an external contender. */
  readonly node: string;
  /** null when it is unknown. */
  readonly leaseRemainingMs: number | null;
}

/** A member of etcd, as plain JSON. */
export interface MemberSnapshot extends MemberState {
  /** `127.0.0.1:2379` */
  readonly endpoint: string;
}

/** An active fault, as plain JSON. */
export interface FaultSnapshot {
  readonly id: string;
  readonly spec: FaultSpec;
  /** Its effect, in words. */
  readonly words: string;
  /** On the cluster's clock, until it is undone automatically; null if it is not. */
  readonly remainingMs: number | null;
}

/** The state of the cluster, as plain JSON: everything that a page needs. */
export interface ClusterSnapshot {
  /** The time of the snapshot, in Unix milliseconds. */
  readonly unixMs: number;
  /** The election's keys in etcd, oldest first: the first one leads, each other waits for the one before. */
  readonly queue: readonly QueuedKey[];
  /** Namespace and prefix of the election's keys, concatenated. */
  readonly electionPrefix: string;
  readonly etcdEndpoints: readonly string[];
  /** The address of the nodes' Postgres, without the password; null when their state is in etcd. */
  readonly postgres: string | null;
  readonly sessionTtlSeconds: number;
  readonly leader: string | null;
  /** The active ones, oldest first. */
  readonly faults: readonly FaultSnapshot[];
  /** The links that faults can affect, except for `*:etcd`, which is every link to etcd. */
  readonly links: readonly string[];
  readonly time: { readonly mode: TimeMode; readonly speed: number };
  /** The proxy in front of the nodes; null if there is no proxy. */
  readonly proxy: ProxySnapshot | null;
  /** Always true for an external etcd. */
  readonly isEtcdRunning: boolean;
  /** The members of the lab's etcd; empty when there is only one. */
  readonly members: readonly MemberSnapshot[];
  /** Whether etcd, and with it time, can be controlled here. */
  readonly isOwnEtcd: boolean;
  readonly nodes: readonly NodeSnapshot[];
  /** The last event that this snapshot includes. */
  readonly seq: number;
}

/** etcd's own remaining time of a lease, if available; undefined for an expired one. */
type LeaseClock = ((lease: bigint) => number | undefined) | undefined;

/** What a snapshot is made of. */
export interface ClusterParts {
  readonly unixMs: number;
  /** Lease and holder of each election key, oldest first. */
  readonly keys: readonly { readonly lease: string; readonly id: string }[];
  readonly electionPrefix: string;
  readonly timeline: Timeline;
  readonly nodes: readonly ClusterNode[];
  readonly etcdEndpoints: readonly string[];
  readonly postgres: string | null;
  readonly sessionTtlSeconds: number;
  readonly faults: readonly ActiveFault[];
  readonly time: Pick<TimeControl, "mode" | "speed">;
  readonly isEtcdRunning: boolean;
  readonly members: readonly OwnMember[];
  /** The links of programs that are no nodes. */
  readonly programs: readonly string[];
  readonly isOwnEtcd: boolean;
  readonly proxy: ProxySnapshot | null;
}

/** The current state of the cluster. */
export function describeCluster(cluster: ClusterParts, remainingMs: LeaseClock): ClusterSnapshot {
  const nodes = cluster.nodes.map((node) => describeNode(node, remainingMs));
  const remaining = new Map(nodes.map((node) => [node.lease, node.leaseRemainingMs]));
  return {
    unixMs: cluster.unixMs,
    queue: cluster.keys.map(({ lease, id }) => ({
      lease,
      node: id,
      leaseRemainingMs: whole(remainingMs?.(BigInt(`0x${lease}`)) ?? remaining.get(lease)),
    })),
    electionPrefix: cluster.electionPrefix,
    etcdEndpoints: cluster.etcdEndpoints,
    postgres: cluster.postgres,
    sessionTtlSeconds: cluster.sessionTtlSeconds,
    leader: nodes.find((node) => node.isLeader)?.name ?? null,
    faults: cluster.faults.map(describeActive),
    links: [
      ...nodes.flatMap(({ name }) => [`${name}:etcd`, `client:${name}`]),
      ...cluster.programs,
      ...linksOfMembers(cluster.members),
      ...(cluster.proxy === null ? [] : linksOfProxy(nodes, cluster.proxy)),
    ],
    proxy: cluster.proxy,
    time: { mode: cluster.time.mode, speed: cluster.time.speed },
    isEtcdRunning: cluster.isEtcdRunning,
    members: cluster.members.map(({ name, endpoint, isRunning, isPaused, leader, term }) => ({
      ...{ name, isRunning, isPaused, leader, term },
      endpoint: endpoint.address,
    })),
    isOwnEtcd: cluster.isOwnEtcd,
    nodes,
    seq: cluster.timeline.events.at(-1)?.seq ?? 0,
  };
}

function linksOfMembers(members: readonly OwnMember[]): readonly string[] {
  return members.flatMap(({ name }, index) =>
    members.slice(index + 1).map((other) => `${name}:${other.name}`),
  );
}

function linksOfProxy(
  nodes: readonly NodeSnapshot[],
  { looksIntoEtcd }: ProxySnapshot,
): readonly string[] {
  const ways = nodes.map(({ name }) => `proxy:${name}`);
  return [...ways, ...(looksIntoEtcd ? ["proxy:etcd"] : []), "client:proxy"];
}

/** A fault as plain JSON. */
export function describeActive({ id, spec, remainingMs }: ActiveFault): FaultSnapshot {
  return { id, spec, words: describeFault(spec), remainingMs: whole(remainingMs) };
}

function describeNode(node: ClusterNode, remainingMs: LeaseClock): NodeSnapshot {
  const { leaseId } = node;
  const leftMs =
    leaseId !== undefined && remainingMs !== undefined
      ? remainingMs(leaseId)
      : node.leaseRemainingMs;
  return {
    name: node.name,
    status: node.status,
    state: node.state ?? null,
    isLeader: node.isElected,
    lease: leaseId?.toString(16) ?? null,
    leaseRemainingMs: whole(leftMs),
    rpcAddress: node.rpcAddress,
    restAddress: node.restAddress,
    tlsCertPath: node.tlsCertPath,
    macaroonPath: node.macaroonPath,
    isPaused: node.isPaused,
    member: node.member ?? null,
    knobs: node.overrides,
  };
}

function whole(ms: number | null | undefined): number | null {
  return ms === undefined || ms === null ? null : Math.round(ms);
}
