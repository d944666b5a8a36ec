/** The settings that determine how long a failover or a split brain can last. */
export interface TimingSettings {
  /** The value of `--cluster.leader-session-ttl`. */
  readonly ttlSeconds: number;
  /** The values of `--healthcheck.leader.*`. With 0 attempts the leader never checks. */
  readonly leaderCheck: LeaderCheck;
  /** The readiness probe or proxy health check that decides where traffic goes. */
  readonly probe: ProbeSettings;
  /** The time from winning the election to SERVER_ACTIVE, with automatic unlocking. */
  readonly takeover: { readonly minMs: number; readonly maxMs: number };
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

/**
 * The time from winning the election to SERVER_ACTIVE: 0.2 s with the fast password hashing of
 * lnd's integration tests, and 2 s with production hashing on a small machine.
 */
export const defaultTakeover = { minMs: 200, maxMs: 2000 } as const;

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
