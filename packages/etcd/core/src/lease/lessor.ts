import type { LeaseKeys } from "../auth/access.ts";
import { DeadlineQueue } from "../common/deadline-queue.ts";
import { EtcdError } from "../common/errors.ts";
import type { CurrentTime } from "../common/monotonic-time.ts";
import { type ByteString, type LeaseId, noLease } from "../common/requests.ts";
import type { LeaseGrantResponse, LeaseTimeToLiveResponse } from "../common/responses.ts";
import type { LeaseAttachments } from "../mvcc/write-txn.ts";
import type { Lease, LeaseCounter, LeaseDeadline, LeaseState } from "./lease.ts";

/** The longest TTL that etcd grants: some 285 years, far from overflowing its clock. */
const maxTtlSeconds = 9_000_000_000;

/** The maximum number of attempts to generate an unused id. */
const maxIdAttempts = 16;

export interface LessorOptions {
  /** A shorter TTL is raised to this. */
  readonly minTtlSeconds: number;
  /** Generates an id; bits above 63 are dropped. */
  readonly nextId: () => LeaseId;
  readonly time: CurrentTime;
  /** Whether deadlines are tracked from the start. Default true. See `count`. */
  readonly tracksDeadlines?: boolean;
}

/**
 * Tracks leases, their deadlines and the keys attached to them. It has no access to the store, so the caller must
 * delete a lease's keys when the lease ends.
 *
 * Example: grant 7 for 10 s at 0, grant 8 for 4 s at 1, keep 8 alive at 3:
 *
 *     order of expiry  [7 at 10]  →  [8 at 5, 7 at 10]  →  [8 at 7, 7 at 10]
 *
 * Mirrors: lessor in etcd server/lease/lessor.go. Deviates: a lease ends exactly at its deadline, not up to half a
 * second later.
 */
export class Lessor implements LeaseAttachments, LeaseKeys, LeaseCounter {
  readonly #options: LessorOptions;
  readonly #leases = new Map<LeaseId, LeaseDeadline>();
  readonly #byExpiry = new DeadlineQueue<Lease>();
  #tracksDeadlines: boolean;

  constructor(options: LessorOptions) {
    this.#options = options;
    this.#tracksDeadlines = options.tracksDeadlines ?? true;
  }

  count(extraMs: number): void {
    this.#tracksDeadlines = true;
    for (const deadline of this.#leases.values()) {
      this.#byExpiry.move(deadline, this.#computeExpiry(deadline.item) + extraMs);
    }
  }

