import type { Bucket, Entry } from "./bucket.ts";
import { type LeafPlan, planLeaves } from "./leaf-plan.ts";
import { writeMetaPage } from "./meta-page.ts";
import { bucketHeaderBytes, defaultPageBytes, pageFlags, writePageHeader } from "./page-format.ts";
import { branchBytes, type Child, padToPageSize, writeBranch, writeLeaf } from "./tree-page.ts";

/** A database file whose layout is planned, but whose pages are not encoded yet. */
export interface PlannedDatabase {
  /** The file size in bytes. */
  readonly bytes: number;
  /** Yields the file's content in chunks of whole pages. It can be iterated only once. */
  pages(): Iterable<Uint8Array>;
}

const pageBytes = defaultPageBytes;
const freelistPage = 2;
const firstTreePage = 3;
const fillLimitBytes = Math.trunc(pageBytes * 0.9);
/** A bucket that takes at most a quarter of a page is stored inside the list of buckets. */
const maxInlineBytes = pageBytes / 4;

/**
 * Plans a database with no free pages, like a freshly defragmented one. `buckets` must be sorted by name.
 * Only the layout is kept in memory, so that a large database can be written page by page:
 *
 *     0, 1  the two meta pages
 *     2     the list of free pages, which is empty
 *     3 …   for each bucket its leaves, then the branches above them, level by level
 *     last  the list of buckets
 *
 * Mirrors: the format of bbolt 1.4.3, in pages of 4096 bytes.
 */
export function planDatabase(buckets: readonly Bucket[]): PlannedDatabase {
  let nextPage = firstTreePage;
  const trees = buckets.map((bucket) => {
    const tree = new PlannedTree(bucket, nextPage);
    nextPage += tree.pageCount;
    return tree;
  });
  const rootPage = nextPage;
  const list = writeLeaf(rootPage, trees.map(toBucketEntry), true);
  const paddedList = padToPageSize(list, pageBytes);
  const pageCount = rootPage + paddedList.length / pageBytes;
  const meta = { pageBytes, rootPage, freelistPage, pageCount };
  return {
    bytes: pageCount * pageBytes,
    *pages() {
      yield writeMetaPage({ ...meta, transaction: 2 });
      yield writeMetaPage({ ...meta, transaction: 1 });
      yield emptyFreelist();
      for (const tree of trees) yield* tree.pages();
      yield paddedList;
    },
  };
}

function toBucketEntry(tree: PlannedTree): Entry {
  return { key: Buffer.from(tree.bucket.name, "latin1"), value: tree.header() };
}

function emptyFreelist(): Buffer {
  const page = Buffer.alloc(pageBytes);
  writePageHeader(page, { id: freelistPage, flags: pageFlags.freelist, count: 0, overflow: 0 });
  return page;
}

/** The pages of one bucket: its leaves, followed by each level of branches above them. */
class PlannedTree {
  readonly bucket: Bucket;
  readonly pageCount: number;
  readonly #firstPage: number;
  readonly #leaves: readonly LeafPlan[];
  readonly #branches: readonly { readonly page: number; readonly children: readonly Child[] }[];
  readonly #isInline: boolean;

  constructor(bucket: Bucket, firstPage: number) {
    this.bucket = bucket;
    this.#firstPage = firstPage;
    this.#leaves = planLeaves(bucket);
    const [only] = this.#leaves;
    this.#isInline = this.#leaves.length <= 1 && (only?.bytes ?? 0) <= maxInlineBytes;
    let page = firstPage;
    let level: Child[] = this.#leaves.map((leaf) => {
      const child = { firstKey: leaf.firstKey, page };
      page += countPages(leaf.bytes);
      return child;
    });
    const branches = [];
    while (level.length > 1) {
      const above: Child[] = [];
      for (const children of groupIntoBranches(level)) {
        above.push({ firstKey: (children[0] as Child).firstKey, page });
        branches.push({ page, children });
        page += countPages(branchBytes(children));
      }
      level = above;
    }
    this.#branches = branches;
    this.pageCount = this.#isInline ? 0 : page - firstPage;
  }

  /**
   * Returns the bucket's value in the bucket list: its root page id, or its whole content if it is
   * inline.
   */
  header(): Buffer {
    const header = Buffer.alloc(bucketHeaderBytes);
    if (this.#isInline)
      return Buffer.concat([header, writeLeaf(0, copyAll(this.bucket.entries()))]);
    const root = this.#branches.at(-1)?.page ?? this.#firstPage;
    header.writeBigUInt64LE(BigInt(root), 0);
    return header;
  }

  *pages(): Iterable<Uint8Array> {
    if (this.#isInline) return;
    const entries = this.bucket.entries()[Symbol.iterator]();
    let page = this.#firstPage;
    for (const { count, bytes } of this.#leaves) {
      const leaf = writeLeaf(page, take(entries, count));
      if (leaf.length !== bytes) throw new Error("bucket entries changed size after planning");
      yield padToPageSize(leaf, pageBytes);
      page += countPages(bytes);
    }
    for (const { page: id, children } of this.#branches) {
      yield padToPageSize(writeBranch(id, children), pageBytes);
    }
  }
}

function countPages(bytes: number): number {
  return Math.ceil(bytes / pageBytes);
}

/** Groups children into branch pages, with at least two children on each full page. */
function groupIntoBranches(level: readonly Child[]): Child[][] {
  const branches: Child[][] = [];
  let bytes = 0;
  for (const child of level) {
    const last = branches.at(-1);
    const added = branchBytes([child]);
    if (last === undefined || (last.length >= 2 && bytes + added > fillLimitBytes)) {
      branches.push([child]);
      bytes = added;
    } else {
      last.push(child);
      bytes += added;
    }
  }
  return branches;
}

function take(entries: Iterator<Entry>, count: number): Entry[] {
  const taken: Entry[] = [];
  for (let index = 0; index < count; index++) {
    const { value, done } = entries.next();
    if (done) throw new Error("a bucket has fewer entries than when it was planned");
    taken.push(copy(value));
  }
  return taken;
}

const copyAll = (entries: Iterable<Entry>) => Array.from(entries, copy);

function copy({ key, value }: Entry): Entry {
  return { key: Uint8Array.from(key), value: Uint8Array.from(value) };
}
