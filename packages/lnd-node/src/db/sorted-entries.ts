import type { KeyValue, KeyValueView, ScanOptions } from "./key-value-store.ts";

/**
 * An entry as it is kept: key and value with one character per byte. Small buffers share blocks of memory, and one that
 * is kept keeps its whole block, ten times what the entry needs.
 */
interface Entry {
  readonly name: string;
  readonly text: string;
}

/** Some neighbouring entries, in the order of their keys. */
type Leaf = readonly Entry[];

const maxLeafEntries = 256;

/**
 * Immutable entries in the order of their keys: `with` returns new ones, which share every unchanged leaf. So a reader
 * keeps its version while others write, and neither a read nor a write copies everything.
 */
export class SortedEntries implements KeyValueView {
  /** Never empty. */
  readonly #leaves: readonly Leaf[];

  private constructor(leaves: readonly Leaf[]) {
    this.#leaves = leaves;
  }

  /** Entries by key, one character per byte. */
  static from(entries: ReadonlyMap<string, Buffer>): SortedEntries {
    const sorted = [...entries].sort(([a], [b]) => (a < b ? -1 : 1));
    const leaves: Entry[][] = [];
    for (const [index, [name, value]] of sorted.entries()) {
      if (index % maxLeafEntries === 0) leaves.push([]);
      leaves.at(-1)?.push({ name, text: value.toString("latin1") });
    }
    return new SortedEntries(leaves);
  }

  /** These entries with some written or, where the value is undefined, deleted. */
  with(writes: ReadonlyMap<string, Buffer | undefined>): SortedEntries {
    const leaves = [...this.#leaves];
    for (const [name, value] of writes) {
      const index = leafOf(leaves, name);
      const leaf = leaves[index] ?? [];
      const place = placeOf(leaf, name);
      const replaced = leaf[place]?.name === name ? 1 : 0;
      const added = value === undefined ? [] : [{ name, text: value.toString("latin1") }];
      leaves.splice(index, 1, ...inLeaves(leaf.toSpliced(place, replaced, ...added)));
    }
    return new SortedEntries(leaves);
  }

  async get(key: Buffer): Promise<Buffer | undefined> {
    const name = key.toString("latin1");
    const leaf = this.#leaves[leafOf(this.#leaves, name)] ?? [];
    const found = leaf[placeOf(leaf, name)];
    return found?.name === name ? bytesOf(found.text) : undefined;
  }

  async scan(start: Buffer, end: Buffer, options: ScanOptions): Promise<readonly KeyValue[]> {
    const { limit, isReversed = false } = options;
    const [first, last] = [start.toString("latin1"), end.toString("latin1")];
    const isOutside = isReversed
      ? ({ name }: Entry) => name < first
      : ({ name }: Entry) => name >= last;
    const found: KeyValue[] = [];
    for (const entry of isReversed ? this.#before(last) : this.#from(first)) {
      if (found.length >= limit || isOutside(entry)) break;
      found.push(keyValueOf(entry));
    }
    return found;
  }

  *[Symbol.iterator](): Iterator<KeyValue> {
    for (const leaf of this.#leaves) for (const entry of leaf) yield keyValueOf(entry);
  }

  /** Entries from a key on. */
  *#from(name: string): Iterable<Entry> {
    const first = leafOf(this.#leaves, name);
    for (let index = first; index < this.#leaves.length; index++) {
      const leaf = this.#leaves[index] as Leaf;
      for (let place = index === first ? placeOf(leaf, name) : 0; place < leaf.length; place++) {
        yield leaf[place] as Entry;
      }
    }
  }

  /** Entries before a key, the last one first. */
  *#before(name: string): Iterable<Entry> {
    const first = leafOf(this.#leaves, name);
    for (let index = first; index >= 0; index--) {
      const leaf = this.#leaves[index] ?? [];
      for (let place = index === first ? placeOf(leaf, name) : leaf.length; place > 0; place--) {
        yield leaf[place - 1] as Entry;
      }
    }
  }
}

/** The leaf that may contain a key: the last one that does not begin after it. */
function leafOf(leaves: readonly Leaf[], name: string): number {
  const isAfter = (leaf: Leaf) => (leaf[0] as Entry).name > name;
  return Math.max(0, firstIndex(leaves, isAfter) - 1);
}

/** The index of a key in its leaf, or where it would be. */
function placeOf(leaf: Leaf, name: string): number {
  return firstIndex(leaf, (entry) => entry.name >= name);
}

function keyValueOf({ name, text }: Entry): KeyValue {
  return { key: bytesOf(name), value: bytesOf(text) };
}

function bytesOf(text: string): Buffer {
  return Buffer.from(text, "latin1");
}

/**
 * The index of the first item for which the condition holds, if it then holds for all later ones; the length if it
 * holds for no item.
 */
function firstIndex<T>(items: readonly T[], holds: (item: T) => boolean): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(items[middle] as T)) high = middle;
    else low = middle + 1;
  }
  return low;
}

function inLeaves(entries: Leaf): readonly Leaf[] {
  if (entries.length === 0) return [];
  if (entries.length <= maxLeafEntries) return [entries];
  const half = entries.length >>> 1;
  return [entries.slice(0, half), entries.slice(half)];
}
