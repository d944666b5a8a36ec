import type { Timer } from "./clock.ts";

/** A timer that belongs to a `TimerQueue`. */
export interface PendingTimer extends Timer {
  readonly dueMs: number;
  /**
   * A sequence number that breaks ties: timers with the same due time fire in the order they were
   * set.
   */
  readonly order: number;
  readonly callback: () => unknown;
}

/** The width of a slot. It is about one message round trip, which keeps the near heap small. */
const slotMs = 16;

/**
 * A priority queue of timers, ordered by due time and then insertion. Timers in the current 16 ms
 * slot or earlier are in the near heap. Later ones wait unsorted in one slot per 16 ms, and the
 * slots form the far heap. Both heaps stay small no matter how many keep-alive timers are pending,
 * and most cancelled timers never enter a heap.
 */
export class TimerQueue {
  readonly #nearHeap: Entry[] = [];
  /** Timers in slots up to and including this slot number are in the near heap. */
  #lastNearSlot = Number.NEGATIVE_INFINITY;
  readonly #farHeap: Slot[] = [];
  readonly #slots = new Map<number, Slot>();
  readonly #now: () => number;
  #nextOrder = 0;
  #size = 0;

  /** `now` supplies the current time when a timer is reset. */
  constructor(now: () => number) {
    this.#now = now;
  }

  get size(): number {
    return this.#size;
  }

  /** The sequence number that the next timer will get. */
  get nextOrder(): number {
    return this.#nextOrder;
  }

