import type { Clock, Timer } from "@leaderlab/clock";
import { EtcdError } from "@leaderlab/etcd-core";
import { type MembershipChange, type Raft, RaftError } from "@leaderlab/raft";
import type { RequestContext } from "../protocol/member-process.ts";
import type { Operation, SnapshotState } from "../protocol/operation.ts";
import type { Timeouts } from "../protocol/timing.ts";
import type { Counters } from "./member-stats.ts";

/** Limit on the proposals that one member has in progress. */
export const maxProposals = 100_000;

/** A write that a client has asked this member to replicate. */
export interface ProposalRequest {
  readonly operation: Operation;
  readonly bytes: number;
  readonly context: RequestContext | undefined;
  /** Set for a membership change, which has no timeout. */
  readonly change: Pick<MembershipChange, "kind" | "memberId"> | undefined;
}

interface Proposal {
  readonly request: ProposalRequest;
  readonly startMs: number;
  readonly resolve: (result: unknown) => void;
  readonly reject: (reason: unknown) => void;
}

export interface ProposalsDeps {
  readonly raft: Raft<Operation, SnapshotState>;
  readonly clock: Clock;
  readonly timeouts: Timeouts;
  readonly counters: Counters;
  /** Limit on the total size of the proposals in progress. A single larger one is accepted. */
  readonly maxBytes: number;
  /** Schedules the processing of raft's output. */
  readonly flush: () => void;
  /** Returns the error for a proposal, started at `startMs`, that was not applied in time. */
  readonly timeoutError: (startMs: number) => EtcdError;
}

/**
 * Tracks this member's proposals until they are applied, time out or are canceled. As in raft's
 * Node.Propose, a proposal is held back while no leader is known.
 *
 * Mirrors: processInternalRaftRequestOnce in etcd server/etcdserver/v3_server.go.
 */
export class Proposals {
  readonly #deps: ProposalsDeps;
  readonly #inProgress = new Map<Operation, Proposal>();
  /** The proposals that are waiting for a leader, each with its deadline timer. */
  readonly #awaitingLeader = new Map<Proposal, Timer | undefined>();
  #bytes = 0;

  constructor(deps: ProposalsDeps) {
    this.#deps = deps;
  }

  /** The number of proposals that raft has accepted and this member has not applied yet. */
  get pending(): number {
    return this.#inProgress.size - this.#awaitingLeader.size;
  }

  /** Resolves with the operation's result once it has been applied on this member. */
  submit<T>(request: ProposalRequest): Promise<T> {
    const { raft, clock, maxBytes } = this.#deps;
    const { size } = this.#inProgress;
    if (size >= maxProposals || (size > 0 && this.#bytes + request.bytes > maxBytes)) {
      return Promise.reject(new EtcdError("tooManyRequests"));
    }
    return new Promise<T>((resolve, reject) => {
      const startMs = clock.now();
      const proposal = { request, startMs, resolve: resolve as Proposal["resolve"], reject };
      this.#inProgress.set(request.operation, proposal);
      this.#bytes += request.bytes;
      if (raft.leader === undefined) this.#waitForLeader(proposal);
      else this.#propose(proposal);
    });
  }

  /** Proposes the held requests whose clients are still waiting, if a leader is known. */
  releaseHeld(): void {
    if (this.#awaitingLeader.size === 0 || this.#deps.raft.leader === undefined) return;
    for (const proposal of this.#awaitingLeader.keys()) {
      this.#stopWaitingForLeader(proposal);
      if (isCanceled(proposal)) this.#fail(proposal, new EtcdError("canceled"));
      else this.#propose(proposal);
    }
  }

  /**
   * Stops tracking an operation and returns its proposal. Returns undefined if another member
   * proposed the operation, or if the proposal has timed out.
   */
  take(operation: Operation): Pick<Proposal, "resolve" | "reject"> | undefined {
    const proposal = this.#inProgress.get(operation);
    if (proposal === undefined) return undefined;
    this.#inProgress.delete(operation);
    this.#bytes -= proposal.request.bytes;
    return proposal;
  }

  /** Rejects the proposals that have timed out or been canceled. */
  tick(nowMs: number): void {
    const { timeouts, timeoutError } = this.#deps;
    for (const proposal of this.#inProgress.values()) {
      const { startMs, request } = proposal;
      // The remaining proposals are newer. Stop here to avoid creating their lazy abort signals.
      if (nowMs - startMs < timeouts.tickMs) break;
      const isOverdue = request.change === undefined && nowMs - startMs >= timeouts.requestMs;
      if (isCanceled(proposal)) this.#fail(proposal, new EtcdError("canceled"));
      else if (isOverdue && !this.#awaitingLeader.has(proposal))
        this.#fail(proposal, timeoutError(startMs));
    }
  }

  /** Rejects all proposals because the process exits. */
  stop(): void {
    for (const proposal of this.#inProgress.values()) {
      this.#stopWaitingForLeader(proposal);
      this.take(proposal.request.operation)?.reject(new EtcdError("stopped"));
    }
  }

  #waitForLeader(proposal: Proposal): void {
    const { clock, timeouts } = this.#deps;
    const expire = () => this.#fail(proposal, new EtcdError("deadlineExceeded"));
    const hasTimeout = proposal.request.change === undefined;
    this.#awaitingLeader.set(
      proposal,
      hasTimeout ? clock.setTimer(timeouts.requestMs, expire) : undefined,
    );
  }

  #stopWaitingForLeader(proposal: Proposal): void {
    this.#awaitingLeader.get(proposal)?.cancel();
    this.#awaitingLeader.delete(proposal);
  }

  #propose(proposal: Proposal): void {
    const { raft, flush } = this.#deps;
    const { operation, bytes, change } = proposal.request;
    try {
      if (change === undefined) raft.propose(operation, bytes);
      else raft.proposeChange({ ...change, context: operation });
    } catch (error) {
      this.#fail(proposal, error instanceof RaftError ? new EtcdError("proposalDropped") : error);
    }
    flush();
  }

  #fail(proposal: Proposal, error: unknown): void {
    this.#deps.counters.proposalsFailed += 1;
    this.#stopWaitingForLeader(proposal);
    this.take(proposal.request.operation)?.reject(error);
  }
}

function isCanceled({ request }: Proposal): boolean {
  return request.context?.signal.aborted === true;
}
