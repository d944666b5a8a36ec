import type { MemberId, Raft, RaftEntry, RaftLog, Read } from "@leaderlab/raft";

export type RaftRule =
  | "one leader per term"
  | "log matching"
  | "leader completeness"
  | "state machine safety"
  | "one vote per term"
  | "commit rule"
  | "pre-votes change no term"
  | "linearizable reads";

export class BrokenRule extends Error {
  readonly rule: RaftRule;

  constructor(rule: RaftRule, message: string) {
    super(`${rule}: ${message}`);
    this.rule = rule;
  }
}

export interface ObservedMember {
  readonly raft: Raft<string, string>;
  readonly log: RaftLog<string, string>;
  /** The index of the last applied entry. */
  readonly applied: number;
}

interface Committed {
  readonly term: number;
  /** The term of the leader that committed the entry. */
  readonly inTerm: number;
}

/** Observes every member of a cluster, and throws if a raft safety property is violated. */
export class RaftRules {
  readonly #members: ReadonlyMap<MemberId, ObservedMember>;
  readonly #leaders = new Map<number, MemberId>();
  readonly #votes = new Map<string, MemberId>();
  /** Every entry with its predecessor's term, keyed by term and index. */
  readonly #entries = new Map<string, { entry: RaftEntry<string>; previous: number | undefined }>();
  readonly #committed = new Map<number, Committed>();
  /** The highest committed index. Members start with entry 1 already committed. */
  #lastCommitted = 1;
  readonly #seen = new Map<MemberId, { readonly term: number; readonly commit: number }>();
  readonly #reads = new Map<unknown, number>();

  constructor(members: ReadonlyMap<MemberId, ObservedMember>) {
    this.#members = members;
  }

  /** Call this after every input, and again once its effects have been processed. */
  observe({ raft, log }: ObservedMember): void {
    const { id, term, commit } = raft;
    const before = this.#seen.get(id) ?? { term: 0, commit: 1 };
    check(term >= before.term, "one vote per term", `${id} went back to term ${term}`);
    if (raft.role === "leader") this.#observeLeader(raft, log);
    if (commit > before.commit) this.#observeCommit(raft, log, before.commit);
    this.#seen.set(id, { term, commit });
  }

  /**
   * Records persisted state. A vote counts only once it is persisted, as it is not sent before
   * that.
   */
  observeSaved({ raft: { id }, log }: ObservedMember, entries: readonly RaftEntry<string>[]): void {
    const { term, vote } = log.hardState;
    if (vote !== undefined) {
      const first = this.#votes.get(`${id}/${term}`) ?? vote;
      check(first === vote, "one vote per term", `${id} voted for ${first} and ${vote} in ${term}`);
      this.#votes.set(`${id}/${term}`, vote);
    }
    for (const entry of entries) {
      const place = `${entry.term}/${entry.index}`;
      const previous = log.term(entry.index - 1);
      const known = this.#entries.get(place) ?? { entry, previous };
      const isSame = known.entry === entry && known.previous === previous;
      check(isSame, "log matching", `${id} has another log up to ${place}`);
      this.#entries.set(place, known);
    }
  }

  observeApplied(
    { raft: { id }, applied }: ObservedMember,
    { index, term }: RaftEntry<string>,
  ): void {
    const committed = this.#committed.get(index)?.term;
    const isNext = index === applied + 1 && committed === term;
    check(isNext, "state machine safety", `${id} applied ${term}/${index} after ${applied}`);
  }

  /** Records a restart after a crash, which may lose any state that was not persisted. */
  observeRestart({ raft, log }: ObservedMember): void {
    const { term, commit } = log.hardState;
    this.#seen.set(raft.id, { term, commit });
  }

  observePreVote({ raft }: ObservedMember, termBefore: number): void {
    check(raft.term === termBefore, "pre-votes change no term", `${raft.id} is at ${raft.term}`);
  }

  observeRequest(context: unknown): void {
    this.#reads.set(context, this.#lastCommitted);
  }

  observeRead({ index, context }: Read): void {
    const committed = this.#reads.get(context) ?? 0;
    check(
      index >= committed,
      "linearizable reads",
      `read ${index}, but ${committed} was committed`,
    );
  }

  #observeLeader({ id, term }: Raft<string, string>, log: RaftLog<string, string>): void {
    const known = this.#leaders.get(term);
    check((known ?? id) === id, "one leader per term", `${known} and ${id} lead in term ${term}`);
    if (known !== undefined) return;
    this.#leaders.set(term, id);
    for (let index = log.firstIndex; index <= this.#lastCommitted; index++) {
      const committed = this.#committed.get(index);
      const isMissing = committed !== undefined && log.term(index) !== committed.term;
      const isOlder = committed !== undefined && committed.inTerm < term;
      const message = `${id} leads in term ${term} without the committed entry ${index}`;
      check(!isMissing || !isOlder, "leader completeness", message);
    }
  }

  #observeCommit(raft: Raft<string, string>, log: RaftLog<string, string>, before: number): void {
    const { id, term: inTerm, commit } = raft;
    if (raft.role === "leader") {
      const term = log.term(commit);
      check(term === inTerm, "commit rule", `${id} committed ${term}/${commit} in term ${inTerm}`);
      const copies = [...this.#members.values()].filter(
        (each) => commit < each.log.firstIndex || each.log.term(commit) === term,
      );
      const isQuorum = 2 * copies.length > this.#members.size;
      check(isQuorum, "commit rule", `${id} committed ${commit}, which ${copies.length} have`);
      for (let index = Math.max(before + 1, log.firstIndex); index <= commit; index++) {
        const known = this.#committed.get(index) ?? { term: log.term(index) ?? 0, inTerm };
        const isSame = known.term === log.term(index);
        check(isSame, "state machine safety", `${id} committed another entry at ${index}`);
        this.#committed.set(index, known);
      }
      this.#lastCommitted = Math.max(this.#lastCommitted, commit);
    }
    const isCommitted = commit <= this.#lastCommitted;
    check(isCommitted, "state machine safety", `${id} committed ${commit}, but no leader has`);
  }
}

function check(isKept: boolean, rule: RaftRule, message: string): void {
  if (!isKept) throw new BrokenRule(rule, message);
}
