import type { MemberId, MembershipChange, Proposal, RaftEntry } from "./protocol/entry.ts";
import { RaftError } from "./protocol/errors.ts";
import type { RaftMessage } from "./protocol/message.ts";
import type { RaftMembership, Snapshot } from "./protocol/snapshot.ts";
import { campaign } from "./roles/elections.ts";
import {
  advanceCommit,
  broadcastAppend,
  otherMembers,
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
  /** The last index that the application has applied. It receives the entries after it. */
  readonly applied: number;
  /**
   * The minimum election timeout, and the interval of a leader's quorum check, in ticks. Default
   * 10.
   */
  readonly electionTicks?: number;
  /** The heartbeat interval in ticks. Default 1. */
  readonly heartbeatTicks?: number;
  /** The size limit for an append message. A larger entry is sent on its own. Default: 1 MiB. */
  readonly maxMessageBytes?: number;
  /** Limit on the appends in flight to one member. Default 512. */
  readonly maxInflight?: number;
  /**
   * Returns the random part of the next election timeout: an integer from 0 to `electionTicks` - 1.
   */
  readonly drawTicks: () => number;
  /** Whether a pre-vote precedes each election. Default true. */
  readonly preVote?: boolean;
  /**
   * Whether a leader steps down when it loses its quorum, and followers reject votes while they
   * have an active leader. Default: true.
   */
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

/** The work that the application must do after an input, in this order. Mirrors: raft.Ready. */
export interface RaftBatch<Data, State> {
  /**
   * The entries that were just saved. A follower may send its messages only once they are durable.
   */
  readonly saved: readonly RaftEntry<Data>[];
  /** A snapshot that must replace the application's state. */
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
  /** Whether the member has responded since the last quorum check. */
  readonly recentlyActive: boolean;
  /** Whether appends are paused until the member's next response. */
  readonly isPaused: boolean;
  /** The number of appends in flight to the member. */
  readonly inflight: number;
  /** The index of the snapshot that the member is being sent, or 0 if there is none. */
  readonly pendingSnapshot: number;
}

/**
 * Creates a raft node from the state in its log.
 *
 * @example
 * const log = createRaftLog({ voters: [1n, 2n, 3n] });
 * const raft = createRaft({ id: 1n, log, applied: log.snapshot.index, drawTicks: () => 4 });
 * raft.tick();
 * const batch = raft.take();
 */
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

/**
 * One raft node. Feed it ticks, messages and requests, and after each call `take` until it returns
 * undefined.
 */
export class Raft<Data, State> {
  readonly #node: Node<Data, State>;
  readonly #log: RaftLog<Data, State>;
  /** This member's responses to itself. They are handled once their batch has been processed. */
  #selfResponses: RaftMessage<Data, State>[] = [];
  /** Indexes of the configuration changes that were handed out but not yet applied. */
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

  /** The candidate that this member voted for in the current term. */
  get vote(): MemberId | undefined {
    return this.#node.vote;
  }

  /** The current leader, or undefined if none is known. */
  get leader(): MemberId | undefined {
    return this.#node.leader;
  }

  get commit(): number {
    return this.#node.log.commit;
  }

  /** The last entry handed to the application. */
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

  /** Whether this member is a learner. */
  get isLearner(): boolean {
    return this.#node.members.get(this.id)?.isLearner ?? false;
  }

  /** The target of a leadership transfer. The leader drops proposals until the transfer ends. */
  get transferee(): MemberId | undefined {
    return this.#node.transferee;
  }

  /** Returns each member's progress, sorted by id. Empty unless this member leads. */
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
   * Handles a message from a peer. Responses from non-members are ignored, as are forwarded
   * proposals that must be dropped.
   */
  step(message: RaftMessage<Data, State>): void {
    this.#finishBatch();
    const isResponse = message.kind.endsWith("Response");
    if (isResponse && this.#node.members.get(message.from) === undefined) return;
    try {
      step(this.#node, message);
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
    }
  }

  /**
   * Proposes an entry. A follower forwards it to its leader once. Throws `proposalDropped` if no
   * leader is known, during a leadership transfer, or beyond the uncommitted limits.
   */
  propose(data: Data, bytes: number): void {
    this.#propose({ data, bytes });
  }

  /**
   * Proposes a configuration change. If another is in progress, the leader appends an empty entry
   * instead.
   */
  proposeChange(change: MembershipChange, bytes = 0): void {
    this.#propose({ change, bytes });
  }

  /**
   * Requests a read index: the index that must be applied before a read is linearizable. The result
   * arrives in a later batch with the same context, or never if there is no leader or a message is
   * lost. Contexts are compared like Map keys.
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

  /** Starts an election as if the timeout had expired. */
  campaign(): void {
    this.#finishBatch();
    campaign(this.#node, this.#node.options.preVote ? "preVote" : "vote");
  }

  /**
   * Reports that a message to a member was probably lost. A leader then probes it before sending
   * more.
   */
  reportUnreachable(id: MemberId): void {
    this.#finishBatch();
    const member = this.#findProgress(id);
    if (member?.state === "replicate") member.probe();
  }

  /**
   * Reports whether a snapshot was delivered. Call it for every snapshot, or the member gets no
   * entries until it responds.
   */
  reportSnapshot(id: MemberId, ok: boolean): void {
    this.#finishBatch();
    const member = this.#findProgress(id);
    if (member?.state !== "snapshot") return;
    if (!ok) member.pendingSnapshot = 0;
    member.probe();
    member.isPaused = true;
  }

  /**
   * Applies a committed configuration change and returns the new configuration. Omit `change` to
   * reject it.
   */
  applyChange(change?: MembershipChange): RaftMembership {
    const node = this.#node;
    if (change !== undefined) node.changeMembers(change);
    const { voters, learners } = node.members;
    this.#log.saveMembership(this.#changes.shift() ?? node.log.applied, { voters, learners });
    if (node.role === "leader" && node.members.isVoter(node.id)) this.#onConfigChanged();
    return { voters, learners };
  }

  /**
   * Returns the next batch of work, or undefined if there is none. Its hard state and entries are
   * already saved.
   */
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
    for (const response of node.messagesAfterSave) {
      (response.to === node.id ? this.#selfResponses : messages).push(response);
    }
    const reads = node.readyReads;
    node.outbox = [];
    node.messagesAfterSave = [];
    node.readyReads = [];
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

  #findProgress(id: MemberId): ReplicationProgress | undefined {
    return this.#node.role === "leader" ? this.#node.members.get(id) : undefined;
  }

  /**
   * Commits what the new quorum allows, and contacts new members without waiting for a heartbeat.
   */
  #onConfigChanged(): void {
    const node = this.#node;
    if (advanceCommit(node)) broadcastAppend(node);
    else for (const member of otherMembers(node)) sendAppend(node, member, { evenIfEmpty: false });
    const { transferee } = node;
    if (transferee !== undefined && !node.members.isVoter(transferee)) node.transferee = undefined;
  }

  #hasWork(): boolean {
    const { log, outbox, messagesAfterSave, readyReads } = this.#node;
    return (
      outbox.length > 0 ||
      messagesAfterSave.length > 0 ||
      readyReads.length > 0 ||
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
    if (this.#selfResponses.length === 0) return;
    const responses = this.#selfResponses;
    this.#selfResponses = [];
    for (const response of responses) step(this.#node, response);
  }
}
