import type { MemberId, MembershipChange, Proposal, RaftEntry } from "./protocol/entry.ts";
import { RaftError } from "./protocol/errors.ts";
import type { RaftMessage } from "./protocol/message.ts";
import type { RaftMembership, Snapshot } from "./protocol/snapshot.ts";
import { campaign } from "./roles/elections.ts";
import {
  advanceCommit,
  broadcastAppend,
  othersOf,
  replicateProposals,
  sendAppend,
} from "./roles/replication.ts";
import { step, tick } from "./roles/step.ts";
import { Node, type NodeOptions, type Read, type Role } from "./state/node.ts";
import type { ProgressState, ReplicationProgress } from "./state/progress.ts";
import type { RaftLog } from "./state/raft-log.ts";

export interface RaftOptions<Data, State> {
  readonly id: MemberId;
  readonly log: RaftLog<Data, State>;
  /** The last entry that the application has applied: it gets those after it. */
  readonly applied: number;
  /**
   * How long a follower waits for its leader at least, and how often a leader looks for its quorum. 10 by default.
   */
  readonly electionTicks?: number;
  /** 1 by default. */
  readonly heartbeatTicks?: number;
  /** 1 MiB by default. A larger entry is sent alone. */
  readonly maxMessageBytes?: number;
  /** How many messages with entries may be on their way to one member: 512 by default. */
  readonly maxInflight?: number;
  /**
   * How much longer than `electionTicks` the next election timeout is: a whole number from 0 to `electionTicks` -
   * 1.
   */
  readonly drawTicks: () => number;
  /** Ask before an election whether it can be won. True by default. */
  readonly preVote?: boolean;
  /** A leader without a quorum steps down, and members that hear from a leader elect no other. True by default. */
  readonly checkQuorum?: boolean;
  /**
   * Whether a leader replicates all proposals since the last `take` in one append per follower,
   * instead of one per proposal as etcd's raft does. Default false.
   */
  readonly batchAppends?: boolean;
  /**
   * A leader drops proposals that would take its uncommitted entries beyond this size. A single
   * larger one is accepted. Default: no limit. Mirrors: MaxUncommittedEntriesSize.
   */
  readonly maxUncommittedBytes?: number;
  /** A leader drops proposals while it has this many uncommitted entries. Default: no limit. */
  readonly maxUncommittedEntries?: number;
}

/** What a member has to do after an input, in this order. */
export interface RaftBatch<Data, State> {
  /** What the log has just saved. The messages of a follower are only true once this is on its disk. */
  readonly saved: readonly RaftEntry<Data>[];
  /** The application's state is to be replaced by this one. */
  readonly snapshot: Snapshot<State> | undefined;
  readonly messages: readonly RaftMessage<Data, State>[];
  /** Entries to apply. Call `applyChange` for each with a change. */
  readonly committed: readonly RaftEntry<Data>[];
  readonly reads: readonly Read[];
}

/** What a leader knows about a member. */
export interface MemberProgress {
  readonly id: MemberId;
  readonly isLearner: boolean;
  readonly match: number;
  readonly next: number;
  readonly state: ProgressState;
  /** It answered since the last check of the quorum. */
  readonly recentlyActive: boolean;
  /** It gets no entries before its next answer. */
  readonly isPaused: boolean;
  /** How many messages with entries are on their way to it. */
  readonly inflight: number;
  /** The last entry of the snapshot that it is to install; 0 if there is none. */
  readonly pendingSnapshot: number;
}

/** Starts a member with what its log has. */
export function createRaft<Data, State>(options: RaftOptions<Data, State>): Raft<Data, State> {
  return new Raft({
    electionTicks: 10,
    heartbeatTicks: 1,
    maxMessageBytes: 1024 * 1024,
    maxInflight: 512,
    preVote: true,
    checkQuorum: true,
    ...options,
  });
}

