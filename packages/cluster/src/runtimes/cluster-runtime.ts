import type { Clock, HostClock } from "@leaderlab/clock";
import type { EtcdClient } from "@leaderlab/election";
import type { Etcd } from "@leaderlab/etcd-core";
import type { HostedNodeParts, LndConfig } from "@leaderlab/lnd-sim";
import type { RpcClient } from "@leaderlab/rpc/client";
import type { AppliedToxic, RpcFault, Undo } from "../faults/fault-kind.ts";
import type { TimeControl } from "../time/time-control.ts";
import type { EtcdStore } from "./etcd-store.ts";
import type { EtcdEndpoint } from "./node-flags.ts";
import type { ProgramLink } from "./program-link.ts";
import type { RuntimeProxy, RuntimeProxyOptions } from "./runtime-proxy.ts";

/**
 * What a cluster's parts run on and talk over: real sockets in real time, or a network in memory on a virtual clock.
 * etcd, election and nodes are the same code on both; only their surroundings differ.
 */
export interface ClusterRuntime {
  readonly kind: "sockets" | "memory";
  /** The time of the whole cluster; each host has its own clock based on it. */
  readonly clock: Clock;
  readonly time: TimeControl;
  /**
   * Starts the cluster's own etcd. Rejects with Node's error when its port is in use. `wrapCore` wraps the core of this
   * process and of each later one; with several members, the store of what they have agreed on.
   */
  startEtcd(
    wrapCore: (core: Etcd) => Etcd,
    use: HistoryUse,
    members?: MembersWanted,
  ): Promise<OwnEtcd>;
  /** The host of a node, by its index: files, ports and clock. Called once for each. */
  createHost(name: string, index: number, plan: HostPlan): Host;
  /** A client of etcd for the lab itself, as an observer: faults on links do not affect it. */
  connectObserver(endpoint: EtcdEndpoint): ObserverClient;
  /** A client of etcd for a program outside of the cluster, over the link `NAME:etcd`. It connects at the first call. */
  connectClient(name: string, endpoint: EtcdEndpoint, options?: ClientOptions): ObserverClient;
  /**
   * Starts a proxy in front of all hosts, with the links `proxy:NAME`, `proxy:etcd` and `client:proxy`. Called once,
   * when every host has been created and none has been booted. Rejects with Node's error when a port of it is taken.
   */
  startProxy(options: RuntimeProxyOptions): Promise<RuntimeProxy>;
  /**
   * Opens addresses of etcd for a program that the lab did not start as a node, over the link `NAME:etcd`. Only on real
   * sockets. Rejects with a FaultError for a name that is taken or unusable.
   */
  openProgramLink?(name: string, etcd: readonly EtcdEndpoint[]): Promise<ProgramLink>;
  /** Adds a toxic to the matching links. Throws a FaultError for an unknown link. */
  addToxic(applied: AppliedToxic): Undo | Promise<Undo>;
  /**
   * Waits for something that takes the cluster's time: on a virtual clock, which only changes while it is moved,
   * time is moved on meanwhile.
   */
  finish<T>(work: Promise<T>): Promise<T>;
  /**
   * Only with real time: from now on, time in which this process does not run is not counted, and the listener gets its
   * length.
   */
  onStandstill?(listener: (durationMs: number) => void): void;
  /**
   * Only with real time: makes it run at least as fast as the machine's, even while it is being advanced, so that
   * everything can end.
   */
  finishEarly?(): void;
  /** Stops the rest, after nodes and etcd have ended. */
  close?(): Promise<void>;
}

/** Which part of etcd's history its clients still need. */
export interface HistoryUse {
  /** The create revisions of the keys with which running nodes have joined the election. */
  readonly keyRevisions: () => readonly number[];
  /** How long a client other than these nodes may be cut off from etcd. */
  readonly cutOffMs: number;
}

/** The options of a host, with its password decided. */
export type HostPlan = HostOptions & { readonly unlockPassword: string };

/** The differences between a host and the others. */
export interface HostOptions {
  /** The content of its password file, if that is not the wallet's password. */
  readonly unlockPassword?: string;
  /** Only on real sockets: the addresses of its ports; default: free ports of 127.0.0.1. */
  readonly listen?: { readonly host: string; readonly rpcPort: number; readonly restPort: number };
}

