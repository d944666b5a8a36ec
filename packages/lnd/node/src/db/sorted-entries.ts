import type { KeyValue, KeyValueView, ScanOptions } from "./key-value-store.ts";

/**
 * An entry, with key and value stored as latin1 strings. Small buffers are slices of a shared pool,
 * so retaining one would pin about ten times the memory that the entry needs.
 */
interface Entry {
  readonly name: string;
  readonly text: string;
}

/** A sorted run of adjacent entries. */
type Leaf = readonly Entry[];

const maxLeafEntries = 256;

/**
 * An immutable sorted map. `with` returns a new map that shares all unchanged leaves, so readers
 * keep a snapshot while others write, and no operation copies everything.
 */
export class SortedEntries implements KeyValueView {
  /** No leaf is empty. */
  readonly #leaves: readonly Leaf[];

  private constructor(leaves: readonly Leaf[]) {
    this.#leaves = leaves;
  }

  /** Builds a map from values by latin1 key. */
  static from(entries: ReadonlyMap<string, Buffer>): SortedEntries {
    const sorted = [...entries].sort(([a], [b]) => (a < b ? -1 : 1));
    const leaves: Entry[][] = [];
    for (const [index, [name, value]] of sorted.entries()) {
      if (index % maxLeafEntries === 0) leaves.push([]);
      leaves.at(-1)?.push({ name, text: value.toString("latin1") });
    }
    return new SortedEntries(leaves);
  }

  /** Returns a copy with the writes applied. An undefined value deletes its key. */
  with(writes: ReadonlyMap<string, Buffer | undefined>): SortedEntries {
    const leaves = [...this.#leaves];
    for (const [name, value] of writes) {
      const index = findLeaf(leaves, name);
      const leaf = leaves[index] ?? [];
      const position = findPosition(leaf, name);
      const deleteCount = leaf[position]?.name === name ? 1 : 0;
      const newEntries = value === undefined ? [] : [{ name, text: value.toString("latin1") }];
      leaves.splice(index, 1, ...splitLeaf(leaf.toSpliced(position, deleteCount, ...newEntries)));
    }
    return new SortedEntries(leaves);
  }

  async get(key: Buffer): Promise<Buffer | undefined> {
    return this.getSync(key);
  }

  async scan(start: Buffer, end: Buffer, options: ScanOptions): Promise<readonly KeyValue[]> {
    return this.scanSync(start, end, options);
  }

  getSync(key: Buffer): Buffer | undefined {
    const name = key.toString("latin1");
    const leaf = this.#leaves[findLeaf(this.#leaves, name)] ?? [];
    const found = leaf[findPosition(leaf, name)];
    return found?.name === name ? toBytes(found.text) : undefined;
  }

  scanSync(start: Buffer, end: Buffer, options: ScanOptions): readonly KeyValue[] {
    const { limit, isReversed = false } = options;
    const [first, last] = [start.toString("latin1"), end.toString("latin1")];
    const isOutOfRange = isReversed
      ? ({ name }: Entry) => name < first
      : ({ name }: Entry) => name >= last;
    const found: KeyValue[] = [];
    for (const entry of isReversed ? this.#iterateBefore(last) : this.#iterateFrom(first)) {
      if (found.length >= limit || isOutOfRange(entry)) break;
      found.push(toKeyValue(entry));
    }
    return found;
  }

  *[Symbol.iterator](): Iterator<KeyValue> {
    for (const leaf of this.#leaves) for (const entry of leaf) yield toKeyValue(entry);
  }

  /** Iterates over the entries from a key onwards. */
  *#iterateFrom(name: string): Iterable<Entry> {
    const first = findLeaf(this.#leaves, name);
    for (let index = first; index < this.#leaves.length; index++) {
      const leaf = this.#leaves[index] as Leaf;
      for (
        let position = index === first ? findPosition(leaf, name) : 0;
        position < leaf.length;
        position++
      ) {
        yield leaf[position] as Entry;
      }
    }
  }

  /** Iterates backwards over the entries before a key. */
  *#iterateBefore(name: string): Iterable<Entry> {
    const first = findLeaf(this.#leaves, name);
    for (let index = first; index >= 0; index--) {
      const leaf = this.#leaves[index] ?? [];
      for (
        let position = index === first ? findPosition(leaf, name) : leaf.length;
        position > 0;
        position--
      ) {
        yield leaf[position - 1] as Entry;
      }
    }
  }
}

/** Returns the index of the leaf that would contain a key. */
function findLeaf(leaves: readonly Leaf[], name: string): number {
  const isAfter = (leaf: Leaf) => (leaf[0] as Entry).name > name;
  return Math.max(0, firstIndex(leaves, isAfter) - 1);
}

/** Returns the index of a key in its leaf, or the index at which to insert it. */
function findPosition(leaf: Leaf, name: string): number {
  return firstIndex(leaf, (entry) => entry.name >= name);
}

function toKeyValue({ name, text }: Entry): KeyValue {
  return { key: toBytes(name), value: toBytes(text) };
}

function toBytes(text: string): Buffer {
  return Buffer.from(text, "latin1");
}

/**
 * Binary search: returns the index of the first item that satisfies a monotonic predicate, or the
 * length if none does.
 */
function firstIndex<T>(items: readonly T[], predicate: (item: T) => boolean): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (predicate(items[middle] as T)) high = middle;
    else low = middle + 1;
  }
  return low;
}

function splitLeaf(entries: Leaf): readonly Leaf[] {
  if (entries.length === 0) return [];
  if (entries.length <= maxLeafEntries) return [entries];
  const half = entries.length >>> 1;
  return [entries.slice(0, half), entries.slice(half)];
}
