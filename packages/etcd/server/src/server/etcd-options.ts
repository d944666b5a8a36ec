import type { Clock, Random } from "@leaderlab/clock";
import type { Etcd } from "@leaderlab/etcd-core";
import type { HistoryLimits } from "@leaderlab/rpc";
import type { AuthOptions } from "../api/auth/create-auth.ts";
import type { AccessRules } from "../api/http/access-control.ts";
import type { ListenAddress } from "../api/listeners/listeners.ts";
import type { ClientUrlMapper } from "../api/services/cluster.ts";
import type { Log } from "../common/log.ts";
import type { AutoCompaction } from "../storage/auto-compactor.ts";

/** Options for `startEtcd`. */
export interface EtcdOptions extends AuthOptions {
  /** The etcd version to simulate. Only "3.6" is available. */
  readonly version?: string;
  /**
   * etcd's own flags for limits, timing, compaction and auth, such as `--max-txn-ops=16384`.
   * Addresses, TLS and files are set by the options below.
   */
  readonly flags?: readonly string[];
  /**
   * The server's clock: "real" (the default), "virtual", which moves only when it is advanced, or a
   * clock of your own, for example one that several servers share.
   */
  readonly clock?: Clock | "real" | "virtual";
  /** The source of randomness. Default: the system's. */
  readonly random?: Random;
  /** A seed to use instead of `random`. It makes lease ids and fault rates repeatable. */
  readonly seed?: number;
  /** Starts a raft cluster of 1 to 7 members and returns an `EtcdCluster`. Default: a standalone server. */
  readonly members?: number;
  /** With `members`, the port of each member. Default: consecutive ports from `port`, or free ones. */
  readonly ports?: readonly number[];
  /** The client port, without TLS. Default: 0, which picks a free port. */
  readonly port?: number;
  /** The address to bind. Default: 127.0.0.1. */
  readonly host?: string;
  /**
   * Addresses to listen on instead of `host` and `port`, for TLS, Unix sockets or a metrics port.
   * With `members`, pass one TCP address per member for each kind of traffic, or only the first
   * member's for consecutive ports.
   */
  readonly listen?: readonly ListenAddress[];
  /** Limits for the request history, or false to disable it. Default: 10,000 messages and 16 MiB. */
  readonly history?: HistoryLimits | false;
  /** The member's name. Default: "default". */
  readonly name?: string;
  /** The client URLs in the member list; with `members`, one per member. Default: the listen URLs. */
  readonly advertiseClientUrls?: readonly string[];
  /** The peer URLs in the member list, which determine the member id. Default: http://localhost:2380. */
  readonly peerUrls?: readonly string[];
  /** The token from which member and cluster ids are derived. Default: "etcd-cluster". */
  readonly clusterToken?: string;
  /** The maximum number of operations in a transaction. Default: 128. lnd needs 16384. */
  readonly maxTxnOps?: number;
  /** The backend quota, capped to what fits in V8's heap. Default, or 0: 2 GiB. Negative: no quota. */
  readonly quotaBytes?: number;
  /** The maximum number of learners. Default: 1. */
  readonly maxLearners?: number;
  /** With `members`, rejects membership changes that could lose the quorum. Default: true. */
  readonly hasStrictReconfigCheck?: boolean;
  /**
   * A snapshot file, in the format of `etcdctl snapshot save`, that is loaded at startup if it exists
   * and overwritten by `stop`. If another server is using it, startup waits for up to 10 seconds, or
   * until `startSignal` aborts. Default: the state is not saved.
   */
  readonly stateFile?: string;
  /** Aborts startup while it waits for the `stateFile` lock or, with `members`, for the first leader. */
  readonly startSignal?: AbortSignal;
  /**
   * The data directory of a stopped real etcd, or one made by `etcdutl snapshot restore`. It is loaded
   * if `stateFile` does not exist yet, and is never modified. Default: the directory of `stateFile`.
   */
  readonly dataDir?: string;
  /** The maximum size of a request. Default: 1.5 MiB. */
  readonly maxRequestBytes?: number;
  /** The maximum number of concurrent calls on one connection. */
  readonly maxConcurrentStreams?: number;
  /** The shortest lease that is granted. Default: 2, or with `members` 1.5 election timeouts. */
  readonly minLeaseTtlSeconds?: number;
  /** The raft election timeout. After a restart or an election, leases get this much extra time. Default: 1000. */
  readonly electionTimeoutMs?: number;
  /** With `members`, the interval between the leader's heartbeats. Default: 100. */
  readonly heartbeatIntervalMs?: number;
  /** The interval of progress notifications for watchers that ask for them. Default: 10 minutes. */
  readonly watchProgressIntervalMs?: number;
  /** How long a gRPC connection may be idle before the server pings it. Default: no pings. */
  readonly keepaliveIntervalMs?: number;
  /** How long to wait for the response to a ping before closing the connection. */
  readonly keepaliveTimeoutMs?: number;
  /** Disconnects a gRPC client that pings more often than this. Default: no limit. */
  readonly minPingIntervalMs?: number;
  /** Compacts the history automatically. Default: never. */
  readonly autoCompaction?: AutoCompaction;
  /** Serves the JSON gateway under /v3. Default: true. */
  readonly hasGateway?: boolean;
  /** Adds gRPC latency histograms to /metrics. Default: false. */
  readonly hasExtensiveMetrics?: boolean;
  /** The CORS and host allow lists. Default: allow all. */
  readonly access?: AccessRules;
  /** The command line that /debug/vars reports. Default: `["etcd"]`. */
  readonly commandLine?: readonly string[];
  /** Receives the server's log entries. Default: they are discarded. */
  readonly log?: Log;
  /** Wraps the store, for example to observe it. The wrapper must behave like the store. */
  readonly wrapCore?: (core: Etcd) => Etcd;
  /**
   * Rewrites the client URLs in member lists for each caller, so that a client behind a proxy keeps
   * using that proxy when it syncs its endpoints. Default: every caller gets the advertised URLs.
   */
  readonly mapClientUrls?: ClientUrlMapper | undefined;
}

/** Options for stopping a server. */
export interface StopOptions {
  /**
   * Sends GOAWAY and gives open calls this long to finish, as etcd does on SIGTERM. Default:
   * connections are cut at once, as in a crash.
   */
  readonly graceMs?: number;
}