/** One member. Give it ticks, messages and requests, and after each call `take` until there is nothing left to do. */
export class Raft<Data, State> {
  readonly #node: Node<Data, State>;
  readonly #log: RaftLog<Data, State>;
  /** This member's answers to itself. They count when the batch that they belong to is done. */
  #ownAnswers: RaftMessage<Data, State>[] = [];
  /** Changes that were given out, and are not applied yet. */
  #changes: number[] = [];

  constructor(options: NodeOptions<Data, State>) {
    this.#log = options.log;
    this.#node = new Node(options);
  }

  get id(): MemberId {
    return this.#node.id;
  }

  get role(): Role {
    return this.#node.role;
  }

  get term(): number {
    return this.#node.term;
  }

  /** Whom it voted for in this term. */
  get vote(): MemberId | undefined {
    return this.#node.vote;
  }

  /** Undefined when it knows none. */
  get leader(): MemberId | undefined {
    return this.#node.leader;
  }

  get commit(): number {
    return this.#node.log.commit;
  }

  /** The last entry that was given out to be applied. */
  get applied(): number {
    return this.#node.log.applied;
  }

  get lastIndex(): number {
    return this.#node.log.lastIndex;
  }

  get voters(): readonly MemberId[] {
    return this.#node.members.voters;
  }

  get learners(): readonly MemberId[] {
    return this.#node.members.learners;
  }

  /** To whom this leader is handing over. Until then it refuses proposals. */
  get transferee(): MemberId | undefined {
    return this.#node.transferee;
  }

