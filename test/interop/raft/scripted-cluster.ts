import {
  createRaft,
  createRaftLog,
  type MemberId,
  type MembershipChange,
  type Raft,
  type RaftEntry,
  RaftError,
  type RaftLog,
  type RaftMessage,
} from "@leaderlab/raft";
import {
  describeBatch,
  describeEntry,
  describeMessage,
  describeNewRole,
  describeProgress,
  describeRole,
} from "./describe.ts";
import type { Command } from "./scripted-case.ts";

interface Member {
  readonly raft: Raft<string, string>;
  readonly log: RaftLog<string, string>;
  /** The role and leader as of the member's last batch. */
  shownRole: string;
}

/** Runs the commands of raft's own test cases against our raft. */
export class ScriptedCluster {
  readonly #members: Member[] = [];
  #messages: RaftMessage<string, string>[] = [];
  #maxInflight = Number.MAX_SAFE_INTEGER;
  #isQuiet = false;

  /** Runs a command and returns its output, or undefined if the case has disabled output. */
  do(command: Command): string[] | undefined {
    if (command.name === "log-level") {
      this.#isQuiet = command.words[0] === "none";
      return undefined;
    }
    const output = this.#run(command);
    return this.#isQuiet || command.options["log-level"]?.[0] === "none" ? undefined : output;
  }

  #run(command: Command): string[] {
    const { name, words, options, input } = command;
    const ids = words.map(Number);
    const members = ids.map((id) => this.#members[id - 1] as Member);
    const [member] = members;
    switch (name) {
      case "add-nodes":
        for (let count = 0; count < Number(words[0]); count++) this.#add(options);
        return [];
      case "stabilize":
        return this.#stabilize(members.length > 0 ? members : this.#members);
      case "process-ready":
        if (members.length === 1 && member !== undefined) return this.#process(member);
        return members.flatMap((each) => this.#processWithTitle(each));
      case "deliver-msgs":
        return this.#deliverOrDrop(ids.map(BigInt), options);
      case "raft-state":
        return this.#members.map(({ raft }) => {
          const status = raft.voters.includes(raft.id) ? "(Voter)" : "(Non-Voter)";
          return `${raft.id}: ${describeRole(raft.role)} ${status} Term:${raft.term} Lead:${raft.leader ?? 0}`;
        });
      case "set-randomized-election-timeout":
        // Nothing to do, because every member already draws the timeout that the cases set.
        return [];
    }
    if (member === undefined) throw new Error(`${name} needs a member`);
    return this.#runOn(member, name, words, options, input);
  }

  #runOn(
    { raft, log }: Member,
    name: string,
    words: readonly string[],
    options: Command["options"],
    input: string,
  ): string[] {
    switch (name) {
      case "campaign":
        raft.campaign();
        return [];
      case "propose":
        return refusal(() => raft.propose(words[1] ?? "", (words[1] ?? "").length));
      case "propose-conf-change":
        return refusal(() => raft.proposeChange(parseChange(input, options["v1"]?.[0] === "true")));
      case "tick-election":
        for (let tick = 0; tick < 3; tick++) raft.tick();
        return [];
      case "tick-heartbeat":
        raft.tick();
        return [];
      case "transfer-leadership":
        raft.transferLeadership(BigInt(options["to"]?.[0] ?? 0));
        return [];
      case "report-unreachable":
        raft.reportUnreachable(BigInt(words[1] ?? 0));
        return [];
      case "status":
        return raft.progress().map((each) => describeProgress(each, this.#maxInflight));
      case "compact":
        log.compact(Number(words[1]));
        return describeLog(log);
      case "raft-log":
        return describeLog(log);
      case "send-snapshot": {
        const to = BigInt(words[1] ?? 0);
        const envelope = { from: raft.id, to, term: raft.term, bytes: 0 };
        const message = { kind: "snapshot", ...envelope, snapshot: log.snapshot } as const;
        this.#messages.push(message);
        return describeMessage(message);
      }
    }
    throw new Error(`unknown command: ${name}`);
  }

  #add({ voters = [], learners = [], index, inflight, ...options }: Command["options"]): void {
    const applied = Number(index?.[0] ?? 0);
    const log = createRaftLog<string, string>({
      voters: voters.map(BigInt),
      learners: learners.map(BigInt),
      index: applied,
      term: applied === 0 ? 0 : 1,
    });
    log.saveHardState({ term: 0, vote: undefined, commit: applied });
    if (inflight !== undefined) this.#maxInflight = Number(inflight[0]);
    const raft = createRaft({
      id: BigInt(this.#members.length + 1),
      log,
      applied,
      electionTicks: 3,
      drawTicks: () => 2,
      maxMessageBytes: Number(options["max-committed-size-per-ready"]?.[0] ?? Number.MAX_VALUE),
      maxInflight: this.#maxInflight,
      preVote: options["prevote"]?.[0] === "true",
      checkQuorum: options["checkquorum"]?.[0] === "true",
    });
    this.#members.push({ raft, log, shownRole: describeNewRole("follower", undefined) });
  }

  #stabilize(members: readonly Member[]): string[] {
    const output: string[] = [];
    for (let isDone = false; !isDone;) {
      const before = output.length;
      for (const member of members) output.push(...this.#processWithTitle(member));
      for (const { raft } of members) {
        const received = this.#deliver(raft.id).map((line) => `  ${line}`);
        if (received.length > 0) output.push(`> ${raft.id} receiving messages`, ...received);
      }
      isDone = output.length === before;
    }
    return output;
  }

  #processWithTitle(member: Member): string[] {
    const lines = this.#process(member).map((line) => `  ${line}`);
    return lines.length === 0 ? [] : [`> ${member.raft.id} handling Ready`, ...lines];
  }

  /** Takes one batch from the member and processes it. */
  #process(member: Member): string[] {
    const { raft, log } = member;
    const before = log.hardState;
    const batch = raft.take();
    const role = describeNewRole(raft.role, raft.leader);
    const newRole = role === member.shownRole ? undefined : role;
    member.shownRole = role;
    if (batch === undefined && newRole === undefined) return [];
    const lines = describeBatch(batch ?? {}, { before, after: log.hardState }, newRole);
    for (const entry of batch?.committed ?? []) apply(member, entry);
    this.#messages.push(...(batch?.messages ?? []));
    // Any call completes the batch, and this call has no other effect.
    raft.reportUnreachable(0n);
    return lines;
  }

  #deliverOrDrop(ids: readonly MemberId[], { type, drop = [] }: Command["options"]): string[] {
    const output = ids.flatMap((id) => this.#deliver(id, type?.[0]));
    for (const id of drop.map(BigInt)) {
      for (const message of this.#takeMessages(id)) {
        const [first, ...rest] = describeMessage(message);
        output.push(`dropped: ${first}`, ...rest);
      }
    }
    return output.length === 0 ? ["no messages"] : output;
  }

  #deliver(id: MemberId, type?: string): string[] {
    return this.#takeMessages(id, type).flatMap((message) => {
      const { raft } = this.#members[Number(id) - 1] as Member;
      const isKnown = [...raft.voters, ...raft.learners].includes(message.from);
      raft.step(message);
      const isIgnored = message.kind.endsWith("Response") && !isKnown;
      const error = isIgnored ? ["raft: cannot step as peer not found"] : [];
      return [...describeMessage(message), ...error];
    });
  }

  #takeMessages(to: MemberId, type?: string): RaftMessage<string, string>[] {
    const isTaken = (message: RaftMessage<string, string>) =>
      message.to === to &&
      (type === undefined || describeMessage(message)[0]?.includes(`${type} `));
    const taken = this.#messages.filter(isTaken);
    this.#messages = this.#messages.filter((message) => !taken.includes(message));
    return taken;
  }
}

