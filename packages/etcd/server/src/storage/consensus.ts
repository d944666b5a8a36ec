import type { AdmittedRequest, Etcd, LeaseTimeToLiveResponse, Member } from "@leaderlab/etcd-core";
import type { MemberStats, RequestContext } from "@leaderlab/etcd-member";
import type { Awaitable } from "@leaderlab/rpc";

/** A member's position in the raft log, and its view of the leader. */
export interface LogPosition {
  readonly term: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  /** The leader's id, or 0n if this member has no leader. */
  readonly leaderId: bigint;
  readonly isLearner: boolean;
  /** The number of leader changes that the member has seen. */
  readonly leaderChanges: number;
}

/**
 * How requests reach the store: directly on a standalone server, through raft in a cluster. Methods
 * throw or reject with an `EtcdError`. A `context` lets the client cancel a request that waits.
 */
export interface Consensus {
  /** Whether the server is standalone. If so, every method returns synchronously. */
  readonly isStandalone: boolean;
  readonly position: LogPosition;
  /** Raft counters for the metrics. Undefined on a standalone server. */
  readonly stats?: MemberStats;
  /** Throws if a read is malformed, so that it fails without waiting for a quorum. */
  admitRead(request: AdmittedRequest): void;
  /**
   * Checks the quota and validates a write before it is proposed. Returns undefined if it may
   * proceed, or else a promise that rejects with `noSpace` once the alarm has been raised.
   */
  admitWrite(request: AdmittedRequest): Promise<never> | undefined;
  /** Applies `work` on every member and returns the local result. `bytes` is the request's size. */
  write<T>(work: (core: Etcd) => T, bytes: number, context?: RequestContext): Awaitable<T>;
  /** Waits until the local store contains every write that was committed before the call. */
  confirmRead(): Awaitable<void>;
  /** Renews a lease and returns its TTL in seconds, or 0 if it does not exist. */
  renewLease(lease: bigint, context: RequestContext): Awaitable<number>;
  leaseTimeToLive(
    lease: bigint,
    withKeys: boolean,
    context: RequestContext,
  ): Awaitable<LeaseTimeToLiveResponse>;
  /**
   * Generates an id for a lease that was requested without one. Returns 0n to let the store choose.
   */
  nextLeaseId(): bigint;
  moveLeader(target: bigint, signal: AbortSignal): Awaitable<void>;
  addMember(member: Member, context: RequestContext): Awaitable<void>;
  updateMember(id: bigint, peerUrls: readonly string[], context: RequestContext): Awaitable<void>;
  promoteMember(id: bigint, context: RequestContext): Awaitable<void>;
  removeMember(id: bigint, context: RequestContext): Awaitable<void>;
}
