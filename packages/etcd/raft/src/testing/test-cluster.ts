import type { MemberId, RaftEntry } from "../protocol/entry.ts";
import type { RaftMessage } from "../protocol/message.ts";
import { createRaft, type Raft, type RaftOptions } from "../raft.ts";
import type { Read } from "../state/node.ts";
import { bootstrapRaftLog, createRaftLog, type RaftLog } from "../state/raft-log.ts";

export interface TestMember {
  raft: Raft<string, string>;
  readonly log: RaftLog<string, string>;
  /** The entries applied since the member started. */
  applied: RaftEntry<string>[];
  reads: Read[];
}

/** Raft nodes on a network that loses only the messages of partitioned members. */
export class TestCluster {
  readonly members = new Map<MemberId, TestMember>();
  readonly inFlight: RaftMessage<string, string>[] = [];
  /** Members that neither send nor receive. */
  readonly cutOff = new Set<MemberId>();
  readonly #drawTicks: RaftOptions<string, string>["drawTicks"];

  constructor(count: number, drawTicks: () => number) {
    this.#drawTicks = drawTicks;
    const voters = Array.from({ length: count }, (_, at) => BigInt(at + 1));
    const changes = voters.map((memberId) => ({ kind: "addVoter", memberId }) as const);
    for (const id of voters) this.#add(id, bootstrapRaftLog(changes));
  }

  /** Creates a member with an empty log. The test must also propose adding it. */
  join(id: MemberId): TestMember {
    return this.#add(id, createRaftLog({ voters: [], index: 0, term: 0 }));
  }

  get(id: MemberId): TestMember {
    const member = this.members.get(id);
    if (member === undefined) throw new Error(`there is no member ${id}`);
    return member;
  }

  get leader(): TestMember | undefined {
    return [...this.members.values()]
      .filter(({ raft }) => raft.role === "leader")
      .sort((a, b) => b.raft.term - a.raft.term)[0];
  }

  /** Restarts a member from its log. It applies everything since its snapshot again. */
  restart(id: MemberId): void {
    const { log } = this.get(id);
    this.#add(id, log);
  }

  /** Ticks every member and delivers the resulting messages. */
  tick(count = 1): void {
    for (let tick = 0; tick < count; tick++) {
      for (const { raft } of this.members.values()) raft.tick();
      this.settle();
    }
  }

  /** Delivers messages until there are none. */
  settle(): void {
    for (const member of this.members.values()) this.take(member);
    for (let at = 0; at < this.inFlight.length; at++) {
      this.deliver(this.inFlight[at] as RaftMessage<string, string>);
    }
    this.inFlight.length = 0;
  }

  deliver(message: RaftMessage<string, string>): void {
    const member = this.members.get(message.to);
    if (member === undefined || this.cutOff.has(message.from) || this.cutOff.has(message.to)) {
      return;
    }
    member.raft.step(message);
    this.take(member);
  }

  /** Processes a member's batches. */
  take(member: TestMember): void {
    const { raft, log } = member;
    for (let batch = raft.take(); batch !== undefined; batch = raft.take()) {
      this.inFlight.push(...batch.messages);
      member.reads.push(...batch.reads);
      for (const entry of batch.committed) {
        if (entry.change !== undefined) raft.applyChange(entry.change);
        member.applied.push(entry);
      }
    }
    if (log.lastIndex - log.firstIndex > 5000) throw new Error("a test's log grows without end");
  }

  #add(id: MemberId, log: RaftLog<string, string>): TestMember {
    const options = { id, log, applied: log.snapshot.index, drawTicks: this.#drawTicks };
    const member: TestMember = { raft: createRaft(options), log, applied: [], reads: [] };
    this.members.set(id, member);
    return member;
  }
}

/** Returns the payloads of the entries that have one. */
export function payloads(entries: readonly RaftEntry<string>[]): string[] {
  return entries.flatMap(({ data }) => data ?? []);
}
