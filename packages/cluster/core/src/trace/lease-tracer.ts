import type { TraceChange, TraceWriter } from "./trace-record.ts";
import { decodeByteString, type TracedEtcd } from "./traced-etcd.ts";

type LeaseChange = Extract<TraceChange, { kind: "lease" }>;

interface TrackedLease {
  last: LeaseChange;
  /** The create revision of each attached key. */
  readonly keys: Map<string, number>;
}

/** Records each lease's deadline, as the leader's lessor has it, and the keys on the lease. */
export class LeaseTracer {
  readonly #writer: TraceWriter;
  readonly #leases = new Map<bigint, TrackedLease>();

  constructor(writer: TraceWriter) {
    this.#writer = writer;
  }

  inspect({ committed, members }: TracedEtcd): void {
    const lessor = members.find(({ isLeader }) => isLeader)?.store.leaseCounter;
    for (const id of new Set([...this.#leases.keys(), ...committed.leases()])) {
      const { ttlSeconds, grantedTtlSeconds, keys } = committed.leaseTimeToLive(id, true);
      const expiresMs = lessor?.expiryMs(id);
      const lease = this.#leases.get(id) ?? this.#add(id, grantedTtlSeconds * 1000, expiresMs);
      const exists = ttlSeconds >= 0;
      if (exists) this.#inspectDeadline(lease, expiresMs);
      else {
        const hasExpired = lease.last.expiresMs <= this.#writer.now();
        this.#update(lease, { change: hasExpired ? "expired" : "revoked" });
        this.#leases.delete(id);
      }
      this.#inspectKeys(lease, keys, committed);
    }
  }

  #add(id: bigint, ttlMs: number, expiresMs = this.#writer.now() + ttlMs): TrackedLease {
    const lease = id.toString(16);
    const last = { kind: "lease", lease, change: "granted", ttlMs, expiresMs } as const;
    const tracked = { last, keys: new Map() };
    this.#leases.set(id, tracked);
    this.#writer.write(last);
    return tracked;
  }

  #inspectDeadline(lease: TrackedLease, expiresMs: number | undefined): void {
    const wasFrozen = lease.last.change === "frozen";
    if (expiresMs === undefined) {
      if (!wasFrozen) this.#update(lease, { change: "frozen" });
    } else if (expiresMs !== lease.last.expiresMs) {
      this.#update(lease, { change: wasFrozen ? "reset" : "renewed", expiresMs });
    } else if (wasFrozen) this.#update(lease, { change: "resumed" });
  }

  #inspectKeys(lease: TrackedLease, keys: readonly string[], store: TracedEtcd["committed"]): void {
    const write = (key: string, createRevision: number, exists: boolean) =>
      this.#writer.write({
        kind: "key",
        lease: lease.last.lease,
        key: decodeByteString(key),
        createRevision,
        exists,
      });
    for (const [key, createRevision] of lease.keys) {
      if (keys.includes(key)) continue;
      lease.keys.delete(key);
      write(key, createRevision, false);
    }
    for (const key of keys) {
      if (lease.keys.has(key)) continue;
      const createRevision = store.range({ key, rangeEnd: "" }).kvs[0]?.createRevision ?? 0;
      lease.keys.set(key, createRevision);
      write(key, createRevision, true);
    }
  }

  #update(lease: TrackedLease, changes: Partial<LeaseChange>): void {
    lease.last = { ...lease.last, ...changes };
    this.#writer.write(lease.last);
  }
}
