import type { Clock, Random } from "@leaderlab/clock";
import type { Etcd } from "@leaderlab/etcd-core";
import type { HistoryLimits } from "@leaderlab/rpc";
import type { AuthOptions } from "../api/auth/create-auth.ts";
import type { AccessRules } from "../api/http/access-control.ts";
import type { ListenAddress } from "../api/listeners/listeners.ts";
import type { ClientUrlMapper } from "../api/services/cluster.ts";
import type { Log } from "../common/log.ts";
import type { AutoCompaction } from "../storage/auto-compactor.ts";

/** Options of a server. */
export interface EtcdOptions extends AuthOptions {
  /**
   * "real" (the default), "virtual" (time only changes when it is advanced), or a clock: one that a test controls, or
   * that several servers share.
   */
  readonly clock?: Clock | "real" | "virtual";
  /** Default: the system's randomness. */
  readonly random?: Random;
  /** Instead of `random`: repeatable lease ids, and repeatable randomness for the messages that a fault affects. */
  readonly seed?: number;
  /**
   * Starts an etcd of this many members, 1 to 7, and returns an `EtcdCluster`. Default: a single one, without raft.
   */
  readonly members?: number;
  /** With `members`: the port of each; default: `port` and those after it, or free ones. */
  readonly ports?: readonly number[];
  /** The only port, on `host` (default 127.0.0.1), without TLS; default 0: the system chooses. */
  readonly port?: number;
  readonly host?: string;
  /** Addresses to listen on, instead of `host` and `port`. */
  readonly listen?: readonly ListenAddress[];
  /** How many requests and responses `history` keeps, or false; default 10,000 messages and 16 MiB. */
  readonly history?: HistoryLimits | false;
  /** Default "default". */
  readonly name?: string;
  /** The URLs in the member list, with `members` one for each; default: where it listens. */
  readonly advertiseClientUrls?: readonly string[];
  readonly peerUrls?: readonly string[];
  readonly clusterToken?: string;
  /** Default 128, as in etcd. lnd needs 16384. */
  readonly maxTxnOps?: number;
  /** Default (and 0) 2 GiB, as in etcd; negative: no limit. Never more than V8's heap has room for. */
  readonly quotaBytes?: number;
  /** Default 1, as in etcd. */
  readonly maxLearners?: number;
  /**
   * With `members`: whether a change of members is refused that could leave the cluster without a quorum; default true,
   * as in etcd.
   */
  readonly hasStrictReconfigCheck?: boolean;
  /**
   * A file whose state is loaded at the start, if it exists, and to which `stop` writes the state, in the format of
   * `etcdctl snapshot save`. Default: the state is lost with the server. One server at a time uses it: another one
   * waits until it has stopped, for 10 seconds, or until `startSignal` aborts.
   */
  readonly stateFile?: string;
  /** Ends the wait for a `stateFile` that another server uses, and with `members` that for the first leader. */
  readonly startSignal?: AbortSignal;
  /**
   * The data directory of a real etcd that was stopped, or that `etcdutl snapshot restore` made. The server begins with
   * its state when there is no `stateFile` yet, and changes nothing in it. Default: the folder of `stateFile`.
   */
  readonly dataDir?: string;
  /** Default 1.5 MiB, as in etcd. */
  readonly maxRequestBytes?: number;
  readonly maxConcurrentStreams?: number;
  /** Default 2 seconds, as in etcd with its default timeouts. */
  readonly minLeaseTtlSeconds?: number;
  /** Default 1 second, as in etcd. After a restart every lease has its TTL plus this. */
  readonly electionTimeoutMs?: number;
  /** Interval between the heartbeats of a cluster's leader. Default 100, as in etcd. */
  readonly heartbeatIntervalMs?: number;
  readonly watchProgressIntervalMs?: number;
  /** How long a gRPC connection may be silent before it is pinged; default: never. */
  readonly keepaliveIntervalMs?: number;
  readonly keepaliveTimeoutMs?: number;
  /** A gRPC client that pings more often is disconnected; default: no limit. */
  readonly minPingIntervalMs?: number;
  /** Compacts history automatically; default: never. */
  readonly autoCompaction?: AutoCompaction;
  /** Whether JSON is served under /v3; default true. */
  readonly hasGateway?: boolean;
  /** Whether /metrics includes the duration of calls; default false. */
  readonly hasExtensiveMetrics?: boolean;
  /** Which HTTP requests are allowed; default: all. */
  readonly access?: AccessRules;
  /** The program and its arguments, as reported by /debug/vars; default: only `etcd`. */
  readonly commandLine?: readonly string[];
  readonly log?: Log;
  /** Wraps the store in an observer, which must behave like the store. */
  readonly wrapCore?: (core: Etcd) => Etcd;
  /**
   * Rewrites the client URLs in member lists for each caller, so that a client behind a proxy keeps using that proxy
   * when it syncs its endpoints. Default: every caller gets the advertised URLs.
   */
  readonly mapClientUrls?: ClientUrlMapper | undefined;
  /** @deprecated Use `wrapCore`. */
  readonly dressCore?: (core: Etcd) => Etcd;
}

/** How a server stops. */
export interface StopOptions {
  /**
   * Asks clients to leave by a GOAWAY, and waits this long for open calls to finish, as etcd does at SIGTERM. Default:
   * they are cut at once, as by a crash.
   */
  readonly graceMs?: number;
}
