import { copyData, isSameData } from "./plain-data.ts";

/** A row's key, and its new value or undefined if the row was deleted. */
export type RowChange = readonly [key: string, value: unknown];

/** A part of the ledger's state, as rows of plain data that are saved one by one. */
export interface StateTable {
  /** Returns the rows that changed since the last call or `restore`. At first that is all rows. */
  takeChanges(): Iterable<RowChange>;
  /** Loads saved rows, in the order in which they were first saved, into an empty table. */
  restore(rows: ReadonlyMap<string, unknown>): void;
}

/** Tables by name. They are restored in this order, and their names are part of the format. */
export type StateTables = Readonly<Record<string, StateTable>>;

/** Options of `comparedTable`. */
export interface ComparedTableOptions<Row> {
  /** Lists the current rows. */
  rows(): Iterable<readonly [key: string, row: Row]>;
  restore(row: Row, key: string): void;
}

/**
 * Creates a table that finds changes by comparing each row with its saved copy. Rows may be mutated
 * in place, but every save visits all of them, so it suits only state that has a row per
 * node, and a few fields in it. All other state belongs in a `TrackedMap`.
 */
export function comparedTable<Row>(options: ComparedTableOptions<Row>): StateTable {
  const { rows, restore } = options;
  const saved = new Map<string, unknown>();
  return {
    takeChanges() {
      const changes: RowChange[] = [];
      const keys = new Set<string>();
      for (const [key, row] of rows()) {
        keys.add(key);
        if (isSameData(row, saved.get(key))) continue;
        saved.set(key, copyData(row));
        changes.push([key, row]);
      }
      for (const key of saved.keys()) {
        if (!keys.has(key) && saved.delete(key)) changes.push([key, undefined]);
      }
      return changes;
    },
    restore(savedRows) {
      for (const [key, row] of savedRows as ReadonlyMap<string, Row>) {
        saved.set(key, copyData(row));
        restore(row, key);
      }
    },
  };
}

/** Creates a `comparedTable` for a small map whose values may be mutated in place. */
export function mapTable<Row>(map: Map<string, Row>): StateTable {
  return comparedTable<Row>({ rows: () => map, restore: (row, key) => map.set(key, row) });
}

/** Creates a `comparedTable` for a single value. */
export function valueTable<Value>(get: () => Value, set: (value: Value) => void): StateTable {
  return comparedTable<{ readonly value: Value }>({
    rows: () => [["", { value: get() }]],
    restore: ({ value }) => set(value),
  });
}

/**
 * Creates a table for a list of immutable objects that grows at the end and may shrink at the
 * start. `append` adds a restored item to the list.
 */
export function listTable<Item extends object>(
  list: readonly Item[],
  append: (item: Item) => void,
): StateTable {
  /** The saved rows are numbered from `start` up to, but not including, `end`. */
  let [start, end] = [0, 0];
  let lastSaved: Item | undefined;
  return {
    takeChanges() {
      const added = list.slice(lastSaved === undefined ? 0 : list.lastIndexOf(lastSaved) + 1);
      const changes = added.map((item): RowChange => [String(end++), item]);
      while (end - start > list.length) changes.push([String(start++), undefined]);
      lastSaved = list.at(-1);
      return changes;
    },
    restore(rows) {
      for (const item of rows.values()) append(item as Item);
      start = Number(rows.keys().next().value ?? 0);
      end = start + rows.size;
      lastSaved = list.at(-1);
    },
  };
}

/**
 * Creates a table for a list of immutable objects that grows and shrinks only at the end. `push`
 * adds a restored item to the list.
 */
export function stackTable<Item extends object>(
  list: readonly Item[],
  push: (item: Item) => void,
): StateTable {
  let saved: Item[] = [];
  return {
    takeChanges() {
      const changes: RowChange[] = [];
      while (saved.length > 0 && saved.at(-1) !== list[saved.length - 1]) {
        saved.pop();
        if (saved.length >= list.length) changes.push([String(saved.length), undefined]);
      }
      for (const item of list.slice(saved.length))
        changes.push([String(saved.push(item) - 1), item]);
      return changes;
    },
    restore(rows) {
      for (const item of rows.values()) push(item as Item);
      saved = list.slice(0, rows.size);
    },
  };
}

/**
 * A map that records which keys were set or deleted, so that saving it takes time proportional to
 * the changes. After a value is mutated in place, `touch` must be called.
 */
export class TrackedMap<Value> extends Map<string, Value> implements StateTable {
  /** Undefined until the map is first saved or restored, so that an unsaved ledger pays nothing. */
  #changedKeys: Set<string> | undefined;

  override set(key: string, value: Value): this {
    // New rows are saved in the map's order, even if their keys were deleted since the last save.
    if (!this.has(key)) this.#changedKeys?.delete(key);
    this.touch(key);
    return super.set(key, value);
  }

  /** Makes the next save include a key. */
  touch(key: string): void {
    this.#changedKeys?.add(key);
  }

  override delete(key: string): boolean {
    this.touch(key);
    return super.delete(key);
  }

  override clear(): void {
    for (const key of this.keys()) this.delete(key);
  }

  takeChanges(): Iterable<RowChange> {
    const keys = [...(this.#changedKeys ?? this.keys())];
    this.#changedKeys = new Set();
    return keys.map((key) => [key, this.get(key)]);
  }

  restore(rows: ReadonlyMap<string, unknown>): void {
    for (const [key, value] of rows) super.set(key, value as Value);
    this.#changedKeys = new Set();
  }
}

/** Options of `convertedTable`. */
export interface ConvertedTableOptions<Value, Row> {
  toRow(value: Value): Row;
  /** Adds a saved row to the map, and to whatever is derived from it. */
  restore(row: Row, key: string): void;
}

/** Creates a table for a `TrackedMap` whose values are not plain data, or have indexes. */
export function convertedTable<Value, Row>(
  map: TrackedMap<Value>,
  { toRow, restore }: ConvertedTableOptions<Value, Row>,
): StateTable {
  return {
    takeChanges: () =>
      Array.from(map.takeChanges(), ([key, value]) => [key, value && toRow(value as Value)]),
    restore(rows) {
      for (const [key, row] of rows) restore(row as Row, key);
      map.takeChanges();
    },
  };
}

/** `T` without its outermost `readonly`. */
export type Writable<T> =
  T extends ReadonlyMap<infer Key, infer Value>
    ? Map<Key, Value>
    : T extends ReadonlySet<infer Item>
      ? Set<Item>
      : { -readonly [Key in keyof T]: T[Key] };
