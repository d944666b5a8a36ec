import type { Member } from "../../../packages/etcd/member/src/member/member.ts";
import type { SimulatedCluster } from "../../../packages/etcd/member/src/testing/simulated-cluster.ts";
import { awaitAnswer } from "./await-answer.ts";
import { Draws } from "./draws.ts";
import { requireRule } from "./violation.ts";

/** A lease as its client knows it. */
interface HeldLease {
  readonly id: bigint;
  readonly ttlMs: number;
  /** When the client sent the last renewal that succeeded, or the grant. */
  renewedMs: number;
  /** Whether the most up-to-date member had the lease at the last check. */
  exists: boolean;
}

/**
 * Clients that hold a lease for a while and then abandon it, and a check that none expires early.
 */
export class LeaseClients {
  readonly #cluster: SimulatedCluster;
  readonly #leases = new Map<bigint, HeldLease>();
  #newestIndex = 0;
  #thawedMs = -Infinity;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  /** The number of leases that have not expired. */
  get size(): number {
    return this.#leases.size;
  }

  /**
   * Records that a member has resumed. As in etcd, a deposed leader may briefly serve stale state.
   */
  noteThaw(): void {
    this.#thawedMs = this.#cluster.clock.now();
  }

  /** Acquires and abandons leases, one at a time, until `isOver` returns true. */
  async work(client: number, isOver: () => boolean): Promise<void> {
    const { clock, seed } = this.#cluster;
    const draws = new Draws(seed * 100 + client);
    for (let count = 1; !isOver(); count++) {
      const lease = await this.#grant(draws, BigInt(client * 1000 + count));
      const renewals = draws.below(8);
      for (let done = 0; lease !== undefined && done < renewals && !isOver(); done++) {
        await clock.sleep(lease.ttlMs / 3);
        await this.#renew(draws, lease);
      }
      await clock.sleep(draws.between(100, 2000));
    }
  }

  /** Throws a Violation if a lease has expired before its TTL. */
  check(): void {
    const running = this.#cluster.members.filter(({ isRunning }) => isRunning);
    const newest = running.find(({ disk }) => disk.appliedIndex >= this.#newestIndex);
    for (const { disk } of running) {
      this.#newestIndex = Math.max(this.#newestIndex, disk.appliedIndex);
    }
    if (newest === undefined || newest.disk.appliedIndex < this.#newestIndex) return;
    const nowMs = this.#cluster.clock.now();
    for (const lease of this.#leases.values()) {
      const exists = newest.core.leaseRemainingMs(lease.id) !== undefined;
      if (lease.exists && !exists) {
        this.#leases.delete(lease.id);
        const heldMs = nowMs - lease.renewedMs;
        requireRule("leases last their TTL", heldMs >= lease.ttlMs, () => {
          return `lease ${lease.id} of ${lease.ttlMs} ms ended ${heldMs} ms after its renewal`;
        });
      }
      lease.exists = exists;
    }
  }

  async #grant(draws: Draws, id: bigint): Promise<HeldLease | undefined> {
    const ttlSeconds = draws.between(2, 6);
    const startMs = this.#cluster.clock.now();
    const isGranted = await this.#ask(draws, (process) =>
      process.propose((core) => {
        core.leaseGrant(id, ttlSeconds);
        core.put({ key: `lease/${id}`, value: "", lease: id });
        return true;
      }),
    );
    if (isGranted !== true) return undefined;
    const lease: HeldLease = { id, ttlMs: ttlSeconds * 1000, renewedMs: startMs, exists: false };
    this.#leases.set(id, lease);
    return lease;
  }

  async #renew(draws: Draws, lease: HeldLease): Promise<void> {
    const startMs = this.#cluster.clock.now();
    const ttl = await this.#ask(draws, (process) => process.leases.renew(lease.id));
    const mayBeStale = this.#thawedMs > startMs - afterThawMs;
    if (ttl !== undefined && ttl > 0 && !mayBeStale) lease.renewedMs = startMs;
  }

  async #ask<T>(draws: Draws, run: (process: Member) => Promise<T>): Promise<T | undefined> {
    const { clock, serving } = this.#cluster;
    if (serving.length === 0) return undefined;
    const answer = await awaitAnswer(clock, draws.pick(serving).request(run), 3000);
    return answer !== undefined && "value" in answer ? answer.value : undefined;
  }
}

/** How long a resumed member may still believe that it leads. */
const afterThawMs = 1000;
