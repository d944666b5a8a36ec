import { nothingSettled, type Timer } from "@leaderlab/clock";
import { type Etcd, EtcdError, type LeaseTimeToLiveResponse } from "@leaderlab/etcd-core";
import { createRaft, type MembershipChange, type Raft, type RaftBatch } from "@leaderlab/raft";
import type {
  MemberPeers,
  MemberProcess,
  PeerMessage,
  RequestContext,
} from "../protocol/member-process.ts";
import type { Operation, SnapshotState } from "../protocol/operation.ts";
import { resolveTimeouts, type Timeouts } from "../protocol/timing.ts";
import { Applier } from "./applier.ts";
import { ClusterLeases } from "./cluster-leases.ts";
import { LeaderForwarder } from "./leader-forwarder.ts";
import { LeaderTracker } from "./leader-tracker.ts";
import { LinearizableReads } from "./linearizable-reads.ts";
import { Maintenance } from "./maintenance.ts";
import type { MemberOptions } from "./member-options.ts";
import { Counters, type MemberStats } from "./member-stats.ts";
import { MembershipChanges } from "./membership-changes.ts";
import { maxProposals, type ProposalRequest, Proposals } from "./proposals.ts";
import { RaftSender } from "./raft-sender.ts";

export type { MemberOptions };

const defaultMaxLogBytes = 256 * 1024 * 1024;

/**
 * One run of a member's process, from its start to its exit. Writes go through the raft log and
 * reach every store in the same order. Linearizable reads wait until the local store has caught up.
 *
 *     propose → raft → replicated to a quorum → committed → applied on each member → response
 */
export class Member implements MemberProcess {
  readonly id: bigint;
  readonly peers: MemberPeers;
  readonly leases: ClusterLeases;
  readonly leadership: LeaderTracker;
  readonly changes: MembershipChanges;
  readonly #options: MemberOptions;
  readonly #timeouts: Timeouts;
  readonly #counters = new Counters();
  readonly #maintenance = new Maintenance(this);
  readonly #raft: Raft<Operation, SnapshotState>;
  readonly #proposals: Proposals;
  readonly #reads: LinearizableReads;
  readonly #applier: Applier;
  readonly #sender: RaftSender;
  readonly #timer: Timer;
  #isFlushScheduled = false;
  #isBatchScheduled = false;
  #hasTicked = false;
  #hasEnded = false;
  #wasRemoved = false;

