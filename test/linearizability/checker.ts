/** An operation in a history. Timestamps can be any numbers that order all calls and returns. */
export interface Operation<Op, Output> {
  readonly client: number;
  readonly op: Op;
  readonly called: number;
  /**
   * Absent if the client got no response. The operation may then take effect at any later time, or
   * never.
   */
  readonly result?: { readonly returned: number; readonly output: Output };
}

/** The sequential specification of the system. */
export interface Model<State, Op, Output> {
  readonly initial: State;
  /** Applies an operation without mutating `state`. */
  step(state: State, op: Op): { readonly state: State; readonly output: Output };
  agrees(expected: Output, seen: Output): boolean;
  /** Returns a string that is equal only for equal states. */
  fingerprint(state: State): string;
  /**
   * A number that no operation decreases, such as a revision. It is read from states, and from
   * outputs that reveal it. The search uses it to prune most orders.
   */
  readonly rank?: {
    of(state: State): number;
    in(output: Output): number | undefined;
  };
  /**
   * Builds a predicate that rules out states that contradict an output anywhere in the history.
   * This lets the search abandon an order long before it reaches that output.
   */
  evidence?(operations: readonly Operation<Op, Output>[]): (state: State) => boolean;
}

/** Whether some sequential order of the operations explains what every client saw. */
export type Verdict<State, Op, Output> =
  | { readonly kind: "linearizable"; readonly order: readonly Operation<Op, Output>[] }
  | {
      readonly kind: "violation";
      /** The longest valid prefix that the search found. */
      readonly order: readonly Operation<Op, Output>[];
      /** The state after that prefix. */
      readonly state: State;
      /**
       * The operation that had to be linearized before the search could continue, but fits nowhere.
       */
      readonly stuck: Operation<Op, Output>;
    }
  | { readonly kind: "gaveUp"; readonly steps: number };

/** The search gives up after this many steps. */
const maxSteps = 500_000;

/**
 * Searches for a linearization by backtracking. The candidates at each step are the operations that
 * were called before the earliest remaining return. Operations with an unknown outcome are tried
 * last. Each combination of linearized operations and resulting state is visited once.
 *
 * Example: `put x 1` and `get x` overlap, then `put x 2` follows. If the get saw 1, the order is
 * put, get, put. If it saw 2, there is no valid order, because it returned before that put was
 * called.
 *
 * Mirrors: Wing and Gong, "Testing and verifying concurrent objects" (1993), with the memoization
 * of Lowe, "Testing for linearizability" (2017).
 */
export function checkLinearizable<State, Op, Output>(
  model: Model<State, Op, Output>,
  operations: readonly Operation<Op, Output>[],
): Verdict<State, Op, Output> {
  return new Search(model, operations).run();
}

/**
 * Like `checkLinearizable`, but checks each object separately, which is much faster. A history of
 * single-object operations is linearizable if and only if each object's history is (Herlihy and
 * Wing 1990). Do not use this for models whose objects share state, such as a revision.
 */
export function checkByObject<State, Op, Output>(
  model: Model<State, Op, Output>,
  operations: readonly Operation<Op, Output>[],
  objectOf: (op: Op) => string,
): Verdict<State, Op, Output> {
  const order: Operation<Op, Output>[] = [];
  for (const object of new Set(operations.map(({ op }) => objectOf(op)))) {
    const part = operations.filter(({ op }) => objectOf(op) === object);
    const verdict = checkLinearizable(model, part);
    if (verdict.kind !== "linearizable") return verdict;
    order.push(...verdict.order);
  }
  return { kind: "linearizable", order };
}

/**
 * A call or return in a doubly linked list that is ordered by time. Calls with an unknown outcome
 * are in a separate list.
 */
interface Entry {
  readonly kind: "head" | "call" | "return";
  /** The operation's index in call order. */
  readonly index: number;
  readonly at: number;
  previous: Entry | undefined;
  next: Entry | undefined;
}

interface Choice<State> {
  readonly call: Entry;
  readonly before: State;
}

