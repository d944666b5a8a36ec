import type { Clock, Random } from "@leaderlab/clock";
import type { Etcd, ReplicatedEtcd } from "@leaderlab/etcd-core";
import type { MemberPeers, PeerMessage } from "../protocol/member-process.ts";
import type { MemberDisk, Operation } from "../protocol/operation.ts";
import type { RaftTiming } from "../protocol/timing.ts";

/** Options of a `Member`. */
export interface MemberOptions {
  readonly id: bigint;
  /** The store, restored to the state on `disk`. */
  readonly core: ReplicatedEtcd;
  /** A wrapper around `core` on which requests run, for observers. Default: `core`. */
  readonly observedCore?: Etcd;
  readonly disk: MemberDisk;
  /** The clock of this process. */
  readonly clock: Clock;
  /** Source of the randomized election timeouts. */
  readonly random: Random;
  readonly peers: MemberPeers;
  /** Default: etcd's 100 ms heartbeat and 1 s election timeout. */
  readonly timing?: RaftTiming;
  /** Whether membership changes that could cost the quorum are rejected. Default true. */
  readonly hasStrictReconfigCheck?: boolean;
  /**
   * The size limit, in bytes, for this member's pending proposals. The same limit applies to a
   * leader's uncommitted entries, and to the applied entries retained in the log (capped at 64
   * MiB). Default: 256 MiB.
   */
  readonly maxLogBytes?: number;
  /**
   * Schedules the raft round for client requests. Requests that arrive before `flush` runs share
   * that round, so a server passes the next turn of the event loop. Default: a microtask, which
   * keeps a simulation deterministic.
   */
  readonly scheduleBatch?: (flush: () => void) => void;
  /** Called after each operation is applied on this member, in log order. */
  readonly onOperation?: (index: number, operation: Operation) => void;
  /** Called when the store may have changed. */
  readonly onApplied?: () => void;
  /** Called after this member has renewed a lease, which does not go through the log. */
  readonly onRenewed?: () => void;
  /** Called with each raft message that this member sends or receives, before it is handled. */
  readonly onMessage?: (message: PeerMessage) => void;
  /** Called with raft's current term when the leader changes or is lost. */
  readonly onLeader?: (term: number) => void;
  /** Called when this member has been removed from the cluster. The caller must then end it. */
  readonly onRemoved?: () => void;
  /**
   * Called after the member has stopped on an error that would make etcd panic: a violated raft
   * invariant, or an exception other than `EtcdError` while applying an entry. By default, the
   * error is rethrown.
   */
  readonly onPanic?: (error: unknown) => void;
}
