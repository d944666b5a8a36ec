import type { LeaseState } from "./lease.ts";

/** etcd's default for --election-timeout. */
const defaultElectionTimeoutMs = 1000;

/**
 * Returns leases as they are after a restart. etcd does not persist elapsed lease time, so each
 * gets its full TTL plus one election timeout. A 10 s lease with 4 s left has 11 s after the
 * restart.
 *
 * Mirrors: lessor.Promote in etcd server/lease/lessor.go. Deviates: more than 1000 leases that
 * expire together are not spread over several seconds.
 */
export function promoteLeases(
  leases: readonly LeaseState[],
  electionTimeoutMs: number = defaultElectionTimeoutMs,
): LeaseState[] {
  return leases.map((lease) => ({
    ...lease,
    remainingMs: lease.grantedTtlSeconds * 1000 + electionTimeoutMs,
  }));
}
