import { isCreation, isTombstone } from "../common/record.ts";
import type { ByteString } from "../common/requests.ts";
import type { KeyValue, WatchEvent } from "../common/responses.ts";

/** Reads a key at a revision; undefined when it did not exist then, or when that revision is compacted. */
export type ReadKeyAtRevision = (key: ByteString, revision: number) => KeyValue | undefined;

/**
 * A change that is being delivered to watchers, with or without the previous record. Each variant
 * is created once and shared by all watchers, so that an encoder can cache its encoding.
 */
export class ChangeEvent {
  readonly plain: WatchEvent;
  readonly #readAt: ReadKeyAtRevision;
  #withPrevious: WatchEvent | undefined;

  constructor(record: KeyValue, readAt: ReadKeyAtRevision) {
    this.plain = { type: isTombstone(record) ? "delete" : "put", kv: record };
    this.#readAt = readAt;
  }

  /** The event with `prevKv` set, unless the key is new or its previous revision was compacted. */
  get withPrevious(): WatchEvent {
    this.#withPrevious ??= this.#addPrevious();
    return this.#withPrevious;
  }

  #addPrevious(): WatchEvent {
    const { kv } = this.plain;
    if (isCreation(kv)) return this.plain;
    const prevKv = this.#readAt(kv.key, kv.modRevision - 1);
    return prevKv === undefined ? this.plain : { ...this.plain, prevKv };
  }
}