  constructor(options: MemberOptions) {
    const { id, core, clock, peers, maxLogBytes = defaultMaxLogBytes } = options;
    const timeouts = resolveTimeouts(options.timing);
    const raft = createMemberRaft(options, timeouts, maxLogBytes);
    const forwarder = new LeaderForwarder(this, clock, timeouts);
    const isStrict = options.hasStrictReconfigCheck ?? true;
    const shared = { raft, core, clock, timeouts, forwarder, counters: this.#counters };
    this.id = id;
    this.peers = peers;
    this.#options = options;
    this.#timeouts = timeouts;
    this.#raft = raft;
    this.changes = new MembershipChanges(this, { ...shared, isStrict });
    this.leases = new ClusterLeases(this, { ...shared, onRenewed: options.onRenewed });
    this.leadership = new LeaderTracker(this, {
      ...shared,
      flush: () => this.#scheduleFlush(),
      isConnected: (leader, sinceMs) => this.changes.isConnected(leader, sinceMs),
    });
    this.#proposals = new Proposals({
      ...shared,
      maxBytes: maxLogBytes,
      flush: () => this.#scheduleBatch(),
      timeoutError: (startMs) => this.leadership.timeoutOf(startMs),
    });
    this.#reads = new LinearizableReads({
      now: () => clock.now(),
      timeoutMs: timeouts.requestMs,
      counters: this.#counters,
      requestReadIndex: (context) => raft.requestRead(context),
      flush: () => this.#scheduleBatch(),
    });
    this.#applier = new Applier(this, {
      ...options,
      raft,
      maxLogBytes,
      proposals: this.#proposals,
      onFirstCommitInTerm: () => {
        this.#reads.onFirstCommitInTerm();
        if (this.isLeader) this.leases.promote();
      },
    });
    const createSnapshot = () => this.#applier.createSnapshot();
    this.#sender = new RaftSender({ raft, peers, createSnapshot });
    // Offset each member's ticks. Members that ticked in lockstep would often split the vote.
    const phaseMs = Number((id * 37n) % BigInt(timeouts.tickMs));
    this.#timer = clock.setTimer(timeouts.tickMs + phaseMs, () => this.#tick());
    this.#scheduleFlush();
  }

  get core(): Etcd {
    return this.#options.observedCore ?? this.#options.core;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  get leader(): bigint | undefined {
    return this.#raft.leader;
  }

  get isLeader(): boolean {
    return this.#raft.role === "leader";
  }

  get isLearner(): boolean {
    return this.#raft.isLearner;
  }

  /** The term of the last applied entry, which is what response headers report. */
  get term(): number {
    return this.#options.disk.appliedTerm;
  }

  /** Raft's current term. */
  get knownTerm(): number {
    return this.#raft.term;
  }

  /** The highest index that this member knows to be committed. */
  get commitIndex(): number {
    return this.#raft.commit;
  }

  get appliedIndex(): number {
    return this.#options.disk.appliedIndex;
  }

  /** The server-side request timeout: 5 seconds plus two election timeouts. */
  get requestTimeoutMs(): number {
    return this.#timeouts.requestMs;
  }

  /** A copy of the counters behind etcd's metrics. */
  get stats(): MemberStats {
    const ids = this.core.members.list().flatMap(({ id }) => (id === this.id ? [] : [id]));
    const peers = new Map(ids.map((id) => [id, this.#sender.peerStats(id)]));
    return { ...this.#counters, proposalsPending: this.#proposals.pending, peers };
  }

  propose<T>(work: (core: Etcd) => T, bytes = 0, context?: RequestContext): Promise<T> {
    return this.#submit({ operation: { work }, bytes, context, change: undefined });
  }

  proposeChange<T>(
    change: Pick<MembershipChange, "kind" | "memberId">,
    work: (core: Etcd) => T,
    context?: RequestContext,
  ): Promise<T> {
    return this.#submit({ operation: { work }, bytes: 0, context, change });
  }

  confirmRead(): Promise<void> {
    return this.#hasEnded ? Promise.reject(new EtcdError("stopped")) : this.#reads.enqueue();
  }

  /** Raises this member's NOSPACE alarm through the log. Resolves even if the proposal fails. */
  raiseNoSpaceAlarm(): Promise<void> {
    return this.#maintenance.raiseNoSpaceAlarm();
  }

  renewHere(lease: bigint): Promise<number> {
    return this.leases.renewHere(lease);
  }

  promoteHere(id: bigint, context?: RequestContext): Promise<void> {
    return this.changes.promoteHere(id, context);
  }

  timeToLiveHere(lease: bigint, withKeys: boolean): Promise<LeaseTimeToLiveResponse> {
    return this.leases.timeToLiveHere(lease, withKeys);
  }

  receive(message: PeerMessage): void {
    if (this.#hasEnded) return;
    if (this.core.members.wasRemoved(message.from)) {
      // The sender missed its own removal and gets no more entries. Mirrors: rafthttp's 410 Gone.
      this.peers.send(message.from, { bytes: 0, deliver: (peer) => peer.leaveCluster() });
      return;
    }
    this.#sender.countReceived(message);
    this.#options.onMessage?.(message);
    try {
      this.#raft.step(message);
      this.#scheduleFlush();
    } catch (error) {
      this.#panic(error);
    }
  }

  leaveCluster(): void {
    if (this.#wasRemoved || this.#hasEnded) return;
    this.#wasRemoved = true;
    this.#options.onRemoved?.();
  }

  /** Ends the process like a crash. The log and the applied state remain on its disk. */
  end(): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.#timer.cancel();
    this.#reads.stop();
    this.leadership.stop();
    this.#proposals.stop();
    this.#options.disk.state = this.#options.core.exportState();
  }

  #submit<T>(request: ProposalRequest): Promise<T> {
    if (this.#hasEnded) return Promise.reject(new EtcdError("stopped"));
    return this.#proposals.submit(request);
  }

  #tick(): unknown {
    if (this.#hasEnded) return nothingSettled;
    const nowMs = this.#options.clock.now();
    if (!this.#hasTicked) this.#fastForwardTicks();
    this.#hasTicked = true;
    this.#raft.tick();
    this.#reads.tick(nowMs);
    this.#proposals.tick(nowMs);
    this.leases.tick(nowMs);
    this.#maintenance.tick(nowMs);
    this.#timer.reset(this.#timeouts.tickMs);
    this.#flush();
    return undefined;
  }

  /** Shortens the first election timeout to two ticks if a peer is reachable. Mirrors: adjustTicks. */
  #fastForwardTicks(): void {
    if (![...this.stats.peers.values()].some(({ isActive }) => isActive)) return;
    for (let tick = 2; tick < this.#timeouts.electionTicks; tick++) this.#raft.tick();
  }

  /** Flushes after further client requests have had a chance to join the same raft round. */
  #scheduleBatch(): void {
    const { scheduleBatch } = this.#options;
    if (scheduleBatch === undefined) this.#scheduleFlush();
    else if (!this.#isBatchScheduled) {
      this.#isBatchScheduled = true;
      scheduleBatch(() => {
        this.#isBatchScheduled = false;
        this.#flush();
      });
    }
  }

  #scheduleFlush(): void {
    if (this.#isFlushScheduled) return;
    this.#isFlushScheduled = true;
    queueMicrotask(() => {
      this.#isFlushScheduled = false;
      this.#flush();
    });
  }

  /** Processes raft's output until there is none left. Mirrors: the Ready loop in etcd's raft.go. */
  #flush(): void {
    if (this.#hasEnded) return;
    const raft = this.#raft;
    try {
      this.#checkLeader();
      this.#reads.startRound();
      for (let batch = raft.take(); batch !== undefined; batch = raft.take()) {
        this.#checkLeader();
        this.#process(batch);
        if (this.#hasEnded) return;
      }
      this.#proposals.releaseHeld();
      this.#options.onApplied?.();
    } catch (error) {
      this.#panic(error);
    }
  }

  #process({ snapshot, reads, messages, committed }: RaftBatch<Operation, SnapshotState>): void {
    if (snapshot !== undefined) {
      this.#applier.installSnapshot(snapshot);
      this.#counters.snapshotsApplied += 1;
    }
    for (const { context, index } of reads) {
      this.#reads.onReadIndex(context, index, this.appliedIndex);
    }
    if (this.#options.onMessage !== undefined) messages.forEach(this.#options.onMessage);
    this.#sender.sendAll(messages);
    if (committed.length > 0) this.#options.core.advance(this.#options.clock.now());
    for (const entry of committed) {
      this.#applier.apply(entry);
      if (this.#hasEnded) return;
    }
    this.#reads.onApplied(this.appliedIndex);
  }

  #checkLeader(): void {
    if (!this.leadership.hasChanged()) return;
    if (!this.isLeader) this.leases.demote();
    if (this.leader !== undefined) this.#reads.onLeaderChanged();
    this.#options.onLeader?.(this.#raft.term);
  }

  #panic(error: unknown): void {
    this.end();
    const { onPanic } = this.#options;
    if (onPanic === undefined) throw error;
    onPanic(error);
  }
}

function createMemberRaft(
  { id, disk, random }: MemberOptions,
  { electionTicks }: Timeouts,
  maxUncommittedBytes: number,
): Raft<Operation, SnapshotState> {
  return createRaft({
    id,
    log: disk.log,
    applied: disk.appliedIndex,
    electionTicks,
    drawTicks: () => random.nextUint32() % electionTicks,
    batchAppends: true,
    maxUncommittedBytes,
    maxUncommittedEntries: maxProposals,
  });
}