  stopCounting(): void {
    this.#tracksDeadlines = false;
    for (const deadline of this.#leases.values()) this.#byExpiry.move(deadline, Infinity);
  }

  expiredIds(limit: number): LeaseId[] {
    if (this.expired === undefined) return [];
    const ids = this.ids().slice(0, limit);
    return ids.filter((id) => this.remainingMs(id) === 0);
  }

  expiryMs(id: LeaseId): number | undefined {
    return this.#tracksDeadlines ? this.#leases.get(id)?.dueMs : undefined;
  }

  get size(): number {
    return this.#leases.size;
  }

  /** When the next lease expires. */
  get nextExpiryMs(): number | undefined {
    return this.#byExpiry.peek()?.dueMs;
  }

  /**
   * The id of the lease that expired first, if any. Ties go to the lease that was granted first.
   */
  get expired(): LeaseId | undefined {
    const first = this.#byExpiry.peek();
    return first && first.dueMs <= this.#options.time.nowMs ? first.item.id : undefined;
  }

  has(id: LeaseId): boolean {
    return this.#leases.has(id);
  }

  /** Grants a lease; for the id 0n, one is generated. Throws `leaseTtlTooLarge` and `leaseExists`. */
  grant(requestedId: LeaseId, requestedTtlSeconds: number): LeaseGrantResponse {
    if (requestedTtlSeconds > maxTtlSeconds) throw new EtcdError("leaseTtlTooLarge");
    const id = requestedId === noLease ? this.#generateId() : requestedId;
    if (this.#leases.has(id)) throw new EtcdError("leaseExists");
    const ttlSeconds = Math.max(requestedTtlSeconds, this.#options.minTtlSeconds);
    const lease: Lease = { id, grantedTtlSeconds: ttlSeconds, keys: new Set() };
    this.#leases.set(id, this.#byExpiry.add(this.#computeExpiry(lease), lease));
    return { id, ttlSeconds };
  }

  /** Renews a lease and returns its TTL in seconds; 0 for a lease that does not exist. */
  renew(id: LeaseId): number {
    const deadline = this.#leases.get(id);
    if (deadline === undefined) return 0;
    this.#byExpiry.move(deadline, this.#computeExpiry(deadline.item));
    return deadline.item.grantedTtlSeconds;
  }

  /** The keys on a lease, ascending. Throws `leaseNotFound`. */
  sortedLeaseKeys(id: LeaseId): readonly ByteString[] {
    const deadline = this.#leases.get(id);
    if (deadline === undefined) throw new EtcdError("leaseNotFound");
    return sortedKeys(deadline.item);
  }

  attachedKeys(id: LeaseId): Iterable<ByteString> | undefined {
    return this.#leases.get(id)?.item.keys;
  }

  /** Ends a lease; the caller deletes its keys. */
  end(id: LeaseId): void {
    const deadline = this.#leases.get(id);
    if (deadline === undefined) return;
    this.#leases.delete(id);
    this.#byExpiry.remove(deadline);
  }

  /** Returns a lease's remaining TTL in whole seconds, which is -1 if it does not exist. */
  timeToLive(id: LeaseId, withKeys: boolean): LeaseTimeToLiveResponse {
    const deadline = this.#leases.get(id);
    if (deadline === undefined) return { id, ttlSeconds: -1, grantedTtlSeconds: 0, keys: [] };
    return {
      id,
      ttlSeconds: Math.floor(this.#remainingMs(deadline) / 1000),
      grantedTtlSeconds: deadline.item.grantedTtlSeconds,
      keys: withKeys ? sortedKeys(deadline.item) : [],
    };
  }

  /** Returns a lease's exact remaining time, or undefined if it does not exist. */
  remainingMs(id: LeaseId): number | undefined {
    const deadline = this.#leases.get(id);
    return deadline && this.#remainingMs(deadline);
  }

  /** Lists all leases in order of expiry. */
  ids(): LeaseId[] {
    return this.#byExpiry.inOrder().map((lease) => lease.id);
  }

  /** All leases as plain values, in the order of their grant. */
  export(): LeaseState[] {
    return [...this.#leases.values()].map((deadline) => ({
      id: deadline.item.id,
      grantedTtlSeconds: deadline.item.grantedTtlSeconds,
      remainingMs: this.#tracksDeadlines
        ? this.#remainingMs(deadline)
        : deadline.item.grantedTtlSeconds * 1000,
    }));
  }

  /** Replaces all leases; no keys are attached to them yet. */
  restore(leases: readonly LeaseState[]): void {
    for (const deadline of this.#leases.values()) this.#byExpiry.remove(deadline);
    this.#leases.clear();
    for (const { id, grantedTtlSeconds, remainingMs } of leases) {
      const dueMs = this.#tracksDeadlines ? this.#options.time.nowMs + remainingMs : Infinity;
      const lease: Lease = { id, grantedTtlSeconds, keys: new Set() };
      this.#leases.set(id, this.#byExpiry.add(dueMs, lease));
    }
  }

  attach(id: LeaseId, key: ByteString): void {
    this.#leases.get(id)?.item.keys.add(key);
  }

  detach(id: LeaseId, key: ByteString): void {
    this.#leases.get(id)?.item.keys.delete(key);
  }

  #remainingMs(deadline: LeaseDeadline): number {
    return Math.max(0, deadline.dueMs - this.#options.time.nowMs);
  }

  #computeExpiry(lease: Lease): number {
    if (!this.#tracksDeadlines) return Infinity;
    return this.#options.time.nowMs + lease.grantedTtlSeconds * 1000;
  }

  #generateId(): LeaseId {
    for (let attempt = 0; attempt < maxIdAttempts; attempt++) {
      const id = BigInt.asUintN(63, this.#options.nextId());
      if (id !== noLease && !this.#leases.has(id)) return id;
    }
    throw new EtcdError("leaseExists");
  }
}

function sortedKeys(lease: Lease): ByteString[] {
  return [...lease.keys].sort();
}