  /** What a leader knows about each member, by rising id. Empty for every other role. */
  progress(): readonly MemberProgress[] {
    if (this.#node.role !== "leader") return [];
    return [...this.#node.members].map((member) => ({
      id: member.id,
      isLearner: member.isLearner,
      match: member.match,
      next: member.next,
      state: member.state,
      recentlyActive: member.recentlyActive,
      isPaused: !member.canSend,
      inflight: member.inflight,
      pendingSnapshot: member.pendingSnapshot,
    }));
  }

  tick(): void {
    this.#finishBatch();
    tick(this.#node);
  }

  /**
   * Takes a message of another member. Answers of somebody who is not a member are ignored, and so are forwarded
   * proposals that it cannot take.
   */
  step(message: RaftMessage<Data, State>): void {
    this.#finishBatch();
    const isAnswer = message.kind.endsWith("Response");
    if (isAnswer && this.#node.members.get(message.from) === undefined) return;
    try {
      step(this.#node, message);
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
    }
  }

  /**
   * Proposes an entry: a follower forwards it to its leader, once. Throws if no leader is known, or if it is
   * handing over.
   */
  propose(data: Data, bytes: number): void {
    this.#propose({ data, bytes });
  }

  /** Proposes a change of the members. If another one is on its way, the leader puts an empty entry in its place. */
  proposeChange(change: MembershipChange, bytes = 0): void {
    this.#propose({ change, bytes });
  }

  /**
   * Asks what must be applied before a read sees everything that was committed up to now. The answer is in a batch,
   * with the context. Without a leader, or when a message is lost, it never comes. Contexts are compared as a Map's
   * keys are.
   */
  requestRead(context: unknown): void {
    this.#finishBatch();
    const { id } = this.#node;
    step(this.#node, { kind: "readIndex", from: id, to: id, term: 0, bytes: 0, context });
  }

  /**
   * Hands leadership over. A follower forwards the request. Ignored if the target does not vote, or no leader is
   * known.
   */
  transferLeadership(target: MemberId): void {
    this.#finishBatch();
    const { id } = this.#node;
    step(this.#node, { kind: "transferLeadership", from: id, to: id, term: 0, bytes: 0, target });
  }

  /** Holds an election now, as if the timeout had run out. */
  campaign(): void {
    this.#finishBatch();
    campaign(this.#node, this.#node.options.preVote ? "preVote" : "vote");
  }

  /** A message to this member was probably lost: a leader then asks what it has before it sends more. */
  reportUnreachable(id: MemberId): void {
    this.#finishBatch();
    const member = this.#leadersView(id);
    if (member?.state === "replicate") member.probe();
  }

  /**
   * Whether a snapshot could be sent. Must follow each one: until then, or the member's answer, it gets no entries.
   */
  reportSnapshot(id: MemberId, ok: boolean): void {
    this.#finishBatch();
    const member = this.#leadersView(id);
    if (member?.state !== "snapshot") return;
    if (!ok) member.pendingSnapshot = 0;
    member.probe();
    member.isPaused = true;
  }

  /** Call it when a committed change is applied, without the change if you refuse it. Returns the members. */
  applyChange(change?: MembershipChange): RaftMembership {
    const node = this.#node;
    if (change !== undefined) node.changeMembers(change);
    const { voters, learners } = node.members;
    this.#log.saveMembership(this.#changes.shift() ?? node.log.applied, { voters, learners });
    if (node.role === "leader" && node.members.isVoter(node.id)) this.#leadNewMembers();
    return { voters, learners };
  }

  /** What is to be done now, or undefined. Its state and entries are saved in the log already. */
  take(): RaftBatch<Data, State> | undefined {
    this.#finishBatch();
    const node = this.#node;
    if (node.hasUnsentProposals) replicateProposals(node);
    if (!this.#hasWork()) return undefined;
    const committed = node.log.takeCommitted(node.options.maxMessageBytes);
    for (const { index, bytes, change } of committed) {
      if (change !== undefined) this.#changes.push(index);
      // Entries of earlier terms were never counted.
      node.uncommittedBytes = Math.max(0, node.uncommittedBytes - bytes);
    }
    const { entries: saved, snapshot } = node.log.save();
    if (this.#isHardStateNew()) {
      this.#log.saveHardState({ term: node.term, vote: node.vote, commit: node.log.commit });
    }
    const messages = node.outbox;
    for (const promise of node.promises) {
      (promise.to === node.id ? this.#ownAnswers : messages).push(promise);
    }
    const reads = node.answeredReads;
    node.outbox = [];
    node.promises = [];
    node.answeredReads = [];
    return { saved, snapshot, messages, committed, reads };
  }

  #propose(proposal: Proposal<Data>): void {
    this.#finishBatch();
    const { id } = this.#node;
    step(this.#node, {
      kind: "propose",
      from: id,
      to: id,
      term: 0,
      bytes: proposal.bytes,
      proposal,
    });
  }

  #leadersView(id: MemberId): ReplicationProgress | undefined {
    return this.#node.role === "leader" ? this.#node.members.get(id) : undefined;
  }

  /** Committed by the new quorum, or not: new members get their first message without waiting for a heartbeat. */
  #leadNewMembers(): void {
    const node = this.#node;
    if (advanceCommit(node)) broadcastAppend(node);
    else for (const member of othersOf(node)) sendAppend(node, member, { evenIfEmpty: false });
    const { transferee } = node;
    if (transferee !== undefined && !node.members.isVoter(transferee)) node.transferee = undefined;
  }

  #hasWork(): boolean {
    const { log, outbox, promises, answeredReads } = this.#node;
    return (
      outbox.length > 0 ||
      promises.length > 0 ||
      answeredReads.length > 0 ||
      log.hasUnsaved ||
      log.applied < log.commit ||
      this.#isHardStateNew()
    );
  }

  #isHardStateNew(): boolean {
    const { term, vote, log } = this.#node;
    const saved = this.#log.hardState;
    return term !== saved.term || vote !== saved.vote || log.commit !== saved.commit;
  }

  #finishBatch(): void {
    if (this.#ownAnswers.length === 0) return;
    const answers = this.#ownAnswers;
    this.#ownAnswers = [];
    for (const answer of answers) step(this.#node, answer);
  }
}
