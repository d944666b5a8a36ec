/** An entry of a `DeadlineQueue`. */
export interface Deadline<T> {
  readonly item: T;
  readonly dueMs: number;
}

class Entry<T> implements Deadline<T> {
  readonly item: T;
  /** The insertion order, which breaks ties between equal deadlines. */
  readonly order: number;
  dueMs: number;
  /** The heap's sort key. It is earlier than `dueMs` if the deadline was postponed. */
  heapMs: number;
  /** Its position in the heap, or -1 when it is not in it. */
  index: number;

  constructor(item: T, order: number, dueMs: number) {
    this.item = item;
    this.order = order;
    this.dueMs = dueMs;
    this.heapMs = dueMs;
    this.index = -1;
  }

  isBefore(other: Entry<T>): boolean {
    return this.heapMs === other.heapMs ? this.order < other.order : this.heapMs < other.heapMs;
  }
}

/**
 * A priority queue ordered by deadline. Items with equal deadlines keep their insertion order.
 *
 * It is a binary min-heap whose entries track their own index, so updates leave no stale entries.
 * Postponing is lazy: an entry stays in place until it reaches the front. A lease therefore moves
 * once per TTL, however often it is renewed.
 * Example: add 30, 10 and 20, postpone the 10 to 40, and then peek:
 *
 *     [30]  →  [10, 30]  →  [10, 30, 20]  →  [10 (40), 30, 20]  →  [20, 30, 40]
 */
export class DeadlineQueue<T> {
  readonly #heap: Entry<T>[] = [];
  #added = 0;

  get size(): number {
    return this.#heap.length;
  }

  /** The earliest deadline. */
  peek(): Deadline<T> | undefined {
    let first = this.#heap[0];
    while (first !== undefined && first.heapMs < first.dueMs) {
      first.heapMs = first.dueMs;
      this.#siftDown(first);
      first = this.#heap[0];
    }
    return first;
  }

  add(dueMs: number, item: T): Deadline<T> {
    const entry = new Entry(item, this.#added++, dueMs);
    this.#heap.push(entry);
    entry.index = this.#heap.length - 1;
    this.#siftUp(entry);
    return entry;
  }

  /** Changes a deadline of this queue. */
  move(deadline: Deadline<T>, dueMs: number): void {
    const entry = this.#requireEntry(deadline);
    entry.dueMs = dueMs;
    if (dueMs >= entry.heapMs) return;
    entry.heapMs = dueMs;
    this.#siftUp(entry);
  }

  remove(deadline: Deadline<T>): void {
    const entry = this.#requireEntry(deadline);
    const last = this.#heap.pop() as Entry<T>;
    if (last !== entry) {
      this.#setAt(last, entry.index);
      this.#siftUp(last);
      this.#siftDown(last);
    }
    entry.index = -1;
  }

  /** Every item in the queue, the earliest first. */
  inOrder(): T[] {
    const sorted = this.#heap.toSorted((a, b) => a.dueMs - b.dueMs || a.order - b.order);
    return sorted.map((entry) => entry.item);
  }

  #requireEntry(deadline: Deadline<T>): Entry<T> {
    if (deadline instanceof Entry && this.#heap[deadline.index] === deadline) return deadline;
    throw new Error("the deadline is not in this queue");
  }

  #siftUp(entry: Entry<T>): void {
    while (entry.index > 0) {
      const parent = this.#heap[(entry.index - 1) >> 1];
      if (parent === undefined || !entry.isBefore(parent)) return;
      this.#swap(entry, parent);
    }
  }

  #siftDown(entry: Entry<T>): void {
    for (;;) {
      const left = this.#heap[2 * entry.index + 1];
      const right = this.#heap[2 * entry.index + 2];
      const child =
        right !== undefined && left !== undefined && right.isBefore(left) ? right : left;
      if (child === undefined || !child.isBefore(entry)) return;
      this.#swap(child, entry);
    }
  }

  #swap(a: Entry<T>, b: Entry<T>): void {
    const index = a.index;
    this.#setAt(a, b.index);
    this.#setAt(b, index);
  }

  #setAt(entry: Entry<T>, index: number): void {
    this.#heap[index] = entry;
    entry.index = index;
  }
}
