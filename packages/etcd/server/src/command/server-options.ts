import type { EtcdOptions } from "../server/etcd-options.ts";
import type { EtcdConfig } from "./config/etcd-config.ts";
import { parseRetention } from "./config/parse-retention.ts";

/** Returns the server options that are the same for every member. */
export function serverOptions(config: EtcdConfig): EtcdOptions {
  const { keepalive } = config;
  const autoCompaction = parseRetention(config.autoCompaction);
  return {
    history: false,
    clusterToken: config.cluster.token,
    maxTxnOps: config.maxTxnOps,
    quotaBytes: config.quotaBytes,
    maxLearners: config.maxLearners,
    hasStrictReconfigCheck: config.hasStrictReconfigCheck,
    maxRequestBytes: config.maxRequestBytes,
    maxConcurrentStreams: config.maxConcurrentStreams,
    minLeaseTtlSeconds: config.minLeaseTtlSeconds,
    heartbeatIntervalMs: config.heartbeatIntervalMs,
    electionTimeoutMs: config.electionTimeoutMs,
    watchProgressIntervalMs: config.watchProgressIntervalMs,
    minPingIntervalMs: keepalive.minPingIntervalMs,
    ...(keepalive.intervalMs > 0 &&
      keepalive.timeoutMs > 0 && {
        keepaliveIntervalMs: keepalive.intervalMs,
        keepaliveTimeoutMs: keepalive.timeoutMs,
      }),
    ...(autoCompaction !== undefined && { autoCompaction }),
    hasGateway: config.hasGateway,
    hasExtensiveMetrics: config.hasExtensiveMetrics,
    authToken: config.authToken,
    authTokenTtlSeconds: config.authTokenTtlSeconds,
    bcryptCost: config.bcryptCost,
    access: config.access,
  };
}
