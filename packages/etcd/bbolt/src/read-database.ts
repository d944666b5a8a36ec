import { BboltError } from "./bbolt-error.ts";
import type { Entry } from "./bucket.ts";
import { type MetaPage, readMetaPage } from "./meta-page.ts";
import {
  branchElementBytes,
  bucketFlag,
  bucketHeaderBytes,
  leafElementBytes,
  pageFlags,
  pageHeaderBytes,
  readPageHeader,
} from "./page-format.ts";

/** Read-only access to the buckets of a database file. */
export interface DatabaseReader {
  readonly bucketNames: readonly string[];
  /**
   * Iterates a bucket's entries in key order, or nothing if the bucket does not exist. Keys and
   * values are views into the file's buffer.
   */
  entries(bucket: string): Iterable<Entry>;
}

interface LeafElement extends Entry {
  readonly isBucket: boolean;
}

const minPageBytes = 512;
const maxPageBytes = 64 * 1024;

/**
 * Parses a bbolt database of any page size. Nested buckets are ignored. Throws BboltError if the
 * file is not a bbolt database or its page structure is inconsistent. Corrupt keys and values go
 * undetected, because bbolt does not checksum them.
 */
export function readDatabase(file: Uint8Array): DatabaseReader {
  const bytes = Buffer.from(file.buffer, file.byteOffset, file.byteLength);
  const pages = new Pages(bytes, newestMeta(bytes));
  const buckets = new Map<string, Uint8Array>();
  for (const { key, value, isBucket } of pages.tree(pages.meta.rootPage)) {
    if (isBucket) buckets.set(Buffer.from(key).toString("latin1"), value);
  }
  return {
    bucketNames: [...buckets.keys()],
    *entries(name) {
      const header = buckets.get(name);
      if (header !== undefined) yield* pages.bucket(Buffer.from(header));
    },
  };
}

/**
 * Returns the current meta page. The second one's offset depends on the page size, so every page
 * size is tried if the first one is corrupt.
 */
function newestMeta(file: Buffer): MetaPage {
  const first = readMetaPage(file, 0);
  const found = first === undefined ? [] : [first, readMetaPage(file, first.pageBytes)];
  for (let size = minPageBytes; first === undefined && size <= maxPageBytes; size *= 2) {
    found.push(readMetaPage(file, size));
  }
  const metas = found.filter((meta) => meta !== undefined);
  const newest = metas.toSorted((a, b) => b.transaction - a.transaction)[0];
  if (newest === undefined) throw new BboltError("not a bbolt database");
  const { pageBytes, pageCount } = newest;
  const isValidPageSize = pageBytes >= minPageBytes && pageBytes <= maxPageBytes;
  if (!isValidPageSize || pageCount * pageBytes > file.length) {
    throw new BboltError(`the file is truncated: expected ${pageCount} pages`);
  }
  return newest;
}

class Pages {
  readonly meta: MetaPage;
  readonly #file: Buffer;

  constructor(file: Buffer, meta: MetaPage) {
    this.#file = file;
    this.meta = meta;
  }

  /** Iterates a bucket's entries, given its value in the bucket list. */
  *bucket(header: Buffer): Iterable<Entry> {
    if (header.length < bucketHeaderBytes) throw new BboltError("truncated bucket header");
    const root = Number(header.readBigUInt64LE(0));
    if (root === 0) yield* leafElements(header.subarray(bucketHeaderBytes));
    else yield* this.tree(root);
  }

  /** Iterates all leaf elements under `root`, in key order. */
  *tree(root: number): Iterable<LeafElement> {
    const stack = [root];
    for (let visited = 0; stack.length > 0; visited++) {
      if (visited > this.meta.pageCount) throw new BboltError("the page tree contains a cycle");
      const page = this.#page(stack.pop() as number);
      if (readPageHeader(page).flags === pageFlags.leaf) yield* leafElements(page);
      else stack.push(...children(page).reverse());
    }
  }

  #page(id: number): Buffer {
    const { pageBytes, pageCount } = this.meta;
    if (id >= pageCount) throw new BboltError(`page ${id} is out of range`);
    const page = this.#file.subarray(id * pageBytes);
    const header = readPageHeader(page);
    if (header.id !== id || id + header.overflow >= pageCount) {
      throw new BboltError(`page ${id} is damaged`);
    }
    return page.subarray(0, (header.overflow + 1) * pageBytes);
  }
}

function* leafElements(page: Buffer): Iterable<LeafElement> {
  for (const element of elements(page, pageFlags.leaf, leafElementBytes)) {
    const keyOffset = element + page.readUInt32LE(element + 4);
    const valueOffset = keyOffset + page.readUInt32LE(element + 8);
    const end = valueOffset + page.readUInt32LE(element + 12);
    if (end > page.length) throw new BboltError("an entry extends past the end of its page");
    yield {
      key: page.subarray(keyOffset, valueOffset),
      value: page.subarray(valueOffset, end),
      isBucket: (page.readUInt32LE(element) & bucketFlag) !== 0,
    };
  }
}

function children(page: Buffer): number[] {
  return Array.from(elements(page, pageFlags.branch, branchElementBytes), (element) =>
    Number(page.readBigUInt64LE(element + 8)),
  );
}

/** Yields the byte offset of each element header in a page. */
function* elements(page: Buffer, flags: number, elementBytes: number): Iterable<number> {
  if (page.length < pageHeaderBytes || readPageHeader(page).flags !== flags) {
    throw new BboltError("unexpected page type");
  }
  const { count } = readPageHeader(page);
  if (pageHeaderBytes + count * elementBytes > page.length) {
    throw new BboltError("a page's element count exceeds its size");
  }
  for (let index = 0; index < count; index++) yield pageHeaderBytes + index * elementBytes;
}
