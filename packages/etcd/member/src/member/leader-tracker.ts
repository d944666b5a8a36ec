import type { Clock } from "@leaderlab/clock";
import { EtcdError } from "@leaderlab/etcd-core";
import type { Raft } from "@leaderlab/raft";
import type { MemberProcess } from "../protocol/member-process.ts";
import type { Operation, SnapshotState } from "../protocol/operation.ts";
import type { Timeouts } from "../protocol/timing.ts";

interface LeaderTrackerDeps {
  readonly raft: Raft<Operation, SnapshotState>;
  readonly clock: Clock;
  readonly timeouts: Timeouts;
  /** Schedules the processing of raft's output. */
  readonly flush: () => void;
  /**
   * Returns whether this member has been connected to the leader since `sinceMs`. A leader must
   * have been connected to a quorum.
   */
  readonly isConnected: (leader: bigint, sinceMs: number) => boolean;
}

/** Tracks leader changes as one member sees them, and transfers leadership. */
export class LeaderTracker {
  readonly #member: MemberProcess;
  readonly #deps: LeaderTrackerDeps;
  readonly #waits = new Set<AbortController>();
  #lastLeader: bigint | undefined;
  /** When this member last became leader. */
  #electedMs = -Infinity;
  #changeCount = 0;

  constructor(member: MemberProcess, deps: LeaderTrackerDeps) {
    this.#member = member;
    this.#deps = deps;
  }

  /** The number of leader changes that this member has seen. */
  get changes(): number {
    return this.#changeCount;
  }

  /** Returns whether the leader has changed or been lost since the last call. */
  hasChanged(): boolean {
    const { leader, isLeader } = this.#member;
    if (leader === this.#lastLeader) return false;
    this.#lastLeader = leader;
    if (isLeader) this.#electedMs = this.#deps.clock.now();
    if (leader !== undefined) this.#changeCount += 1;
    return true;
  }

  /** Returns the error for a proposal, started at `startMs`, that timed out. Mirrors: parseProposeCtxErr. */
  timeoutOf(startMs: number): EtcdError {
    const { timeouts, isConnected } = this.#deps;
    const beforeElectionMs = this.#electedMs - startMs;
    if (beforeElectionMs > 0 && beforeElectionMs < 2 * timeouts.electionMs) {
      return new EtcdError("timedOutByLeader");
    }
    const { leader } = this.#member;
    const wasDisconnected = leader !== undefined && !isConnected(leader, startMs);
    return new EtcdError(wasDisconnected ? "timedOutByConnection" : "timedOut");
  }

  /**
   * Transfers leadership and resolves once the target leads. As in etcd, only `signal` limits the
   * wait. Rejects with `notLeader`, `badLeaderTransferee`, or `stopped` if the process exits.
   */
  async move(target: bigint, signal?: AbortSignal): Promise<void> {
    const { raft, clock, timeouts, flush } = this.#deps;
    if (this.#member.hasEnded) throw new EtcdError("stopped");
    if (!this.#member.isLeader) throw new EtcdError("notLeader");
    const transferee = this.#member.core.members.get(target);
    if (transferee === undefined || transferee.isLearner) {
      throw new EtcdError("badLeaderTransferee");
    }
    signal?.throwIfAborted();
    raft.transferLeadership(target);
    flush();
    const transfer = new AbortController();
    const cancel = () => transfer.abort(signal?.reason);
    signal?.addEventListener("abort", cancel);
    this.#waits.add(transfer);
    try {
      while (raft.leader !== target) await clock.sleep(timeouts.tickMs, transfer.signal);
    } finally {
      this.#waits.delete(transfer);
      signal?.removeEventListener("abort", cancel);
    }
  }

  /** Rejects every wait in progress because the process exits. */
  stop(): void {
    for (const wait of this.#waits) wait.abort(new EtcdError("stopped"));
  }
}
