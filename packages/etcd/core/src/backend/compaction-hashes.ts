import type { KvHash } from "./kv-hash.ts";

/** The number of hashes that are retained, newest first. Mirrors: hashStorageMaxSize. */
const maxHashes = 10;

/**
 * The hashes computed during compactions. Each covers the history before its compaction, and
 * answers later HashKV requests for that revision.
 *
 * Mirrors: hashStorage in etcd server/storage/mvcc/hash.go.
 */
export class CompactionHashes {
  #hashes: readonly KvHash[] = [];

  store(hash: KvHash): void {
    this.#hashes = [...this.#hashes, hash]
      .sort((a, b) => a.revision - b.revision)
      .slice(-maxHashes);
  }

  at(revision: number): KvHash | undefined {
    return this.#hashes.find((hash) => hash.revision === revision);
  }
}
