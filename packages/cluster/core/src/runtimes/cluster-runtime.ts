import type { Clock, HostClock } from "@leaderlab/clock";
import type { AppliedToxic, RpcFault, Undo } from "@leaderlab/cluster-faults";
import type { EtcdClient, WatchEvent } from "@leaderlab/election-core";
import type { Etcd } from "@leaderlab/etcd-core";
import type { HostEnvironment, KeyValueStore, LndConfig } from "@leaderlab/lnd-node";
import type { NodeMonitor } from "@leaderlab/lnd-sim";
import type { RpcClient } from "@leaderlab/rpc/client";
import type { TimeControl } from "../time/time-control.ts";
import type { EtcdAdminClient } from "./etcd-admin-client.ts";
import type { EtcdReplica } from "./etcd-replica.ts";
import type { EtcdStore } from "./etcd-store.ts";
import type { ManagedPostgres } from "./managed-postgres.ts";
import type { EtcdEndpoint } from "./node-flags.ts";
import type { NodeProcess, StartNodeOptions } from "./node-process.ts";
import type { ProgramLink } from "./program-link.ts";
import type { RuntimeProxy, RuntimeProxyOptions } from "./runtime-proxy.ts";
import type { HostLinks, HostLinksOptions } from "./sockets/host-links.ts";

/**
 * The environment that a cluster runs in: real sockets in real time, or an in-memory network on a
 * virtual clock. etcd, the election and the nodes run the same code in both.
 */
export interface ClusterRuntime {
  readonly kind: "sockets" | "memory";
  /** The cluster's clock, from which each host's clock is derived. */
  readonly clock: Clock;
  readonly time: TimeControl;
  /** Whether a node's `stop` and `restart` let a paused clock run. */
  readonly autoFinish?: boolean;
  /** How long to wait for a node's election key before starting the next. Default: 1000 ms. */
  readonly campaignTimeoutMs?: number;
  /**
   * Starts the built-in etcd. Rejects with Node's error if its port is in use. `wrapCore` wraps the
   * state machine on every start. With several members, it wraps the `CommittedStore` instead.
   */
  startEtcd(
    wrapCore: (core: Etcd) => Etcd,
    retention: HistoryRetention,
    members?: MembersOptions,
  ): Promise<ManagedEtcd>;
  /** Starts an empty Postgres for `database: "postgres"`. Called before any host is created. */
  startPostgres?(): Promise<ManagedPostgres>;
  /** Creates a client that administers etcd, which link faults do not affect. */
  connectAdmin?(endpoint: EtcdEndpoint): EtcdAdminClient;
  /** Creates the host for the node at `index`. Called once per node. */
  createHost(name: string, index: number, options: ResolvedHostOptions): Host;
  /** Closes the links of a host whose node has exited for good. */
  removeHost?(name: string): Promise<void>;
  /**
   * Creates an etcd client for the lab's own use, which link faults do not affect. `fallbacks` are
   * the other members of an external etcd, which it reaches with the same login.
   */
  connectObserver(endpoint: EtcdEndpoint, fallbacks?: readonly EtcdEndpoint[]): ClosableEtcdClient;
  /** Creates an etcd client for a program outside the cluster. It connects lazily. */
  connectClient(name: string, endpoint: EtcdEndpoint, options?: ClientOptions): ClosableEtcdClient;
  /**
   * Starts a proxy in front of all hosts, with the links `proxy:NAME`, `proxy:etcd` and
   * `client:proxy`. Must be called after the hosts are created and before any is booted. Rejects
   * with Node's error if a port is in use.
   */
  startProxy(options: RuntimeProxyOptions): Promise<RuntimeProxy>;
  /**
   * Opens dedicated etcd endpoints for an external program, over the link `NAME:etcd`. Only
   * available on real sockets. Rejects with a FaultError if the name is invalid or already in use.
   */
  openProgramLink?(name: string, etcd: readonly EtcdEndpoint[]): Promise<ProgramLink>;
  /** Adds a toxic to the matching links. Throws a FaultError for an unknown link. */
  addToxic(applied: AppliedToxic): Undo | Promise<Undo>;
  /** Awaits `work`, advancing a virtual or paused clock until it settles. */
  finish<T>(work: Promise<T>): Promise<T>;
  /** @internal Implements `Cluster.advanceIfPaused`. Default: `finish(clock.sleep(ms))`. */
  advanceIfPaused?(ms: number): Promise<void>;
  /** @internal Lets an advance skip keep-alives and health checks while `isStable` returns true. */
  skipHeartbeatsWhile?(isStable: () => boolean): void;
  /**
   * Enables suspension detection. While this process is suspended (by system sleep or SIGSTOP, for
   * example), the cluster's clock does not advance. `listener` receives the duration of each
   * suspension. Only available on sockets.
   */
  onSuspension?(listener: (durationMs: number) => void): void;
  /**
   * Makes the clock run at real-time speed or faster, interrupting any pause or advance, so that
   * the cluster can shut down. Only available on sockets.
   */
  prepareShutdown?(): void;
  /** Releases the remaining resources, after the nodes and etcd have stopped. */
  close?(): Promise<void>;
}

