/** An invoice or a payment. A node numbers each kind in order of creation. */
interface Indexed {
  readonly hash: string;
  readonly index: number;
}

const maxLatest = 100;

/** A copy of a node's latest invoices or payments, and of all older ones that are unresolved. */
export class RecentRecords<T extends Indexed> {
  readonly #isUnresolved: (record: T) => boolean;
  /** Newest first. */
  #latest: T[] = [];
  readonly #unresolved = new Map<string, T>();
  /** The hashes that an earlier process recorded, and that the database has not confirmed since. */
  #stale = new Set<string>();

  constructor(isUnresolved: (record: T) => boolean) {
    this.#isUnresolved = isUnresolved;
  }

  /** Returns the records, newest first. */
  list(): readonly T[] {
    const all = new Set([...this.#latest, ...this.#unresolved.values()]);
    return [...all].sort((a, b) => b.index - a.index);
  }

  /** Adds a record that was just written, in place of the one with its hash. */
  set(record: T): void {
    this.delete(record.hash);
    if (this.#isUnresolved(record)) this.#unresolved.set(record.hash, record);
    const position = this.#latest.findIndex(({ index }) => index < record.index);
    this.#latest.splice(position < 0 ? maxLatest : position, 0, record);
    if (this.#latest.length > maxLatest) this.#latest.pop();
  }

  delete(hash: string): void {
    this.#stale.delete(hash);
    this.#unresolved.delete(hash);
    const position = this.#latest.findIndex((record) => record.hash === hash);
    if (position >= 0) this.#latest.splice(position, 1);
  }

  /** Call this when a process opens the database, which may have been rolled back meanwhile. */
  startReload(): void {
    this.#stale = new Set(this.list().map(({ hash }) => hash));
  }

  /** Adds a record that was read from the database, unless a write has overtaken the read. */
  load(record: T): void {
    if (!this.isLoaded(record.hash)) this.set(record);
  }

  /** Whether this process has read or written the record. */
  isLoaded(hash: string): boolean {
    const isKnown = this.#unresolved.has(hash) || this.#latest.some((each) => each.hash === hash);
    return isKnown && !this.#stale.has(hash);
  }

  /** Drops the records that the database no longer has. */
  finishReload(): void {
    for (const hash of this.#stale) this.delete(hash);
  }

  /** Loads the latest records from a list that starts with the newest. Returns whether there may be older ones. */
  async loadLatest<Stored>(list: AsyncIterable<Stored>, convert: (stored: Stored) => T) {
    let count = 0;
    for await (const stored of list) {
      this.load(convert(stored));
      if (++count === maxLatest) return true;
    }
    return false;
  }
}
