import type { AccessRules } from "../../api/http/access-control.ts";
import type { EtcdUrl } from "./etcd-url.ts";

/** etcd's configuration, as far as it has an effect here. */
export interface EtcdConfig {
  /** How many members are started in this process. */
  readonly members: number;
  /** Written when clients can connect; empty: no file. */
  readonly readyFile: string;
  /** The port of the control; empty for none. */
  readonly control: string;
  readonly name: string;
  readonly dataDir: string;
  /**
   * Whether the state of a real etcd in `dataDir` is read: only when the folder was asked for. The default one may be
   * there because a real etcd was tried in the same place.
   */
  readonly readsDataDir: boolean;
  readonly listenClientUrls: readonly EtcdUrl[];
  /** If given: HTTP is served here and no longer on `listenClientUrls`. */
  readonly listenClientHttpUrls: readonly EtcdUrl[];
  readonly listenMetricsUrls: readonly EtcdUrl[];
  readonly listenPeerUrls: readonly string[];
  readonly advertiseClientUrls: readonly string[];
  readonly peerUrls: readonly string[];
  readonly cluster: ClusterConfig;
  readonly maxTxnOps: number;
  /** 0: etcd's default; negative: no limit. */
  readonly quotaBytes: number;
  readonly maxLearners: number;
  readonly hasStrictReconfigCheck: boolean;
  /** Whether the state survives a graceful stop. */
  readonly snapshotOnExit: boolean;
  readonly maxRequestBytes: number;
  readonly maxConcurrentStreams: number;
  /** One and a half election timeouts in whole seconds, rounded up: etcd grants no shorter lease. */
  readonly minLeaseTtlSeconds: number;
  readonly electionTimeoutMs: number;
  readonly watchProgressIntervalMs: number;
  readonly keepalive: KeepaliveConfig;
  readonly autoCompaction: { readonly mode: string; readonly retention: string };
  /** Whether JSON is served under /v3. */
  readonly hasGateway: boolean;
  /** Whether /metrics includes the duration of calls. */
  readonly hasExtensiveMetrics: boolean;
  /** Which HTTP requests are allowed. */
  readonly access: AccessRules;
  readonly authToken: string;
  readonly authTokenTtlSeconds: number;
  readonly bcryptCost: number;
  readonly tls: TlsConfig;
}

/** The configured cluster; ours has one member. */
export interface ClusterConfig {
  readonly token: string;
  /** `name=url,name=url`, as given or etcd's default. */
  readonly initial: string;
  readonly state: string;
}

/** When silent connections are pinged and how long an answer may take; 0 for either turns it off. */
export interface KeepaliveConfig {
  /** A client that pings more often is disconnected. */
  readonly minPingIntervalMs: number;
  readonly intervalMs: number;
  readonly timeoutMs: number;
}

/** The keys of client ports, and which clients are accepted. */
export interface TlsConfig {
  readonly isAuto: boolean;
  readonly selfSignedValidityYears: number;
  readonly certFile: string;
  readonly keyFile: string;
  readonly clientCertFile: string;
  readonly clientKeyFile: string;
  readonly trustedCaFile: string;
  readonly clientCertAuth: boolean;
  /** Revoked certificates; read for each connection. */
  readonly crlFile: string;
  readonly allowedHostnames: readonly string[];
  readonly allowedCommonNames: readonly string[];
  /** `TLS1.2`, `TLS1.3`, or empty. */
  readonly minVersion: string;
  readonly maxVersion: string;
  /** Go's names. */
  readonly cipherSuites: readonly string[];
}
