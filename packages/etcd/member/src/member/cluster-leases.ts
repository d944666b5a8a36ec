import type { Clock } from "@leaderlab/clock";
import { EtcdError, type LeaseTimeToLiveResponse, type ReplicatedEtcd } from "@leaderlab/etcd-core";
import type { MemberProcess, RequestContext } from "../protocol/member-process.ts";
import type { Timeouts } from "../protocol/timing.ts";
import type { LeaderForwarder } from "./leader-forwarder.ts";
import type { Counters } from "./member-stats.ts";

interface ClusterLeasesDeps {
  readonly core: ReplicatedEtcd;
  readonly clock: Clock;
  readonly timeouts: Timeouts;
  readonly counters: Counters;
  readonly forwarder: LeaderForwarder;
  readonly onRenewed?: (() => void) | undefined;
}

/** The interval at which the leader looks for expired leases. */
const expiryCheckMs = 500;

/** Limit on the expired leases that one check revokes. */
const maxRevocations = 500;

/** A leader that has missed this many ticks may have been replaced without noticing. */
const staleAfterTicks = 3;

/**
 * Renews and expires leases. Only the leader's lessor (the "primary") tracks deadlines, so
 * followers forward these calls to the leader. A new leader resets every lease to its full TTL.
 *
 * Mirrors: LeaseRenew and LeaseTimeToLive in etcd server/etcdserver/v3_server.go.
 */
export class ClusterLeases {
  readonly #member: MemberProcess;
  readonly #deps: ClusterLeasesDeps;
  readonly #revocations = new Map<bigint, Promise<void>>();
  #isPromoted = false;
  #lastCheckMs = 0;
  #lastTickMs: number;

  constructor(member: MemberProcess, deps: ClusterLeasesDeps) {
    this.#member = member;
    this.#deps = deps;
    this.#lastTickMs = deps.clock.now();
  }

  /**
   * Renews a lease and resolves with its TTL in seconds, or 0 if it does not exist. Rejects with
   * `noLeader`, `timedOut` or `canceled`.
   */
  renew(id: bigint, context?: RequestContext): Promise<number> {
    const { core, clock, forwarder } = this.#deps;
    const nowMs = clock.now();
    // The common case on the leader needs neither a timeout nor a retry.
    if (this.#isPrimary && !this.#isStale(nowMs)) {
      core.advance(nowMs);
      const hasExpired = core.leaseRemainingMs(id) === 0;
      if (!hasExpired) return Promise.resolve(this.#keepAlive(id));
    }
    return forwarder.forward((leader) => leader.renewHere(id), context);
  }

  /** Returns a lease's remaining TTL as the leader sees it. Rejects as `renew` does. */
  timeToLive(
    id: bigint,
    withKeys: boolean,
    context?: RequestContext,
  ): Promise<LeaseTimeToLiveResponse> {
    return this.#deps.forwarder.forward((leader) => leader.timeToLiveHere(id, withKeys), context);
  }

  /** Renews a lease on this member. An expired lease is revoked first, so that it cannot come back. */
  async renewHere(id: bigint): Promise<number> {
    const { core, clock } = this.#deps;
    if (this.#isPrimary && this.#isStale(clock.now())) await this.#member.confirmRead();
    // No await may separate this check from the revocation: a deposed leader would forward the
    // revocation to its successor, which may have renewed the lease.
    this.#requirePrimary();
    if (core.leaseRemainingMs(id) === 0) {
      await this.#revokeExpired(id);
      if (core.leaseRemainingMs(id) !== undefined) throw new EtcdError("leaderChanged");
    }
    return this.#keepAlive(id);
  }

  async timeToLiveHere(id: bigint, withKeys: boolean): Promise<LeaseTimeToLiveResponse> {
    if (this.#isPrimary && this.#isStale(this.#deps.clock.now())) await this.#member.confirmRead();
    this.#requirePrimary();
    return this.#member.core.leaseTimeToLive(id, withKeys);
  }

  /**
   * Makes this member the primary. Call it once the leader has applied an entry of its own term:
   * until then its store may lack leases that the previous leader granted.
   */
  promote(): void {
    this.#isPromoted = true;
    this.#deps.core.leaseCounter.count(this.#deps.timeouts.electionMs);
  }

  /** Stops tracking deadlines because this member no longer leads. */
  demote(): void {
    this.#isPromoted = false;
    this.#deps.core.leaseCounter.stopCounting();
  }

  /** Revokes expired leases if this member is the primary. */
  tick(nowMs: number): void {
    const wasStale = this.#isStale(nowMs);
    this.#lastTickMs = nowMs;
    if (!this.#member.isLeader || nowMs - this.#lastCheckMs < expiryCheckMs) return;
    this.#lastCheckMs = nowMs;
    // After a pause, another member may have become the leader and renewed the leases. Skip this
    // check, so that raft can detect the new leader first.
    if (wasStale) return;
    const { core } = this.#deps;
    core.advance(nowMs);
    for (const id of core.leaseCounter.expiredIds(maxRevocations)) void this.#revokeExpired(id);
  }

  #keepAlive(id: bigint): number {
    const ttlSeconds = this.#member.core.leaseKeepAlive(id);
    this.#deps.onRenewed?.();
    return ttlSeconds;
  }

  get #isPrimary(): boolean {
    return this.#isPromoted && this.#member.isLeader && !this.#member.hasEnded;
  }

  #isStale(nowMs: number): boolean {
    return nowMs - this.#lastTickMs >= staleAfterTicks * this.#deps.timeouts.tickMs;
  }

  /** Throws `notLeader` unless this member is the primary, and brings the store to the current time. */
  #requirePrimary(): void {
    if (!this.#isPrimary) throw new EtcdError("notLeader");
    this.#deps.core.advance(this.#deps.clock.now());
  }

  /** Proposes to revoke a lease. Resolves even if that fails, since the next check retries. */
  #revokeExpired(id: bigint): Promise<void> {
    const pending = this.#revocations.get(id);
    if (pending !== undefined) return pending;
    const revocation = this.#member
      .propose((core) => core.leaseRevoke(id))
      .then(() => {
        this.#deps.counters.leasesExpired += 1;
      })
      .catch(() => {})
      .finally(() => this.#revocations.delete(id));
    this.#revocations.set(id, revocation);
    return revocation;
  }
}
