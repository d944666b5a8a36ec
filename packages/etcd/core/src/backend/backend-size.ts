import { recordWireBytes } from "../common/record-wire-bytes.ts";
import type { KeyValue } from "../common/responses.ts";
import { recordKeyBytes } from "./stored-record.ts";

/** bbolt's page size on common platforms. */
const pageBytes = 4096;
/** The header sizes of a page and of each entry on it. */
const pageHeaderBytes = 16;
const entryHeaderBytes = 16;
/** etcd fills pages to 90 %, but puts at least two entries on each. */
const fullBytes = Math.trunc(pageBytes * 0.9);
const minEntries = 2;

/** An empty file has two meta pages, the freelist, and one page with the inline buckets. */
const emptyBytes = 4 * pageBytes;

/**
 * Estimates how many bytes a record takes in etcd's file, including its share of page overhead and
 * branch pages.
 */
export function pageShareBytes(record: KeyValue): number {
  const entryBytes = entryHeaderBytes + recordKeyBytes + recordWireBytes(record);
  const entries = Math.max(minEntries, Math.floor((fullBytes - pageHeaderBytes) / entryBytes));
  const pages = Math.ceil((pageHeaderBytes + entries * entryBytes) / pageBytes);
  const branchBytes = (entryHeaderBytes + recordKeyBytes) / 0.9;
  return Math.round((pages * pageBytes + branchBytes) / entries);
}

/**
 * Models the size of etcd's database file. The file never shrinks by itself: space freed by
 * compaction is reused, and only defragmentation releases it.
 */
export class BackendSize {
  #allocatedBytes = emptyBytes + pageBytes;
  #inUseBytes = emptyBytes;

  /** The size of the file. */
  get allocatedBytes(): number {
    return this.#allocatedBytes;
  }

  /** The part of the file that holds data. */
  get inUseBytes(): number {
    return this.#inUseBytes;
  }

  /** Updates the sizes from the total that all records now take. */
  update(recordPageBytes: number): void {
    this.#inUseBytes = emptyBytes + roundUpToPages(recordPageBytes);
    // A write needs its pages before it can free those that it replaces.
    this.#allocatedBytes = Math.max(this.#allocatedBytes, this.#inUseBytes + pageBytes);
  }

  /** Releases unused space. */
  defragment(): void {
    this.#allocatedBytes = this.#inUseBytes + pageBytes;
  }
}

/** Rounds up to whole pages. bbolt stores a bucket of up to a quarter of a page inline. */
function roundUpToPages(bytes: number): number {
  return bytes <= pageBytes / 4 ? 0 : Math.ceil(bytes / pageBytes) * pageBytes;
}
