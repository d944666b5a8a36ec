import type { MemberId, MembershipChange, RaftEntry } from "../protocol/entry.ts";
import { RaftError } from "../protocol/errors.ts";
import type { RaftMessage } from "../protocol/message.ts";
import { createRaft, type Raft } from "../raft.ts";
import { bootstrapRaftLog, createRaftLog, type RaftLog } from "../state/raft-log.ts";
import { showEntries, showMembership, showMessage, showSnapshot, showState } from "./show.ts";

interface Member {
  raft: Raft<string, string>;
  readonly log: RaftLog<string, string>;
  applied: number;
}

/**
 * Replays the steps that test/interop/go/raft ran on the real raft and compares the results. A line
 * that starts with a space is a result, and any other line is a step.
 */
export class Replay {
  readonly #members = new Map<MemberId, Member>();
  readonly #inFlight: RaftMessage<string, string>[] = [];
  readonly #options = { maxMessageBytes: 0, maxInflight: 0 };
  #step = "";
  #expected: string[] = [];
  #draws: number[] = [];
  #results: string[] = [];
  #lines = 0;

  /** Takes the next line. Throws at the first step whose results differ. */
  read(line: string): void {
    this.#lines++;
    if (line.startsWith("  ")) {
      this.#expected.push(line);
      if (line.startsWith("  draw ")) this.#draws.push(Number(line.slice(7)));
      return;
    }
    this.end();
    this.#step = line;
    this.#expected = [];
  }

  /** Compares the last step. */
  end(): void {
    if (this.#step === "") return;
    this.#results = [];
    try {
      this.#do(this.#step.split(" "));
    } catch (error) {
      if (!(error instanceof RaftError)) {
        throw new Error(`line ${this.#lines}, ${this.#step}`, { cause: error });
      }
      this.#results.push(`  refused: ${error.message}`);
    }
    const at = this.#expected.findIndex((line, index) => line !== this.#results[index]);
    if (at < 0 && this.#results.length === this.#expected.length) return;
    const from = at < 0 ? this.#expected.length : at;
    throw new Error(
      `line ${this.#lines}, ${this.#step}\nreal:\n${this.#expected.slice(from).join("\n")}\nours:\n${this.#results.slice(from).join("\n")}`,
    );
  }

  #do([kind = "", first = "", ...rest]: readonly string[]): void {
    if (kind === "start" || kind === "bootstrap") {
      this.#start(kind, rest);
      return;
    }
    if (kind === "deliver" || kind === "double" || kind === "lose") {
      const at = Number(first);
      const [message] = kind === "double" ? [this.#inFlight[at]] : this.#inFlight.splice(at, 1);
      if (message !== undefined && kind !== "lose") this.#member(message.to).raft.step(message);
      return;
    }
    const member = this.#member(BigInt(first));
    const { raft, log } = member;
    const [second = "", third = "", fourth = "", fifth = ""] = rest;
    switch (kind) {
      case "take":
        this.#takeAll(member);
        break;
      case "tick":
        raft.tick();
        break;
      case "propose":
        raft.propose(second, second.length);
        break;
      case "read":
        raft.requestRead(second);
        break;
      case "transfer":
        raft.transferLeadership(BigInt(second));
        break;
      case "campaign":
        raft.campaign();
        break;
      case "unreachable":
        raft.reportUnreachable(BigInt(second));
        break;
      case "reportSnapshot":
        raft.reportSnapshot(BigInt(second), third === "true");
        break;
      case "change": {
        const change = { kind: second as MembershipChange["kind"], memberId: BigInt(third) };
        raft.proposeChange({ ...change, context: fourth }, Number(fifth));
        break;
      }
      case "compact":
        log.createSnapshot(Number(second), third, third.length);
        log.compact(Number(fourth));
        break;
      case "restart":
        member.raft = this.#raft(raft.id, log, member.applied);
        break;
      case "replay":
        member.applied = log.snapshot.index;
        member.raft = this.#raft(raft.id, log, member.applied);
        break;
      default:
        throw new Error(`unknown step: ${kind}`);
    }
  }

  #start(kind: string, [voterIds = "", , maxBytes, , maxInflight]: readonly string[]): void {
    Object.assign(this.#options, {
      maxMessageBytes: Number(maxBytes),
      maxInflight: Number(maxInflight),
    });
    const voters = voterIds.split(",").map(BigInt);
    const changes = voters.map((memberId) => ({ kind: "addVoter", memberId }) as const);
    for (let id = 1n; id <= 6n; id++) {
      const log = !voters.includes(id)
        ? createRaftLog<string, string>({ voters: [], index: 0, term: 0 })
        : kind === "start"
          ? createRaftLog<string, string>({ voters })
          : bootstrapRaftLog<string, string>(changes, 6);
      const applied = log.snapshot.index;
      this.#members.set(id, { raft: this.#raft(id, log, applied), log, applied });
    }
  }

  #raft(id: MemberId, log: RaftLog<string, string>, applied: number): Raft<string, string> {
    const drawTicks = () => {
      const drawn = this.#draws.shift() ?? 0;
      this.#results.push(`  draw ${drawn}`);
      return drawn;
    };
    return createRaft({ id, log, applied, drawTicks, ...this.#options });
  }

  #takeAll(member: Member): void {
    const { raft } = member;
    const print = (line: string) => this.#results.push(`  ${line}`);
    for (let batch = raft.take(); batch !== undefined; batch = raft.take()) {
      if (batch.snapshot !== undefined) {
        member.applied = batch.snapshot.index;
        print(`install ${showSnapshot(batch.snapshot)}`);
      }
      if (batch.saved.length > 0) print(`save${showEntries(batch.saved)}`);
      for (const message of batch.messages) {
        print(`send ${showMessage(message)}`);
        this.#inFlight.push(message);
      }
      for (const { index, context } of batch.reads) print(`read ${index} ${context}`);
      for (const entry of batch.committed) print(`apply ${this.#apply(member, entry)}`);
    }
    this.#results.push(...showState(raft));
  }

  #apply(member: Member, { term, index, data, change }: RaftEntry<string>): string {
    member.applied = index;
    if (change === undefined) return `${term}/${index} ${data ?? ""}`;
    const { voters } = member.raft;
    const isLast = voters.length === 1 && voters[0] === change.memberId;
    const isRefused = change.context === "no" || isLast;
    const membership = member.raft.applyChange(isRefused ? undefined : change);
    return `${term}/${index} change ${showMembership(membership)}`;
  }

  #member(id: MemberId): Member {
    const member = this.#members.get(id);
    if (member === undefined) throw new Error(`there is no member ${id}`);
    return member;
  }
}
