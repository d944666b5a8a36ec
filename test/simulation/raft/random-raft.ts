import { createSeededRandom } from "@leaderlab/clock";
import {
  createRaft,
  createRaftLog,
  type MemberId,
  type Raft,
  RaftError,
  type RaftLog,
  type RaftMessage,
} from "@leaderlab/raft";
import { RaftRules } from "./raft-rules.ts";

type TextMessage = RaftMessage<string, string>;

export interface RandomMember {
  raft: Raft<string, string>;
  log: RaftLog<string, string>;
  applied: number;
}

/** A planted raft bug that the rules must detect. */
export interface RaftBug {
  /** Rewrites a message before it is delivered. */
  readonly changeMessage?: (message: TextMessage, receiver: RandomMember) => TextMessage;
  /** Returns a fake response for the sender of a lost message. */
  readonly answerLost?: (message: TextMessage) => TextMessage | undefined;
  /** Corrupts a member's log while the member is down. */
  readonly spoilLog?: (log: RaftLog<string, string>) => void;
}

export interface RandomRun {
  readonly seed: number;
  readonly members: number;
  readonly steps: number;
  readonly bug?: RaftBug;
}

/**
 * Runs a cluster with delayed, duplicated and lost messages, partitions, pauses and restarts.
 * Throws if a rule is violated.
 */
export function runRandomRaft(run: RandomRun): RandomRaft {
  const raft = new RandomRaft(run);
  for (let step = 0; step < run.steps; step++) raft.step(step);
  return raft;
}

class RandomRaft {
  readonly members = new Map<MemberId, RandomMember>();
  readonly #random: () => number;
  readonly #bug: RaftBug;
  readonly #rules = new RaftRules(this.members);
  readonly #inFlight: TextMessage[] = [];
  /** The partition of each member. Members in different partitions cannot communicate. */
  #groups = new Map<MemberId, number>();
  #paused: MemberId | undefined;

  constructor({ seed, members, bug = {} }: RandomRun) {
    const random = createSeededRandom(seed);
    this.#random = () => random.nextFloat();
    this.#bug = bug;
    const voters = Array.from({ length: members }, (_, at) => BigInt(at + 1));
    for (const id of voters) {
      const log = createRaftLog<string, string>({ voters });
      this.members.set(id, { raft: this.#start(id, log), log, applied: 1 });
    }
  }

  step(step: number): void {
    if (step % 250 === 0) this.#changeFaults();
    const member = this.#any([...this.members.values()]);
    const { raft } = member;
    if (raft.id === this.#paused) return;
    const kind = this.#below(1000);
    if (kind < 330) this.#input(member, () => raft.tick());
    else if (kind < 900) this.#deliver();
    else if (kind < 960) this.#input(member, () => raft.propose(`${step}`, 5));
    else if (kind < 980) {
      this.#rules.observeRequest(step);
      this.#input(member, () => raft.requestRead(step));
    } else if (kind < 985) {
      this.#input(member, () =>
        raft.transferLeadership(BigInt(1 + this.#below(this.members.size))),
      );
    } else if (kind < 992) this.#cutLog(member);
    else this.#restart(member);
  }

  #input(member: RandomMember, call: () => void): void {
    try {
      call();
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
    }
    this.#rules.observe(member);
    // Occasionally skip this, so that a member can crash before it has persisted its input.
    if (this.#below(20) > 0) this.#take(member);
  }

  #take(member: RandomMember): void {
    const { raft } = member;
    for (let batch = raft.take(); batch !== undefined; batch = raft.take()) {
      this.#rules.observe(member);
      this.#rules.observeSaved(member, batch.saved);
      this.#inFlight.push(...batch.messages);
      for (const read of batch.reads) this.#rules.observeRead(read);
      if (batch.snapshot !== undefined) member.applied = batch.snapshot.index;
      for (const entry of batch.committed) {
        this.#rules.observeApplied(member, entry);
        member.applied = entry.index;
      }
    }
    this.#rules.observe(member);
  }

  #deliver(): void {
    if (this.#inFlight.length === 0) return;
    const at = this.#below(1 + this.#below(Math.min(this.#inFlight.length, 30)));
    const isDoubled = this.#below(50) === 0;
    const [message] = isDoubled ? [this.#inFlight[at]] : this.#inFlight.splice(at, 1);
    if (message === undefined) return;
    const isCut = this.#groups.get(message.from) !== this.#groups.get(message.to);
    const isLost = isCut || this.#below(30) === 0;
    const arriving = isLost ? this.#bug.answerLost?.(message) : message;
    const member = arriving && this.members.get(arriving.to);
    if (arriving === undefined || member === undefined || arriving.to === this.#paused) return;
    const { term } = member.raft;
    const received = this.#bug.changeMessage?.(arriving, member) ?? arriving;
    this.#input(member, () => member.raft.step(received));
    if (received.kind === "preVote") this.#rules.observePreVote(member, term);
  }

  #restart(member: RandomMember): void {
    this.#bug.spoilLog?.(member.log);
    member.applied = member.log.snapshot.index;
    member.raft = this.#start(member.raft.id, member.log);
    this.#rules.observeRestart(member);
  }

  #cutLog({ log, applied }: RandomMember): void {
    if (applied <= log.snapshot.index) return;
    log.createSnapshot(applied, `up to ${applied}`, 10);
    log.compact(log.firstIndex + this.#below(applied - log.firstIndex + 1));
  }

  #changeFaults(): void {
    const groups = 1 + this.#below(3);
    const ids = [...this.members.keys()];
    this.#groups = new Map(ids.map((id) => [id, this.#below(groups)]));
    this.#paused = this.#below(4) === 0 ? this.#any(ids) : undefined;
  }

  #start(id: MemberId, log: RaftLog<string, string>): Raft<string, string> {
    const drawTicks = () => this.#below(10);
    return createRaft({ id, log, applied: log.snapshot.index, drawTicks });
  }

  #below(limit: number): number {
    return Math.floor(this.#random() * limit);
  }

  #any<T>(all: readonly T[]): T {
    return all[this.#below(all.length)] as T;
  }
}
