/** The raft timers of a member, in milliseconds. */
export interface RaftTiming {
  /** Interval between raft ticks and leader heartbeats. Default 100. Mirrors: --heartbeat-interval. */
  readonly heartbeatMs?: number | undefined;
  /** Minimum time without a leader before an election. Default 1000. Mirrors: --election-timeout. */
  readonly electionTimeoutMs?: number | undefined;
}

/** The intervals and timeouts that etcd derives from a `RaftTiming`. */
export interface Timeouts {
  readonly tickMs: number;
  readonly electionTicks: number;
  /** The election timeout, rounded down to whole ticks. */
  readonly electionMs: number;
  /** The server-side timeout of a request. Mirrors: ServerConfig.ReqTimeout. */
  readonly requestMs: number;
}

/** Applies etcd's defaults and derives the remaining timeouts. */
export function resolveTimeouts(timing: RaftTiming = {}): Timeouts {
  const { heartbeatMs: tickMs = 100, electionTimeoutMs = 1000 } = timing;
  const electionTicks = Math.floor(electionTimeoutMs / tickMs);
  const electionMs = electionTicks * tickMs;
  return { tickMs, electionTicks, electionMs, requestMs: 5000 + 2 * electionMs };
}

/** The server-side request timeout with the default election timeout: 7 seconds. */
export const requestMs = resolveTimeouts().requestMs;

/** A peer connection is closed after this long without progress. Mirrors: rafthttp's ConnReadTimeout. */
export const connectionMs = 5000;