  /** The next timer to fire. */
  get first(): PendingTimer | undefined {
    while (this.#nearHeap.length === 0 && this.#farHeap.length > 0) this.#promoteSlot();
    return this.#nearHeap[0];
  }

  add(dueMs: number, callback: () => unknown): PendingTimer {
    const entry = new Entry(this, dueMs, this.#nextOrder++, callback);
    this.#insert(entry);
    return entry;
  }

  /** Reschedules a timer as if it were set now, even if it has already left the queue. */
  reset(timer: PendingTimer, delayMs: number): void {
    this.remove(timer);
    const entry = timer as Entry;
    entry.dueMs = this.#now() + Math.max(0, delayMs);
    entry.order = this.#nextOrder++;
    this.#insert(entry);
  }

  /** Removes a timer if it is still queued. */
  remove(timer: PendingTimer): void {
    const entry = timer as Entry;
    const { slot } = entry;
    if (slot !== undefined) this.#removeFromSlot(slot, entry);
    else if (this.#nearHeap[entry.index] === entry) removeFromHeap(this.#nearHeap, entry);
    else return;
    this.#size -= 1;
  }

  #insert(entry: Entry): void {
    const slot = Math.floor(entry.dueMs / slotMs);
    this.#size += 1;
    if (slot <= this.#lastNearSlot) push(this.#nearHeap, entry);
    else this.#getSlot(slot).add(entry);
  }

  #getSlot(number: number): Slot {
    const existing = this.#slots.get(number);
    if (existing !== undefined) return existing;
    const slot = new Slot(number);
    this.#slots.set(number, slot);
    push(this.#farHeap, slot);
    return slot;
  }

  /** An empty slot is deleted, or each call's cancelled timeout would hold memory until it was due. */
  #removeFromSlot(slot: Slot, entry: Entry): void {
    slot.remove(entry);
    if (slot.entries.length === 0) this.#deleteSlot(slot);
  }

  #deleteSlot(slot: Slot): void {
    removeFromHeap(this.#farHeap, slot);
    this.#slots.delete(slot.dueMs);
  }

  /** Moves the timers of the earliest slot into the near heap. */
  #promoteSlot(): void {
    const slot = this.#farHeap[0] as Slot;
    this.#deleteSlot(slot);
    this.#lastNearSlot = slot.dueMs;
    for (const entry of slot.entries) {
      entry.slot = undefined;
      push(this.#nearHeap, entry);
    }
  }
}

/** A heap element that tracks its own index. */
interface HeapNode {
  readonly dueMs: number;
  readonly order: number;
  index: number;
}

class Entry implements PendingTimer, HeapNode {
  dueMs: number;
  order: number;
  readonly callback: () => unknown;
  /** Its index in the heap or the slot. */
  index = -1;
  /** The slot that holds it, unless it is in the near heap. */
  slot: Slot | undefined = undefined;
  readonly #queue: TimerQueue;

  constructor(queue: TimerQueue, dueMs: number, order: number, callback: () => unknown) {
    this.dueMs = dueMs;
    this.order = order;
    this.callback = callback;
    this.#queue = queue;
  }

  cancel(): void {
    this.#queue.remove(this);
  }

  reset(delayMs: number): void {
    this.#queue.reset(this, delayMs);
  }
}

/** The timers of one slot. `dueMs` holds the slot number, by which the far heap is ordered. */
class Slot implements HeapNode {
  readonly dueMs: number;
  readonly order = 0;
  index = -1;
  readonly entries: Entry[] = [];

  constructor(number: number) {
    this.dueMs = number;
  }

  add(entry: Entry): void {
    entry.slot = this;
    entry.index = this.entries.length;
    this.entries.push(entry);
  }

  /** Removes an entry by moving the last one into its position. */
  remove(entry: Entry): void {
    const last = this.entries.pop() as Entry;
    if (last !== entry) {
      this.entries[entry.index] = last;
      last.index = entry.index;
    }
    entry.slot = undefined;
    entry.index = -1;
  }
}

/** Inserts into an array-backed binary min-heap, where node i has children 2i+1 and 2i+2. */

function push<T extends HeapNode>(heap: T[], item: T): void {
  item.index = heap.length;
  heap.push(item);
  siftUp(heap, item);
}

function removeFromHeap<T extends HeapNode>(heap: T[], item: T): void {
  const last = heap.pop();
  if (last !== undefined && last !== item) {
    heap[item.index] = last;
    last.index = item.index;
    siftUp(heap, last);
    siftDown(heap, last);
  }
  item.index = -1;
}

function siftUp<T extends HeapNode>(heap: T[], item: T): void {
  let { index } = item;
  while (index > 0) {
    const parentIndex = (index - 1) >> 1;
    const parent = heap[parentIndex] as T;
    if (isBefore(parent, item)) break;
    heap[index] = parent;
    parent.index = index;
    index = parentIndex;
  }
  heap[index] = item;
  item.index = index;
}

function siftDown<T extends HeapNode>(heap: T[], item: T): void {
  const { length } = heap;
  let { index } = item;
  for (let childIndex = 2 * index + 1; childIndex < length; childIndex = 2 * index + 1) {
    if (childIndex + 1 < length && isBefore(heap[childIndex + 1] as T, heap[childIndex] as T))
      childIndex += 1;
    const child = heap[childIndex] as T;
    if (isBefore(item, child)) break;
    heap[index] = child;
    child.index = index;
    index = childIndex;
  }
  heap[index] = item;
  item.index = index;
}

function isBefore(a: HeapNode, b: HeapNode): boolean {
  return a.dueMs === b.dueMs ? a.order < b.order : a.dueMs < b.dueMs;
}

let pendingYields = 0;

/** Yields to the event loop in the middle of some work. Virtual clocks do not advance meanwhile. */
export async function nextTurn(): Promise<void> {
  pendingYields += 1;
  await new Promise((resolve) => setImmediate(resolve));
  pendingYields -= 1;
}

/** Waits until all microtasks have run, and until no work is suspended in `nextTurn`. */
export async function settle(): Promise<void> {
  do await new Promise((resolve) => setImmediate(resolve));
  while (pendingYields > 0);
}

/** Like `settle`, but avoids an event loop iteration unless work is suspended in `nextTurn`. */
export function settleMicrotasks(): Promise<void> {
  return new Promise((resolve) =>
    process.nextTick(() => (pendingYields > 0 ? void settle().then(resolve) : resolve())),
  );
}