/** Describes how much of etcd's history clients may still need. */
export interface HistoryRetention {
  /** Returns the create revisions of the running nodes' election keys. */
  readonly keyRevisions: () => readonly number[];
  /** The longest time that any other client may be disconnected from etcd, in milliseconds. */
  readonly retentionMs: number;
}

/** Host options with the default password filled in. */
export type ResolvedHostOptions = HostOptions & { readonly unlockPassword: string };

/** Per-host settings. */
export interface HostOptions {
  /** The contents of the host's password file. Default: the wallet's password. */
  readonly unlockPassword?: string;
  /** Whether the node has a password file. Without one it stays LOCKED. Default: true. */
  readonly hasPasswordFile?: boolean;
  /** The node's lnd directory on real sockets. Default: a subfolder of the cluster's folder. */
  readonly folder?: string;
  /** The node's listen addresses on real sockets. Default: free ports on 127.0.0.1. */
  readonly listen?: { readonly host: string; readonly rpcPort: number; readonly restPort: number };
  /** Receives the log and the calls of a simulated node. Default: the log is discarded. */
  readonly monitor?: NodeMonitor;
  /** @internal Opens a database that only this host uses. */
  readonly openDatabase?: () => KeyValueStore;
  /** @internal Whether the link `NAME:etcd` exists although the node does not use etcd. */
  readonly hasIdleEtcdLink?: boolean;
  /** @internal Whether the node has another certificate than the cluster. Default: false. */
  readonly hasOwnCertificate?: boolean;
  /** @internal What a lab adds to the environment of a node on real sockets. */
  readonly labEnvironment?: LabEnvironment;
  /** @internal Creates the host of a real program on real sockets. Default: the node is simulated. */
  readonly createHost?: (
    parts: HostParts,
  ) => Host & { readonly name: string; readonly machine: HostLinks };
}

/** The dependencies that the socket runtime passes to each host. */
export interface HostParts
  extends HostLinksOptions,
    Pick<Host, "folder" | "passwordFile" | "rpcAddress" | "restAddress"> {
  /** Aborts when the cluster begins to stop. */
  readonly stopSignal: AbortSignal;
}

/** @internal The parts of a node's environment that only a lab supplies. */
export type LabEnvironment = Pick<
  HostEnvironment,
  | "isSettingUp"
  | "hasExternalDatabase"
  | "startsQuickly"
  | "fixedRandom"
  | "onMacaroonsChanged"
  | "chainBackend"
  | "openLocalStore"
>;

/** The machine that one node runs on. */
export interface Host {
  /** The folder for the node's files. */
  readonly folder: string;
  /** The path of the wallet's password file. */
  readonly passwordFile: string;
  /** The configured gRPC address. Its port is 0 if the OS is to choose one. */
  readonly rpcAddress: string;
  readonly restAddress: string;
  /** @internal The version of a real lnd. */
  readonly version?: string;
  /** The current process's clock, which can be paused and can drift. */
  readonly clock: HostClock;
  /** @internal The clock of the current process's keep-alives. Default: `clock`. */
  readonly heartbeatClock?: Clock;
  /**
   * Starts a new process, and resolves once its ports are open. Its clock inherits the previous
   * one's drift.
   */
  start(options: StartNodeOptions): Promise<NodeProcess>;
  /** Pauses the process, like SIGSTOP. Its timers stop, and incoming data is left unread. */
  pause(): void | Promise<void>;
  /** Resumes the process, like SIGCONT. */
  resume(): void | Promise<void>;
  /** @internal Resets the connection of the client that the node sees as `peer`. */
  resetConnection?(peer: string): void;
  /** Erases the files that the stopped node has written, and keeps its password file. */
  wipe?(): void | Promise<void>;
  /** Parses the node's flags as lnd would on this host. Throws if a flag is invalid. */
  readConfig(flags: readonly string[]): LndConfig;
  /** Reads one of the node's files. Throws the same errors as node:fs. */
  readFile(path: string): Buffer;
  /** Creates a gRPC client for the node, over the link `client:NAME`. It connects lazily. */
  connect(node: Pick<CreateWalletOptions, "rpcAddress" | "certPath">): RpcClient;
  /** Creates a client that calls the node in this process, without a socket. */
  connectLocally?(): RpcClient;
  /** Creates a wallet, like `lncli create`. Rejects if the node refuses or is down. */
  createWallet(node: CreateWalletOptions): Promise<void>;
}

