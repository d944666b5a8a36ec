import type { NodeActivity, StateUpdate } from "@leaderlab/lnd-lightning";

/** The most points that one recording holds. */
export const maxPoints = 1000;
/** How many transactions are remembered. An older one adds a point when it is next reported. */
const maxTransactions = 10_000;

interface KnownRecord {
  readonly hash: string;
  readonly index: number;
  readonly state: string;
  readonly createdUnixMs: number;
}

/** A node's recent invoices or payments when a recording began. */
interface History {
  /** The records, keyed by the index that lnd reports. */
  readonly records: ReadonlyMap<number, KnownRecord>;
  readonly lastIndex: number;
  readonly lastUnixMs: number;
}

/** Names and numbers the points that an app passes from now on. */
export class PointRecording {
  /** Oldest first. */
  readonly points: string[] = [];
  readonly #subjects = new Map<string, Set<unknown>>();
  readonly #history: Record<"invoice" | "payment", History>;
  /** The state in which the app was last sent each transaction, oldest first. */
  readonly #transactions: Map<string, string>;
  /** The same, from before this recording. */
  readonly #earlierTransactions: ReadonlyMap<string, string>;

  constructor(activity?: Pick<NodeActivity, "invoices" | "payments">, previous?: PointRecording) {
    this.#earlierTransactions = previous === undefined ? new Map() : previous.#transactions;
    this.#transactions = new Map(this.#earlierTransactions);
    const payments = (activity?.payments.list() ?? []).map((payment) => ({
      ...payment,
      index: payment.reportedIndex,
      state: payment.status,
    }));
    this.#history = {
      invoice: toHistory(activity?.invoices.list() ?? []),
      payment: toHistory(payments),
    };
  }

  get isFull(): boolean {
    return this.points.length >= maxPoints;
  }

  /**
   * Records a point, and returns its name with its number. Returns undefined if it has been passed
   * for this subject before, as in a poll. Without a subject, it is always new.
   */
  add(name: string, subject: unknown = Symbol()): string | undefined {
    const subjects = this.#subjects.get(name) ?? new Set();
    if (this.isFull || subjects.has(subject)) return undefined;
    this.#subjects.set(name, subjects.add(subject));
    this.points.push(subjects.size === 1 ? name : `${name}#${subjects.size}`);
    return this.points.at(-1);
  }

  /** Remembers the states of transactions, which have no index that would tell their age. */
  noteSent(updates: readonly StateUpdate[]): void {
    for (const { item, hash, state } of updates)
      if (item === undefined && hash !== "") this.#transactions.set(hash, state);
    for (const oldest of this.#transactions.keys()) {
      if (this.#transactions.size <= maxTransactions) break;
      this.#transactions.delete(oldest);
    }
  }

  /** Whether a state is older than the recording, and so must not shift the numbers. */
  isStale({ item, hash, state }: StateUpdate): boolean {
    if (item === undefined) return this.#earlierTransactions.get(hash) === state;
    const { records, lastIndex, lastUnixMs } = this.#history[item.kind];
    // Compare both, because SQLite reuses indexes and a paused clock repeats timestamps.
    const isOld = item.index <= lastIndex && Math.floor(item.createdUnixMs) <= lastUnixMs;
    const known = records.get(item.index);
    return isOld && (known === undefined || (known.hash === hash && known.state === state));
  }
}

/** Indexes `records`, which must be sorted newest first. If two share an index, the newer wins. */
function toHistory(records: readonly KnownRecord[]): History {
  const findMax = (key: "index" | "createdUnixMs") =>
    records.reduce((max, record) => Math.max(max, record[key]), 0);
  return {
    records: new Map(records.toReversed().map((record) => [record.index, record])),
    lastIndex: findMax("index"),
    lastUnixMs: findMax("createdUnixMs"),
  };
}
