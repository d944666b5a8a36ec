import type { Deadline } from "../common/deadline-queue.ts";
import type { ByteString, LeaseId } from "../common/requests.ts";

/** A lease. Its keys are deleted at a deadline that each keep-alive postpones. */
export interface Lease {
  readonly id: LeaseId;
  /** The granted TTL; each keep-alive starts it again. */
  readonly grantedTtlSeconds: number;
  /** The keys that are deleted with the lease. */
  readonly keys: Set<ByteString>;
}

/** A lease's entry in the expiry queue. */
export type LeaseDeadline = Deadline<Lease>;

/**
 * A lease as a plain value. Its keys are not listed, because each key's latest record holds the
 * lease id.
 */
export interface LeaseState {
  readonly id: LeaseId;
  readonly grantedTtlSeconds: number;
  /** The remaining time when the state was exported. */
  readonly remainingMs: number;
}

/**
 * Controls whether a replica tracks lease deadlines. Only the leader does. A standalone store
 * always does.
 */
export interface LeaseCounter {
  /** Starts tracking, and gives each lease its full TTL plus `extraMs`. Mirrors: lessor.Promote. */
  count(extraMs: number): void;
  /** Stops tracking, so that no lease expires here. Mirrors: lessor.Demote. */
  stopCounting(): void;
  /** Returns up to `limit` expired leases that have not been revoked yet, oldest first. */
  expiredIds(limit: number): LeaseId[];
  /** Returns when a lease expires, or undefined if it does not exist or is not being tracked. */
  expiryMs(id: LeaseId): number | undefined;
}