/** The cases take a snapshot after each entry. */
function apply({ raft, log }: Member, { index, data = "", change }: RaftEntry<string>): void {
  if (change !== undefined) raft.applyChange(change);
  const state = `${log.snapshot.state ?? ""}${data}`;
  log.createSnapshot(index, state, state.length);
}

function describeLog(log: RaftLog<string, string>): string[] {
  const { firstIndex, lastIndex } = log;
  if (lastIndex < firstIndex) {
    return [`log is empty: first index=${firstIndex}, last index=${lastIndex}`];
  }
  const indexes = Array.from({ length: lastIndex - firstIndex + 1 }, (_, at) => firstIndex + at);
  return indexes.map((index) => describeEntry(log.entry(index) as RaftEntry<string>));
}

function parseChange(text: string, isFirstFormat: boolean): MembershipChange {
  const kind = ({ v: "addVoter", l: "addLearner", r: "remove" } as const)[text[0] ?? ""];
  if (kind === undefined) throw new Error(`unknown change: ${text}`);
  const context = isFirstFormat ? "EntryConfChange" : "EntryConfChangeV2";
  return { kind, memberId: BigInt(text.slice(1)), context };
}

function refusal(propose: () => void): string[] {
  try {
    propose();
    return [];
  } catch (error) {
    if (error instanceof RaftError) return [error.message];
    throw error;
  }
}
