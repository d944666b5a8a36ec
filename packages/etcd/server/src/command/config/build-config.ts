import { computeMinLeaseTtl } from "../../common/min-lease-ttl.ts";
import type { EtcdConfig, TlsConfig } from "./etcd-config.ts";
import type { Settings } from "./settings.ts";

const defaultCluster = "default=http://localhost:2380";

/** Builds the configuration from settings that have been validated. */
export function buildConfig(settings: Settings): EtcdConfig {
  const name = settings.text("name");
  const peerUrls = settings.urls("initial-advertise-peer-urls").map((url) => url.text);
  const heartbeatIntervalMs = settings.number("heartbeat-interval");
  const electionTimeoutMs = settings.number("election-timeout");
  return {
    members: settings.number("members"),
    readyFile: settings.text("ready-file"),
    control: settings.text("control"),
    name,
    dataDir: settings.text("data-dir") || `${name}.etcd`,
    readsDataDir: settings.text("data-dir") !== "" || settings.flag("snapshot-on-exit"),
    listenClientUrls: settings.urls("listen-client-urls"),
    listenClientHttpUrls: settings.urls("listen-client-http-urls"),
    listenMetricsUrls: settings.urls("listen-metrics-urls"),
    listenPeerUrls: settings.urls("listen-peer-urls").map((url) => url.text),
    advertiseClientUrls: settings.urls("advertise-client-urls").map((url) => url.text),
    peerUrls,
    cluster: {
      token: settings.text("initial-cluster-token"),
      initial: initialCluster(settings, name, peerUrls),
      state: settings.text("initial-cluster-state"),
    },
    maxTxnOps: settings.number("max-txn-ops"),
    quotaBytes: settings.number("quota-backend-bytes"),
    maxLearners: settings.number("max-learners"),
    hasStrictReconfigCheck: settings.flag("strict-reconfig-check"),
    snapshotOnExit: settings.flag("snapshot-on-exit"),
    maxRequestBytes: settings.number("max-request-bytes"),
    maxConcurrentStreams: settings.number("max-concurrent-streams"),
    minLeaseTtlSeconds: computeMinLeaseTtl(heartbeatIntervalMs, electionTimeoutMs),
    heartbeatIntervalMs,
    electionTimeoutMs,
    watchProgressIntervalMs: settings.number(settings.current("watch-progress-notify-interval")),
    keepalive: {
      minPingIntervalMs: minPingIntervalMs(settings.number("grpc-keepalive-min-time")),
      intervalMs: settings.number("grpc-keepalive-interval"),
      timeoutMs: settings.number("grpc-keepalive-timeout"),
    },
    autoCompaction: {
      mode: settings.text("auto-compaction-mode"),
      retention: settings.text("auto-compaction-retention") || "0",
    },
    hasGateway: settings.flag("enable-grpc-gateway"),
    hasExtensiveMetrics: settings.text("metrics") === "extensive",
    access: { cors: settings.list("cors"), hostWhitelist: settings.list("host-whitelist") },
    authToken: settings.text("auth-token"),
    authTokenTtlSeconds: settings.number("auth-token-ttl"),
    bcryptCost: settings.number("bcrypt-cost"),
    tls: tlsConfig(settings),
  };
}

/**
 * Returns --initial-cluster. If the flag has its default value, it is derived from --name. Mirrors:
 * etcd embed UpdateDefaultClusterFromName.
 */
function initialCluster(settings: Settings, name: string, peerUrls: readonly string[]): string {
  const value = settings.text("initial-cluster");
  if (name === "default" || value !== defaultCluster) return value;
  return peerUrls.map((url) => `${name}=${url}`).join(",");
}

/**
 * Falls back to grpc-go's default of 5 minutes when the flag is 0. Mirrors: grpc-go
 * defaultMinPingInterval.
 */
function minPingIntervalMs(flagMs: number): number {
  return flagMs > 0 ? flagMs : 300_000;
}

function tlsConfig(settings: Settings): TlsConfig {
  return {
    isAuto: settings.flag("auto-tls"),
    selfSignedValidityYears: settings.number("self-signed-cert-validity"),
    certFile: settings.text("cert-file"),
    keyFile: settings.text("key-file"),
    clientCertFile: settings.text("client-cert-file"),
    clientKeyFile: settings.text("client-key-file"),
    trustedCaFile: settings.text("trusted-ca-file"),
    clientCertAuth: settings.flag("client-cert-auth"),
    crlFile: settings.text("client-crl-file"),
    allowedHostnames: settings.list("client-cert-allowed-hostname"),
    allowedCommonNames: settings.list("client-cert-allowed-cn"),
    minVersion: settings.text("tls-min-version"),
    maxVersion: settings.text("tls-max-version"),
    cipherSuites: settings.list("cipher-suites"),
  };
}
