import type { MemberId, MembershipChange, Proposal } from "../protocol/entry.ts";
import type { Draft, RaftMessage, ReadIndexMessage } from "../protocol/message.ts";
import type { Snapshot } from "../protocol/snapshot.ts";
import { Members } from "./members.ts";
import type { RaftLog } from "./raft-log.ts";
import { ReadQueue } from "./read-queue.ts";
import { WorkingLog } from "./working-log.ts";

/** A member's role in its current term. */
export type Role = "follower" | "pre-candidate" | "candidate" | "leader";

/** A read may be answered as soon as `index` is applied. */
export interface Read {
  readonly index: number;
  readonly context: unknown;
}

export interface NodeOptions<Data, State> {
  readonly id: MemberId;
  readonly log: RaftLog<Data, State>;
  /** The last entry that the application has applied. */
  readonly applied: number;
  readonly electionTicks: number;
  readonly heartbeatTicks: number;
  readonly maxMessageBytes: number;
  readonly maxInflight: number;
  readonly drawTicks: () => number;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  readonly batchAppends?: boolean;
  readonly maxUncommittedBytes?: number;
  readonly maxUncommittedEntries?: number;
}

/** A member's raft state and its role transitions. The behaviour of each role is in `roles/`. */
export class Node<Data, State> {
  readonly options: NodeOptions<Data, State>;
  readonly id: MemberId;
  readonly log: WorkingLog<Data, State>;
  members: Members;
  role: Role = "follower";
  term: number;
  vote: MemberId | undefined;
  leader: MemberId | undefined;

  /** Ticks since the election timeout began to run; for a leader, since the last check of the quorum. */
  electionElapsed = 0;
  heartbeatElapsed = 0;
  #electionTimeout = 0;
  votes = new Map<MemberId, boolean>();

  /** The target of a leadership transfer in progress. */
  transferee: MemberId | undefined;
  /** A configuration change is accepted only once the log is applied up to this index. */
  pendingChangeIndex = 0;
  /** Whether this leader has appended proposals that it has not begun to replicate. */
  hasUnsentProposals = false;
  /** Total size of the entries that this leader has appended and not yet committed. */
  uncommittedBytes = 0;
  reads = new ReadQueue();
  /** Reads that arrived before this leader's first entry was committed. */
  postponedReads: ReadIndexMessage[] = [];

  /** Messages for the next batch. */
  outbox: RaftMessage<Data, State>[] = [];
  /**
   * Responses that may only be sent once the state they vouch for is saved, including those to this
   * member itself.
   */
  messagesAfterSave: RaftMessage<Data, State>[] = [];
  readyReads: Read[] = [];

  constructor(options: NodeOptions<Data, State>) {
    const { id, log, applied, maxInflight } = options;
    this.options = options;
    this.id = id;
    this.log = new WorkingLog(log, applied);
    this.members = new Members(log.membershipAt(applied), log.lastIndex, maxInflight);
    this.term = log.hardState.term;
    this.vote = log.hardState.vote;
    this.becomeFollower(this.term, undefined);
  }

  /** Whether this member may campaign: it is a voter and has no snapshot to install. */
  get isElectable(): boolean {
    return this.members.isVoter(this.id) && !this.log.hasPendingSnapshot;
  }

  get isElectionDue(): boolean {
    return this.electionElapsed >= this.#electionTimeout;
  }

  /** Whether the leader lease is still valid, during which this member votes for nobody else. */
  get isInLeaderLease(): boolean {
    const { checkQuorum, electionTicks } = this.options;
    return checkQuorum && this.leader !== undefined && this.electionElapsed < electionTicks;
  }

  send(draft: Draft<Data, State>): void {
    const message = { from: this.id, term: this.term, bytes: 0, ...draft } as RaftMessage<
      Data,
      State
    >;
    switch (message.kind) {
      case "appendResponse":
      case "voteResponse":
      case "preVoteResponse":
        this.messagesAfterSave.push(message);
        break;
      default:
        this.outbox.push(message);
    }
  }

  becomeFollower(term: number, leader: MemberId | undefined): void {
    this.#reset(term);
    this.leader = leader;
    this.role = "follower";
  }

  /** Neither increments the term nor picks a new election timeout. */
  becomePreCandidate(): void {
    this.votes.clear();
    this.leader = undefined;
    this.role = "pre-candidate";
  }

  becomeCandidate(): void {
    this.#reset(this.term + 1);
    this.vote = this.id;
    this.role = "candidate";
  }

  /** Starts the term with an empty entry, which commits the entries of earlier terms with it. */
  becomeLeader(): void {
    this.#reset(this.term);
    this.leader = this.id;
    this.role = "leader";
    const own = this.members.get(this.id);
    own?.replicate();
    if (own !== undefined) own.recentlyActive = true;
    // The unapplied entries may include a configuration change. Waiting for all of them avoids a
    // scan.
    this.pendingChangeIndex = this.log.lastIndex;
    this.appendAsLeader({ bytes: 0 });
    this.acknowledgeOwnLog();
  }

  /** Appends an entry to this leader's log. */
  appendAsLeader({ bytes, data, change }: Proposal<Data>): void {
    const { term } = this;
    const index = this.log.lastIndex + 1;
    // Entries are built without a spread, which is slow in V8, and without undefined fields.
    if (data !== undefined) this.log.append([{ bytes, data, term, index }]);
    else this.log.append([change ? { bytes, change, term, index } : { bytes, term, index }]);
    this.uncommittedBytes += bytes;
  }

  /** Makes this leader count its own copy of the log towards the quorum, once that is saved. */
  acknowledgeOwnLog(): void {
    const index = this.log.lastIndex;
    this.send({ kind: "appendResponse", to: this.id, index, reject: false, hint: 0, logTerm: 0 });
  }

  changeMembers(change: MembershipChange): void {
    this.members.apply(change, this.log.lastIndex);
  }

  restore(snapshot: Snapshot<State>): void {
    this.log.restore(snapshot);
    this.members = new Members(snapshot, snapshot.index, this.options.maxInflight);
  }

  #reset(term: number): void {
    if (term !== this.term) this.vote = undefined;
    this.term = term;
    this.leader = undefined;
    this.electionElapsed = 0;
    this.heartbeatElapsed = 0;
    this.#electionTimeout = this.options.electionTicks + this.options.drawTicks();
    this.transferee = undefined;
    this.votes.clear();
    const { lastIndex } = this.log;
    for (const member of this.members) {
      member.reset(lastIndex, member.id === this.id ? lastIndex : 0);
    }
    this.pendingChangeIndex = 0;
    this.hasUnsentProposals = false;
    this.uncommittedBytes = 0;
    this.reads = new ReadQueue();
  }
}