class Search<State, Op, Output> {
  readonly #model: Model<State, Op, Output>;
  readonly #operations: readonly Operation<Op, Output>[];
  readonly #returns = new Map<number, Entry>();
  readonly #known: Entry;
  readonly #unknown: Entry;
  readonly #tried = new Set<string>();
  readonly #ranks: RankQueue;
  readonly #canBe: (state: State) => boolean;
  readonly #choices: Choice<State>[] = [];
  #state: State;
  /** The number of operations with a known result that are not yet linearized. */
  #left: number;
  #best: { order: Operation<Op, Output>[]; state: State; stuck: number } | undefined;

  constructor(model: Model<State, Op, Output>, operations: readonly Operation<Op, Output>[]) {
    this.#model = model;
    this.#state = model.initial;
    this.#operations = operations.toSorted((a, b) => a.called - b.called);
    this.#left = operations.filter(({ result }) => result !== undefined).length;
    this.#ranks = new RankQueue(
      this.#operations.map(({ result }) => result && model.rank?.in(result.output)),
    );
    this.#canBe = model.evidence?.(operations) ?? (() => true);
    this.#known = this.#linked(true);
    this.#unknown = this.#linked(false);
  }

  run(): Verdict<State, Op, Output> {
    let entry = this.#known.next;
    for (let steps = 0; this.#left > 0; steps++) {
      if (steps > maxSteps) return { kind: "gaveUp", steps };
      if (entry !== undefined && this.#isOpen(entry)) {
        entry = this.#take(entry) ? this.#known.next : this.#after(entry);
        continue;
      }
      // All candidates before the earliest remaining return have failed, so backtrack.
      this.#remember(this.#firstReturn());
      const choice = this.#choices.pop();
      if (choice === undefined) return this.#violation();
      this.#takeBack(choice);
      entry = this.#after(choice.call);
    }
    return { kind: "linearizable", order: this.#order() };
  }

  /** Returns the next candidate after this call. Calls with a known outcome come first. */
  #after({ next, index }: Entry): Entry | undefined {
    const isKnown = this.#returns.has(index);
    return isKnown && next?.kind !== "call" ? this.#unknown.next : next;
  }

  /** Whether an operation was called before the earliest remaining return. */
  #isOpen(call: Entry): boolean {
    return call.kind === "call" && call.at < (this.#firstReturn()?.at ?? Infinity);
  }

  /** Finds the earliest remaining return. At most one call per client precedes it. */
  #firstReturn(): Entry | undefined {
    let entry = this.#known.next;
    while (entry?.kind === "call") entry = entry.next;
    return entry;
  }

  /** Linearizes an operation next, unless it contradicts the model or was already tried. */
  #take(call: Entry): boolean {
    const { op, result } = this.#operation(call.index);
    const { state, output } = this.#model.step(this.#state, op);
    if (result !== undefined && !this.#model.agrees(output, result.output)) return false;
    if ((this.#model.rank?.of(state) ?? 0) > this.#ranks.least) return false;
    if (!this.#canBe(state)) return false;
    const fingerprint = this.#model.fingerprint(state);
    // Skip an operation with an unknown outcome if it would not change the state.
    if (result === undefined && fingerprint === this.#model.fingerprint(this.#state)) return false;
    this.#lift(call);
    const key = `${this.#notDone()} ${fingerprint}`;
    if (this.#tried.has(key)) {
      this.#putBack(call);
      return false;
    }
    this.#tried.add(key);
    this.#choices.push({ call, before: this.#state });
    this.#state = state;
    return true;
  }

  #takeBack({ call, before }: Choice<State>): void {
    this.#putBack(call);
    this.#state = before;
  }

  #putBack(call: Entry): void {
    const end = this.#returns.get(call.index);
    if (end !== undefined) {
      link(end);
      this.#left += 1;
    }
    link(call);
    this.#ranks.putBack(call.index);
  }

  #lift(call: Entry): void {
    unlink(call);
    this.#ranks.take(call.index);
    const end = this.#returns.get(call.index);
    if (end === undefined) return;
    unlink(end);
    this.#left -= 1;
  }

  /**
   * Builds a cache key for the set of linearized operations from its complement. The key lists the
   * open calls, the first call that is not open (no later call is linearized either), and the
   * earlier calls with an unknown outcome.
   */
  #notDone(): string {
    const indexes: number[] = [];
    let entry = this.#known.next;
    for (; entry?.kind === "call"; entry = entry.next) indexes.push(entry.index);
    while (entry?.kind === "return") entry = entry.next;
    indexes.push(entry?.index ?? -1);
    const until = entry?.at ?? Infinity;
    for (let other = this.#unknown.next; other && other.at < until; other = other.next) {
      indexes.push(other.index);
    }
    return indexes.join();
  }

  #remember(end: Entry | undefined): void {
    if (this.#choices.length < (this.#best?.order.length ?? 0)) return;
    this.#best = { order: this.#order(), state: this.#state, stuck: end?.index ?? 0 };
  }

  #violation(): Verdict<State, Op, Output> {
    const { order = [], state = this.#model.initial, stuck = 0 } = this.#best ?? {};
    return { kind: "violation", order, state, stuck: this.#operation(stuck) };
  }

  #order(): Operation<Op, Output>[] {
    return this.#choices.map(({ call }) => this.#operation(call.index));
  }

  #operation(index: number): Operation<Op, Output> {
    const operation = this.#operations[index];
    if (operation === undefined) throw new Error(`no operation ${index}`);
    return operation;
  }

  #linked(isKnown: boolean): Entry {
    const entries: Entry[] = this.#operations.flatMap(({ called, result }, index) => {
      if ((result !== undefined) !== isKnown) return [];
      const call = entryOf("call", index, called);
      if (result === undefined) return [call];
      const end = entryOf("return", index, result.returned);
      this.#returns.set(index, end);
      return [call, end];
    });
    const head = entryOf("head", -1, Number.NEGATIVE_INFINITY);
    let previous = head;
    for (const entry of entries.toSorted((a, b) => a.at - b.at)) {
      previous.next = entry;
      entry.previous = previous;
      previous = entry;
    }
    return head;
  }
}

