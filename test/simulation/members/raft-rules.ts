import type { SimulatedCluster } from "../../../packages/etcd/member/src/testing/simulated-cluster.ts";
import type { SimulatedMember } from "../../../packages/etcd/member/src/testing/simulated-member.ts";
import { requireRule } from "./violation.ts";

type Log = SimulatedMember["disk"]["log"];
type LogEntry = NonNullable<ReturnType<Log["entry"]>>;

/** A member's raft state at the last check. */
interface Position {
  readonly term: number;
  readonly vote: bigint | undefined;
  readonly commit: number;
  readonly applied: number;
}

/** A committed entry. */
interface Committed {
  readonly entry: LogEntry;
  /** The latest term in which it can have been committed. */
  readonly term: number;
}

const start: Position = { term: 0, vote: undefined, commit: 0, applied: 0 };

/**
 * Checks raft's safety properties against everything seen since the start of the run.
 *
 * Mirrors: figure 3 of "In search of an understandable consensus algorithm" (Ongaro and Ousterhout
 * 2014).
 */
export class RaftRules {
  readonly #positions = new Map<bigint, Position>();
  readonly #leaders = new Map<number, bigint>();
  /** Every entry seen in any log, with its predecessor's term, keyed by index and term. */
  readonly #entries = new Map<string, { entry: LogEntry; before: number | undefined }>();
  readonly #committed = new Map<number, Committed>();

  /** How many terms had a leader. */
  get terms(): number {
    return this.#leaders.size;
  }

  /** Throws a Violation. */
  check({ members }: SimulatedCluster): void {
    for (const member of members) this.#checkLog(member);
    for (const member of members) if (member.isLeader) this.#checkLeader(member);
  }

  #checkLog({ id, disk }: SimulatedMember): void {
    const { log, appliedIndex: applied } = disk;
    const { term, vote, commit } = log.hardState;
    const before = this.#positions.get(id) ?? start;
    const now: Position = { term, vote, commit, applied };
    if (now.term === before.term && before.vote !== undefined) {
      requireRule("one vote", vote === before.vote, () => {
        return `${id} voted for ${before.vote} in term ${term}, and then for ${vote}`;
      });
    }
    const isSound = applied <= commit && commit <= log.lastIndex;
    const fell = term < before.term || commit < before.commit || applied < before.applied;
    requireRule("nothing falls back", isSound && !fell, () => {
      return `${id} had ${formatPosition(before)}, and now ${formatPosition(now)}, last ${log.lastIndex}`;
    });
    const from = Math.max(before.commit + 1, log.firstIndex);
    for (let index = from; index <= log.lastIndex; index++) this.#checkEntry(id, log, index);
    for (let index = from; index <= commit; index++) this.#checkCommitted(id, log, index);
    this.#positions.set(id, now);
  }

  #checkEntry(id: bigint, log: Log, index: number): void {
    const entry = log.entry(index) as LogEntry;
    const before = log.term(index - 1);
    const name = `${entry.term}/${index}`;
    const known = this.#entries.get(name);
    if (known === undefined) this.#entries.set(name, { entry, before });
    else {
      const isSame = known.entry === entry && known.before === before;
      requireRule("log matching", isSame, () => `${id} has another entry ${name}`);
    }
  }

  #checkCommitted(id: bigint, log: Log, index: number): void {
    const entry = log.entry(index) as LogEntry;
    const known = this.#committed.get(index);
    if (known === undefined) this.#committed.set(index, { entry, term: log.hardState.term });
    else {
      requireRule("state machine safety", known.entry === entry, () => {
        return `${id} committed ${entry.term}/${index}, but ${known.entry.term}/${index} was`;
      });
    }
  }

  #checkLeader({ id, disk: { log } }: SimulatedMember): void {
    const { term } = log.hardState;
    const known = this.#leaders.get(term);
    if (known !== undefined) {
      requireRule("one leader per term", known === id, () => `${known} and ${id} in ${term}`);
      return;
    }
    this.#leaders.set(term, id);
    for (const [index, committed] of this.#committed) {
      if (index < log.firstIndex || committed.term >= term) continue;
      requireRule("leader completeness", log.entry(index) === committed.entry, () => {
        return `${id} leads in term ${term} without ${committed.entry.term}/${index}`;
      });
    }
  }
}

function formatPosition({ term, commit, applied }: Position): string {
  return `term ${term}, commit ${commit}, applied ${applied}`;
}