/** What one node runs on: a separate machine, as the node sees it. */
export interface Host {
  /** For the node's files. */
  readonly folder: string;
  /** The file with the wallet's password. */
  readonly passwordFile: string;
  /** The addresses of its ports, as far as they are known before it runs. */
  readonly rpcAddress: string;
  readonly restAddress: string;
  /** The clock of its current process, which can be frozen and drift. */
  readonly clock: HostClock;
  /** Starts a new process, with a new clock that drifts like the last one. Returns what the node runs on. */
  boot(): Pick<HostedNodeParts, "clock" | "random" | "machine">;
  /** Freezes the process as SIGSTOP does: none of its timers fires, and nothing that arrives is read. */
  pause(): void | Promise<void>;
  /** Lets it continue, as SIGCONT does. */
  resume(): void | Promise<void>;
  /** Reads the node's flags as lnd would on this host. Throws an Error that says which flag is refused. */
  readConfig(flags: readonly string[]): LndConfig;
  /** The content of one of the node's files. Throws what node:fs throws. */
  readFile(path: string): Buffer;
  /** A client of the node's gRPC at an address, over the link `client:NAME`. It connects at the first call. */
  connect(node: Pick<WalletlessNode, "rpcAddress" | "tlsCertPath">): RpcClient;
  /** Creates a wallet as a person would, with `lncli create`. Rejects when the node refuses or is gone. */
  createWallet(node: WalletlessNode): Promise<void>;
}

/** A node that waits for its wallet. */
export interface WalletlessNode {
  readonly rpcAddress: string;
  readonly tlsCertPath: string;
  readonly password: string;
}

/** An etcd of several members. */
export interface MembersWanted {
  readonly count: number;
  /** Called when one starts, ends, is frozen or continues, and when it knows another leader or none. */
  readonly onChange: (member: OwnMember) => void;
}

/** A member of the cluster's own etcd, as a process. */
export interface OwnMember {
  /** `etcd-2` */
  readonly name: string;
  readonly endpoint: EtcdEndpoint;
  readonly isRunning: boolean;
  readonly isPaused: boolean;
  /** The member that leads, as this one knows it; null when it knows none, and while it does not run. */
  readonly leader: string | null;
  /** The number of the election that it knows last. */
  readonly term: number;
  /** Ends it like a crash; it keeps its disk. Has no effect if it does not run. */
  kill(): Promise<void>;
  /** Ends it like SIGTERM: a leader hands over first. */
  stop(): Promise<void>;
  /** Starts it again. Has no effect if it runs. */
  start(options?: { readonly initialClusterState?: "new" | "existing" }): Promise<void>;
  /** Kills the member and erases its data, like `ClusterMember.wipe`. Available only on sockets. */
  wipe?(): Promise<void>;
  /** Freezes it as SIGSTOP does. */
  pause(): void;
  resume(): void;
  /** Makes it the leader. Rejects with an Error that says why not. */
  moveLeader(): Promise<void>;
}

/** The cluster's own etcd. */
export interface OwnEtcd {
  /** Its members; undefined for a single one. */
  readonly members?: readonly OwnMember[];
  /** With members: a client that sees what they have agreed on, whichever of them is dead or cut off. */
  observe?(): ObserverClient;
  readonly endpoint: EtcdEndpoint;
  /** What it stores; undefined while it is down, and in memory. Several members only show it. */
  readonly store?: EtcdStore | undefined;
  /** What is left of a lease as etcd itself knows it; undefined when it is gone. */
  leaseRemainingMs(lease: bigint): number | undefined;
  /** Ends the process, as a crash does, and keeps its state. A second time it does nothing. */
  stop(): Promise<void>;
  /** Starts a process with the state of the last one. While one runs it does nothing. */
  start(): Promise<void>;
  /** The next process starts with the state of this dump instead. Throws a FaultError for text that is none. */
  startNextWith?(dump: string): void;
  /** Lets it refuse or delay requests. */
  strike(fault: RpcFault): Undo | Promise<Undo>;
  /** Ends it for good. */
  close(): Promise<void>;
}

/** How a client of etcd differs from others. */
export interface ClientOptions {
  /** Its watches end when their member has no leader, as with Go's `WithRequireLeader`. */
  readonly requireLeader?: boolean;
  /** How long a call waits for a connection; default: as the election's client. */
  readonly dialTimeoutMs?: number;
}

/** Connects a program to a member of etcd, by its name. */
export type ConnectEtcd = (
  client: string,
  options: ClientOptions & { readonly member: string },
) => ObserverClient;

/** A client that can be closed. */
export interface ObserverClient extends EtcdClient {
  close(): void;
}