/** The known ranks of the operations that are not yet linearized. */
class RankQueue {
  readonly #ranks: readonly (number | undefined)[];
  /** The indexes of the operations that have a rank, lowest rank first. */
  readonly #order: readonly number[];
  readonly #places = new Map<number, number>();
  readonly #taken = new Set<number>();
  /** All operations before this position are linearized. */
  #first = 0;

  constructor(ranks: readonly (number | undefined)[]) {
    const rankOf = (index: number) => ranks[index] ?? 0;
    this.#ranks = ranks;
    this.#order = [...ranks.keys()]
      .filter((index) => ranks[index] !== undefined)
      .toSorted((a, b) => rankOf(a) - rankOf(b));
    for (const [place, index] of this.#order.entries()) this.#places.set(index, place);
  }

  get least(): number {
    return this.#ranks[this.#order[this.#first] ?? -1] ?? Number.POSITIVE_INFINITY;
  }

  take(index: number): void {
    this.#taken.add(index);
    while (this.#taken.has(this.#order[this.#first] ?? -1)) this.#first += 1;
  }

  putBack(index: number): void {
    this.#taken.delete(index);
    this.#first = Math.min(this.#first, this.#places.get(index) ?? this.#first);
  }
}

function entryOf(kind: Entry["kind"], index: number, at: number): Entry {
  return { kind, index, at, previous: undefined, next: undefined };
}

function unlink({ previous, next }: Entry): void {
  if (previous !== undefined) previous.next = next;
  if (next !== undefined) next.previous = previous;
}

/** Relinks a removed entry. Entries must be relinked in the reverse order of their removal. */
function link(entry: Entry): void {
  const { previous, next } = entry;
  if (previous !== undefined) previous.next = entry;
  if (next !== undefined) next.previous = entry;
}
