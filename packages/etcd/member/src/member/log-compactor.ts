import type { MemberDisk } from "../protocol/operation.ts";

/** The log is compacted at every index divisible by this. Mirrors: memorySnapshotCount in etcd's server.go. */
const compactionInterval = 100;
/** Applied entries retained for slow followers. Mirrors: DefaultSnapshotCatchUpEntries. */
const retainedEntries = 5000;
/** Fewer entries are retained if they are large, to bound the log's memory. */
const defaultRetainedBytes = 64 * 1024 * 1024;

/** Discards old applied entries. A follower that still needs them gets a snapshot instead. */
export class LogCompactor {
  readonly #log: MemberDisk["log"];
  readonly #retainedBytes: number;
  /** Total size of the applied entries in the log. */
  #bytes = 0;

  /** `maxBytes` lowers the limit on the retained size. */
  constructor({ log, appliedIndex }: MemberDisk, maxBytes = Infinity) {
    this.#log = log;
    this.#retainedBytes = Math.min(defaultRetainedBytes, maxBytes);
    for (let index = log.firstIndex; index <= appliedIndex; index++) {
      this.#bytes += this.#entryBytes(index);
    }
  }

  /** Call this after applying each entry. */
  onApplied(index: number): void {
    this.#bytes += this.#entryBytes(index);
    if (index % compactionInterval !== 0 && !this.#isTooLarge) return;
    const { firstIndex } = this.#log;
    let first = firstIndex;
    while (first < index && (index - first >= retainedEntries || this.#isTooLarge)) {
      this.#bytes -= this.#entryBytes(first);
      first += 1;
    }
    if (first === firstIndex) return;
    // The snapshot's state is exported only when a follower needs it.
    this.#log.createSnapshot(index, undefined, 0);
    this.#log.compact(first - 1);
  }

  get #isTooLarge(): boolean {
    return this.#bytes > this.#retainedBytes;
  }

  #entryBytes(index: number): number {
    return this.#log.entry(index)?.bytes ?? 0;
  }
}
