import type { AccessRules } from "../../api/http/access-control.ts";
import type { EtcdUrl } from "./etcd-url.ts";

/** The parts of etcd's configuration that have an effect in leaderlab. */
export interface EtcdConfig {
  /** The number of members to start in this process. */
  readonly members: number;
  /** A file to write once clients can connect, or empty for none. */
  readonly readyFile: string;
  /** The port of the control API, or empty for none. */
  readonly control: string;
  readonly name: string;
  readonly dataDir: string;
  /**
   * Whether to load a real etcd's state from `dataDir`. This is false for the default directory,
   * which may be left over from running a real etcd in the same working directory.
   */
  readonly readsDataDir: boolean;
  readonly listenClientUrls: readonly EtcdUrl[];
  /** If set, HTTP is served on these URLs and `listenClientUrls` serves only gRPC. */
  readonly listenClientHttpUrls: readonly EtcdUrl[];
  readonly listenMetricsUrls: readonly EtcdUrl[];
  readonly listenPeerUrls: readonly string[];
  readonly advertiseClientUrls: readonly string[];
  readonly peerUrls: readonly string[];
  readonly cluster: ClusterConfig;
  readonly maxTxnOps: number;
  /** The backend quota. 0 selects etcd's default, and a negative value disables the quota. */
  readonly quotaBytes: number;
  readonly maxLearners: number;
  readonly hasStrictReconfigCheck: boolean;
  /** Whether the state survives a graceful stop. */
  readonly snapshotOnExit: boolean;
  readonly maxRequestBytes: number;
  readonly maxConcurrentStreams: number;
  /** The shortest lease that etcd grants: 1.5 election timeouts, rounded up to whole seconds. */
  readonly minLeaseTtlSeconds: number;
  readonly heartbeatIntervalMs: number;
  readonly electionTimeoutMs: number;
  readonly watchProgressIntervalMs: number;
  readonly keepalive: KeepaliveConfig;
  readonly autoCompaction: { readonly mode: string; readonly retention: string };
  /** Whether JSON is served under /v3. */
  readonly hasGateway: boolean;
  /** Whether /metrics includes the duration of calls. */
  readonly hasExtensiveMetrics: boolean;
  /** The CORS and host allow lists. */
  readonly access: AccessRules;
  readonly authToken: string;
  readonly authTokenTtlSeconds: number;
  readonly bcryptCost: number;
  readonly tls: TlsConfig;
}

/** The bootstrap settings, from the --initial-cluster flags. */
export interface ClusterConfig {
  readonly token: string;
  /** The member list, as `name=url,name=url`. */
  readonly initial: string;
  readonly state: string;
}

/** The gRPC keepalive settings. The server sends no pings if the interval or the timeout is 0. */
export interface KeepaliveConfig {
  /** A client that pings more often is disconnected. */
  readonly minPingIntervalMs: number;
  readonly intervalMs: number;
  readonly timeoutMs: number;
}

/** The TLS settings for client ports. */
export interface TlsConfig {
  readonly isAuto: boolean;
  readonly selfSignedValidityYears: number;
  readonly certFile: string;
  readonly keyFile: string;
  readonly clientCertFile: string;
  readonly clientKeyFile: string;
  readonly trustedCaFile: string;
  readonly clientCertAuth: boolean;
  /** The certificate revocation list, which is reread for each connection. */
  readonly crlFile: string;
  readonly allowedHostnames: readonly string[];
  readonly allowedCommonNames: readonly string[];
  /** `TLS1.2`, `TLS1.3`, or empty. */
  readonly minVersion: string;
  readonly maxVersion: string;
  /** Cipher suites, by their Go names. */
  readonly cipherSuites: readonly string[];
}
