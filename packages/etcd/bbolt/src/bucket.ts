/** A key and its value. */
export interface Entry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

/** A named, ordered collection of key-value pairs in a bbolt database. */
export interface Bucket {
  readonly name: string;
  /**
   * Iterates the entries in key order, without duplicates. It may be called several times and must
   * yield the same entries each time. An entry's buffers may be reused for the next entry.
   */
  entries(): Iterable<Entry>;
  /**
   * Like `entries`, but yields only the size of each value. Provide it if that is cheaper, because
   * planning the layout needs only sizes.
   */
  sizes?(): Iterable<EntrySize>;
}

/** A key, and the size of its value. */
export interface EntrySize {
  readonly key: Uint8Array;
  readonly valueBytes: number;
}
