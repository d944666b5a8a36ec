import { lndCosts } from "./lnd-costs.ts";

/** The settings that determine how long a failover or a split brain can last. */
export interface TimingSettings {
  /** The value of `--cluster.leader-session-ttl`. */
  readonly ttlSeconds: number;
  /** The values of `--healthcheck.leader.*`. With 0 attempts the leader never checks. */
  readonly leaderCheck: LeaderCheck;
  /** The readiness probe or proxy health check that decides where traffic goes. */
  readonly probe: ProbeSettings;
  /** The time from winning the election to SERVER_ACTIVE, with automatic unlocking and a nearby etcd. */
  readonly takeover: { readonly minMs: number; readonly maxMs: number };
  /**
   * The longest shutdown of a partitioned leader, in milliseconds. It is raised to that of a node
   * without channels. Default: the longest that we measured, 200 s, or 5 s with Postgres.
   */
  readonly shutdownMs?: number;
  /** The round trip between the nodes and etcd, in milliseconds. Default: 0, for a nearby etcd. */
  readonly etcdLatencyMs?: number;
  /** Where lnd keeps its data. Postgres is taken to be nearby and reachable. Default: etcd. */
  readonly database?: "etcd" | "postgres";
  /** Whether lnd runs under the watchdog. Postgres is then taken to be fenced. Default: false. */
  readonly watchdog?: boolean;
  /**
   * Whether the watchdog revokes the lease of an lnd that has exited. It counts only with Postgres.
   * `leaderCheck` must include the timeout that the watchdog then sets. Default: false.
   */
  readonly handover?: boolean;
}

/** The health check with which a leader verifies in etcd that it still leads. */
export interface LeaderCheck {
  readonly intervalMs: number;
  readonly attempts: number;
  readonly timeoutMs: number;
  readonly backoffMs: number;
}

/** The settings of a Kubernetes probe. */
export interface ProbeSettings {
  readonly periodMs: number;
  readonly timeoutMs: number;
  readonly failureThreshold: number;
  readonly successThreshold: number;
}

/** Kubernetes' defaults for a probe. */
export const defaultProbe: ProbeSettings = {
  periodMs: 10_000,
  timeoutMs: 1000,
  failureThreshold: 3,
  successThreshold: 1,
};

/** The longest round trip to etcd that the formulas and the search cover, in milliseconds. */
export const maxEtcdLatencyMs = 500;

/** Bounds on the fastest release's takeover time, excluding key derivation, in milliseconds. */
const takeoverWork = { minMs: 500, maxMs: 600 } as const;
/** The same bounds for the newest release, which is the slowest. Both assume 1 ms per etcd call. */
const newestWork = { minMs: 2550, maxMs: 2600 } as const;

/** The time from winning the election to SERVER_ACTIVE with a nearby etcd, in the fastest and the slowest release. */
export const defaultTakeover = {
  minMs: takeoverWork.minMs + lndCosts.kdfMs,
  maxMs: newestWork.maxMs + lndCosts.kdfMs,
} as const;

/** Returns the range for a node whose longest takeover is known. */
export function takeoverUpTo(maxMs: number): TimingSettings["takeover"] {
  return { minMs: Math.min(defaultTakeover.minMs, maxMs), maxMs };
}

/** Returns how many sequential calls to etcd a node makes while it takes over and stops. */
export function etcdRoundTrips({ database }: Pick<TimingSettings, "database">) {
  // With Postgres, a successor only gets a watch event and reads the keys, and a leader only resigns.
  if (database === "postgres") return { minTakeover: 1.5, maxTakeover: 2, serverStart: 0, stop: 2 };
  const { takeover, serverStartRoundTrips, stopRoundTrips } = lndCosts;
  return {
    // The count varies a little with how the standby learns of its election.
    minTakeover: takeover.fastest.roundTrips - 2,
    maxTakeover: takeover.slowest.roundTrips + 4,
    serverStart: serverStartRoundTrips - 2,
    stop: stopRoundTrips,
  };
}

/** Returns the shortest and longest takeover, including its sequential calls to etcd. */
export function takeoverRange({
  takeover,
  etcdLatencyMs = 0,
  ...rest
}: Pick<TimingSettings, "takeover" | "etcdLatencyMs" | "database">) {
  const { minTakeover, maxTakeover } = etcdRoundTrips(rest);
  return {
    minMs: Math.max(takeoverWork.minMs, takeover.minMs) + minTakeover * etcdLatencyMs,
    maxMs: Math.max(takeoverWork.maxMs, takeover.maxMs) + maxTakeover * etcdLatencyMs,
  };
}

/**
 * Returns the key derivation time that makes a simulated takeover match one end of its range. It
 * names an older release only if the newest makes too many calls to be that fast.
 */
export function planTakeover(
  { takeover, etcdLatencyMs = 0 }: Pick<TimingSettings, "takeover" | "etcdLatencyMs">,
  end: "minMs" | "maxMs",
): { readonly kdfMs: number; readonly lndVersion?: string } {
  if (takeover[end] >= newestWork[end] && (end === "maxMs" || etcdLatencyMs === 0))
    return { kdfMs: takeover[end] - newestWork[end] };
  const { lndVersion } = lndCosts.takeover.fastest;
  return { kdfMs: Math.max(0, takeover[end] - takeoverWork[end]), lndVersion };
}

/** The parts of a failover that cannot be configured. */
export const fixedTimes = {
  /** The shortest TTL that etcd grants with its default election timeout. */
  minTtlSeconds: 2,
  /** How often etcd checks for expired leases. */
  expiryTickMs: 500,
  /** The granularity at which etcd's Go client sends keep-alives. */
  keepAliveTickMs: 500,
  /** lnd's timeout for a database call. Its shutdown waits for reads in progress. */
  databaseTimeoutMs: 30_000,
  /** lnd's timeout for resigning. */
  resignTimeoutMs: 5000,
  /** The duration of a graceful shutdown while etcd is healthy. */
  stopMs: 100,
} as const;

/**
 * The longest shutdown of a partitioned node without channels, whose data is in etcd. Stopping the
 * server waits for a database read, then the shutdown waits for client calls that have just begun
 * to read their macaroon, and then it resigns. No simulated node takes longer.
 */
export const simulatedShutdownMs = 2 * fixedTimes.databaseTimeoutMs + fixedTimes.resignTimeoutMs;

/**
 * How long a partitioned leader takes to shut down, by database: without channels, and at most in
 * our runs of real lnd during payments (docs/evidence.md). With Postgres, only resigning hangs.
 */
const shutdowns = {
  etcd: { minMs: simulatedShutdownMs, measuredMs: 200_000 },
  postgres: { minMs: fixedTimes.resignTimeoutMs, measuredMs: fixedTimes.resignTimeoutMs },
} as const;

/** Returns the longest shutdown of a partitioned leader: the user's measurement, or else ours. */
export function partitionedShutdownMs({
  database = "etcd",
  shutdownMs = shutdowns[database].measuredMs,
}: Pick<TimingSettings, "database" | "shutdownMs">): number {
  return Math.max(shutdowns[database].minMs, shutdownMs);
}

/** Returns the settings with a simulated node's shutdown, so that their bounds are those of a simulated run. */
export function withSimulatedShutdown(settings: TimingSettings): TimingSettings {
  return { ...settings, shutdownMs: shutdowns[settings.database ?? "etcd"].minMs };
}
