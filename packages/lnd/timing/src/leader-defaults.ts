import type { TimingSettings } from "./timing-settings.ts";

/** lnd's defaults for `--cluster.leader-session-ttl` and `--healthcheck.leader.*`. */
export const leaderDefaults: Pick<TimingSettings, "ttlSeconds" | "leaderCheck"> = {
  ttlSeconds: 90,
  leaderCheck: { intervalMs: 60_000, attempts: 1, timeoutMs: 5000, backoffMs: 5000 },
};

/** The default session TTL of etcd's Go client, which applies if lnd's setting is 0 or less. */
const clientTtlSeconds = 60;

/** Returns the TTL that a node requests for a given `--cluster.leader-session-ttl`. */
export function sessionTtlSeconds(setting: number): number {
  return setting > 0 ? setting : clientTtlSeconds;
}
