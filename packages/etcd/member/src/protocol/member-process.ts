import type { HostClock } from "@leaderlab/clock";
import type { Etcd, LeaseTimeToLiveResponse } from "@leaderlab/etcd-core";
import type { MembershipChange, RaftMessage } from "@leaderlab/raft";
import type { Operation, SnapshotState } from "./operation.ts";

/** A raft message between members. */
export type PeerMessage = RaftMessage<Operation, SnapshotState>;

/** The client call that a request belongs to. */
export interface RequestContext {
  /**
   * Aborts when the client cancels or disconnects. It is read only once a request has had to wait,
   * so it may be a getter that creates the signal lazily.
   */
  readonly signal: AbortSignal;
}

/** A running member, as seen by its own components and by its peers. */
export interface MemberProcess {
  readonly id: bigint;
  /** The local store. Write to it only from a proposed operation. */
  readonly core: Etcd;
  readonly hasEnded: boolean;
  /** The id of the current leader, or undefined if this member has no leader. */
  readonly leader: bigint | undefined;
  readonly isLeader: boolean;
  readonly peers: MemberPeers;
  /**
   * Replicates `work` through the log and resolves with its result on this member. `bytes` is the
   * approximate size of the request.
   *
   * Rejects with the `EtcdError` that `work` throws. After `timedOut` and its variants, `canceled`
   * or `stopped`, the write may still be applied. After `deadlineExceeded` (no leader within the
   * request timeout), `proposalDropped` or `tooManyRequests`, it never is. A request that is
   * canceled while it waits for a leader is never proposed.
   */
  propose<T>(work: (core: Etcd) => T, bytes?: number, context?: RequestContext): Promise<T>;
  /** Proposes a membership change. As in etcd, it has no timeout other than the client's. */
  proposeChange<T>(
    change: Pick<MembershipChange, "kind" | "memberId">,
    work: (core: Etcd) => T,
    context?: RequestContext,
  ): Promise<T>;
  /** Resolves once the store contains every write committed before the call (raft's ReadIndex). */
  confirmRead(): Promise<void>;
  /** Handles a raft message from a peer. */
  receive(message: PeerMessage): void;
  /** Notifies this member that it has been removed from the cluster. */
  leaveCluster(): void;
  /** Renews a lease on this member. Rejects with `notLeader` unless it leads and has caught up. */
  renewHere(lease: bigint): Promise<number>;
  /** Promotes a learner. Rejects with `notLeader` unless this member leads. */
  promoteHere(id: bigint, context?: RequestContext): Promise<void>;
  /** Returns a lease's remaining TTL on this member. Rejects as `renewHere` does. */
  timeToLiveHere(lease: bigint, withKeys: boolean): Promise<LeaseTimeToLiveResponse>;
}

/** One member's outgoing connections to its peers. */
export interface MemberPeers {
  /** Sends a message. Messages arrive in order, or are lost if the peer exits or the connection breaks. */
  send(to: bigint, envelope: Envelope): void;
  /** Returns when the connection to a peer was established, or undefined while it is down. */
  connectedSince(to: bigint): number | undefined;
}

/** The network between the members of a cluster. */
export interface MemberNetwork {
  /** Returns the outgoing connections of a member. */
  peersOf(id: bigint): MemberPeers;
  /** Connects a process that has started. It receives nothing while `clock` is paused. */
  join(process: MemberProcess, clock: HostClock): void;
  /** Disconnects a process that has exited. */
  leave(process: MemberProcess): void;
}

/**
 * A message in transit to a peer. All members run in one process, so the message is a callback
 * instead of encoded bytes.
 */
export interface Envelope {
  /** The size that the message would have on the wire. */
  readonly bytes: number;
  /**
   * Whether the message is resent after one reconnect. This models etcd's forwarded lease calls,
   * which are separate HTTP requests that outlive a timed-out raft stream. Default: false.
   */
  readonly isPatient?: boolean;
  readonly deliver: (receiver: MemberProcess) => void;
  /** Called if the connection closes before the message has arrived. */
  readonly onLost?: () => void;
}
