import type { Deadline } from "../common/deadline-queue.ts";
import type { ByteString, LeaseId } from "../common/requests.ts";

/** Keeps its keys until a deadline that the holder postpones by keeping the lease alive. */
export interface Lease {
  readonly id: LeaseId;
  /** The granted TTL; each keep-alive starts it again. */
  readonly grantedTtlSeconds: number;
  /** The keys that are deleted with the lease. */
  readonly keys: Set<ByteString>;
}

/** A lease's place in the order of expiry. */
export type LeaseDeadline = Deadline<Lease>;

/** A lease as a plain value. Its keys are those whose newest records name it. */
export interface LeaseState {
  readonly id: LeaseId;
  readonly grantedTtlSeconds: number;
  /** What was left of it at the time of the export. */
  readonly remainingMs: number;
}

/** Counts the time of leases. A store that is alone does so by itself, and ends those that run out. */
export interface LeaseCounter {
  /** Lets leases run out, each after its whole TTL and this much more: for a member that was elected. */
  count(extraMs: number): void;
  /** From now on no lease runs out: another member counts them. */
  stopCounting(): void;
  /** At most this many of the leases that have run out and still exist, the first at the front. */
  expiredIds(most: number): LeaseId[];
}