/** The node to create a wallet on, and the wallet's password. */
export interface CreateWalletOptions {
  readonly rpcAddress: string;
  readonly certPath: string;
  readonly password: string;
}

/** Options for a multi-member etcd. */
export interface MembersOptions {
  readonly count: number;
  /**
   * Called when a member starts, stops, pauses or resumes, and when its view of the leader changes.
   */
  readonly onChange: (member: ManagedMember) => void;
}

/** Controls one member of the built-in etcd. */
export interface ManagedMember {
  /** The member's name, such as `etcd-2`. */
  readonly name: string;
  readonly endpoint: EtcdEndpoint;
  readonly isRunning: boolean;
  readonly isPaused: boolean;
  /** The leader according to this member. Null if the member has no leader or is not running. */
  readonly leader: string | null;
  /** @internal Whether the member was removed from its cluster. */
  readonly isRemoved?: boolean;
  /** The latest raft term that this member has seen. */
  readonly term: number;
  /** Kills the member, keeping its data. Does nothing if it is not running. */
  kill(): Promise<void>;
  /** Stops the member gracefully, like SIGTERM. A leader transfers leadership first. */
  stop(): Promise<void>;
  /** Restarts the member. Does nothing if it is already running. */
  start(options?: { readonly initialClusterState?: "new" | "existing" }): Promise<void>;
  /** Kills the member and erases its data, like `ClusterMember.wipe`. */
  wipe?(): Promise<void>;
  /** Pauses the member, like SIGSTOP. */
  pause(): void;
  resume(): void;
  /** Transfers leadership to this member. Rejects if that is not possible. */
  moveLeader(): Promise<void>;
}

/** The built-in etcd, whose life cycle the cluster manages. */
export interface ManagedEtcd {
  /** The members. Undefined for a single-member etcd. */
  readonly members?: readonly ManagedMember[];
  /**
   * Creates a client that sees all committed entries, even while some members are down or
   * partitioned. Only available with several members.
   */
  observe?(): ClosableEtcdClient;
  /**
   * Reports each change of the election keys, in order, until etcd is closed. Real etcd processes
   * provide this instead of `observe`.
   */
  followElection?(listener: (event: WatchEvent) => void): void;
  /** Returns each member's copy of the data. Only a simulated etcd supports this. */
  replicas?(): readonly EtcdReplica[];
  readonly endpoint: EtcdEndpoint;
  /**
   * Direct access to the data. Undefined in a simulation and while etcd is down. It is read-only
   * with several members.
   */
  readonly store?: EtcdStore | undefined;
  /** Returns a lease's remaining TTL in milliseconds, or undefined if it has expired. */
  leaseRemainingMs(lease: bigint): number | undefined;
  /** Stops etcd abruptly, keeping its data. Does nothing if it is already stopped. */
  stop(): Promise<void>;
  /** Restarts etcd with its data. Does nothing if it is already running. */
  start(): Promise<void>;
  /**
   * Stops a single-member etcd gracefully, like SIGTERM. Resolves when it has exited, which `stop`
   * brings forward. Default: `stop`.
   */
  terminate?(): Promise<void>;
  /** Pauses a running single-member etcd, like SIGSTOP. */
  pause?(): void | Promise<void>;
  resume?(): void | Promise<void>;
  /** Erases the data of the stopped etcd, with all its members. It then starts as a new cluster. */
  wipe?(): Promise<void>;
  /** Makes the next start load this dump. Throws a FaultError if the dump is invalid. */
  loadOnNextStart?(dump: string): void;
  /** Makes etcd reject or delay requests. */
  injectFault(fault: RpcFault): Undo | Promise<Undo>;
  /** Shuts etcd down permanently. */
  close(): Promise<void>;
}

/** Options for an etcd client. */
export interface ClientOptions {
  /** Whether watches fail when their member has no leader, as with Go's `WithRequireLeader`. */
  readonly requireLeader?: boolean;
  /** How long a call waits for a connection, in milliseconds. Default: 10,000. */
  readonly dialTimeoutMs?: number;
}

/** Connects the named client to an etcd member. */
export type ConnectEtcd = (
  client: string,
  options: ClientOptions & { readonly member: string },
) => ClosableEtcdClient;

/** An etcd client that the caller must close. */
export interface ClosableEtcdClient extends EtcdClient {
  close(): void;
}
