import { decodeData, encodeData } from "./plain-data.ts";
import type { StateTables } from "./state-table.ts";

/** A record of saved state. Callers store it under its key and need not understand it. */
export type SavedRecord = readonly [key: string, text: string];

/** A record to store, or to delete if its text is undefined. */
export type RecordChange = readonly [key: string, text: string | undefined];

/**
 * Converts tables to key-value records and back. A record's key is `TABLE/ROW`. Its text is
 * `[position, row]`, where the position keeps the rows of a table in insertion order.
 *
 * Records hold state rather than the commands that led to it, so they stay valid when behaviour
 * changes. Tables that have no records start empty, and records of unknown tables are ignored.
 */
export class StateRecords {
  readonly #tables: StateTables;
  readonly #positions = new Map<string, number>();
  #nextPosition = 0;

  constructor(tables: StateTables) {
    this.#tables = tables;
  }

  /** Returns the records that changed since the last call or `restore`. */
  takeChanges(): readonly RecordChange[] {
    const changes: RecordChange[] = [];
    for (const [name, table] of Object.entries(this.#tables)) {
      for (const [rowKey, row] of table.takeChanges()) {
        const key = `${name}/${rowKey}`;
        if (row === undefined) {
          if (this.#positions.delete(key)) changes.push([key, undefined]);
          continue;
        }
        const position = this.#positions.get(key) ?? this.#nextPosition++;
        this.#positions.set(key, position);
        changes.push([key, encodeData([position, row])]);
      }
    }
    return changes;
  }

  /** Loads records, given in any order, into empty tables. */
  restore(records: readonly SavedRecord[]): void {
    const decoded = records
      .map(([key, text]) => [key, ...(decodeData(text) as [number, unknown])] as const)
      .sort((a, b) => a[1] - b[1]);
    const rowsByTable = new Map<string, Map<string, unknown>>();
    for (const [key, position, row] of decoded) {
      const name = key.slice(0, key.indexOf("/"));
      const rows = rowsByTable.get(name) ?? new Map<string, unknown>();
      rowsByTable.set(name, rows.set(key.slice(name.length + 1), row));
      this.#positions.set(key, position);
      this.#nextPosition = position + 1;
    }
    for (const [name, table] of Object.entries(this.#tables)) {
      table.restore(rowsByTable.get(name) ?? new Map());
    }
  }
}
