/** The fields of a live lab's snapshot that are needed to track its leases. */
export interface LeaseSnapshot {
  readonly atMs: number;
  readonly queue: readonly { readonly lease: string; readonly leaseRemainingMs: number | null }[];
  readonly isEtcdRunning: boolean;
  readonly members: readonly { readonly name: string; readonly leader: string | null }[];
}

/** A lease's deadline, and the snapshots that reported it. */
export interface LeaseDeadline {
  readonly expiresMs: number;
  readonly firstSeenMs: number;
  readonly lastSeenMs: number;
  /** Whether a keep-alive set this deadline. False for a new lease, or one that etcd has reset. */
  readonly isRenewal: boolean;
}

/** The maximum number of deadlines kept per lease. Only the recent past is drawn. */
const maxDeadlines = 1000;
const maxLeases = 100;

/** Finds the renewals of a live lab's leases. They are not events, so it compares snapshots. */
export class LeaseMonitor {
  readonly #deadlines = new Map<string, LeaseDeadline[]>();
  #previous: LeaseSnapshot | undefined;

  observe(snapshot: LeaseSnapshot, ttlMs: number): void {
    const { atMs, queue } = snapshot;
    const leader = findEtcdLeader(snapshot);
    const previous = this.#previous;
    // etcd resets every lease when it restarts or elects a new leader.
    const isSameLeader = leader !== undefined && previous && findEtcdLeader(previous) === leader;
    this.#previous = snapshot;
    for (const { lease, leaseRemainingMs } of queue) {
      if (leaseRemainingMs === null) continue;
      const deadlines = this.#deadlines.get(lease) ?? [];
      const last = deadlines.at(-1);
      const expiresMs = atMs + leaseRemainingMs;
      // A renewal adds a third of the TTL. Less than half of that is jitter in a busy lab's readings.
      if (last !== undefined && Math.abs(expiresMs - last.expiresMs) < ttlMs / 6) {
        deadlines[deadlines.length - 1] = { ...last, lastSeenMs: atMs };
        continue;
      }
      const isContinuous = last !== undefined && last.lastSeenMs === previous?.atMs;
      const isRenewal = !!isSameLeader && isContinuous && expiresMs > last.expiresMs;
      deadlines.push({ expiresMs, firstSeenMs: atMs, lastSeenMs: atMs, isRenewal });
      if (deadlines.length > maxDeadlines) deadlines.shift();
      // Re-inserting the lease keeps the map in order of use.
      this.#deadlines.delete(lease);
      this.#deadlines.set(lease, deadlines);
    }
    for (const lease of this.#deadlines.keys())
      if (this.#deadlines.size > maxLeases) this.#deadlines.delete(lease);
  }

  /** Marks a gap in the snapshots, so that the next change of a deadline is not taken for a keep-alive. */
  interrupt(): void {
    this.#previous = undefined;
  }

  /** Returns the latest deadline that had been reported by `atMs`. */
  findDeadline(lease: string, atMs: number): LeaseDeadline | undefined {
    return this.#deadlines.get(lease)?.findLast(({ firstSeenMs }) => firstSeenMs <= atMs);
  }
}

/** Returns the member that counts the leases down, or undefined while none does. */
function findEtcdLeader({ members, isEtcdRunning }: LeaseSnapshot): string | undefined {
  if (members.length === 0) return isEtcdRunning ? "etcd" : undefined;
  return members.find(({ name, leader }) => name === leader)?.name;
}
