/** The rows under one prefix of a stored lab's records. Without records, they last as long as the lab runs. */
export class SavedRows<Row> {
  readonly #records: Map<string, unknown> | undefined;
  readonly #prefix: string;
  readonly #rows = new Map<string, Row>();

  constructor(records: Map<string, unknown> | undefined, prefix: string) {
    this.#records = records;
    this.#prefix = `${prefix} `;
    for (const [key, row] of records ?? []) {
      if (key.startsWith(this.#prefix)) this.#rows.set(key.slice(this.#prefix.length), row as Row);
    }
  }

  /** Oldest first. */
  get rows(): ReadonlyMap<string, Row> {
    return this.#rows;
  }

  set(key: string, row: Row): void {
    if (this.#rows.get(key) === row) return;
    this.#rows.set(key, row);
    this.#records?.set(this.#prefix + key, row);
  }

  delete(key: string): void {
    if (this.#rows.delete(key)) this.#records?.delete(this.#prefix + key);
  }
}
