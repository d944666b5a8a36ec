import type { Entry } from "./bucket.ts";
import {
  branchElementBytes,
  bucketFlag,
  leafElementBytes,
  pageFlags,
  pageHeaderBytes,
  writePageHeader,
} from "./page-format.ts";

/**
 * Encodes a leaf page, without padding. If `areBuckets` is true, each value is marked as a bucket.
 */
export function writeLeaf(id: number, entries: readonly Entry[], areBuckets = false): Buffer {
  const size = entries.reduce(
    (sum, { key, value }) => sum + leafElementBytes + key.length + value.length,
    pageHeaderBytes,
  );
  const page = Buffer.alloc(size);
  writePageHeader(page, { id, flags: pageFlags.leaf, count: entries.length, overflow: 0 });
  let offset = pageHeaderBytes + entries.length * leafElementBytes;
  for (const [index, { key, value }] of entries.entries()) {
    const element = pageHeaderBytes + index * leafElementBytes;
    page.writeUInt32LE(areBuckets ? bucketFlag : 0, element);
    page.writeUInt32LE(offset - element, element + 4);
    page.writeUInt32LE(key.length, element + 8);
    page.writeUInt32LE(value.length, element + 12);
    page.set(key, offset);
    page.set(value, offset + key.length);
    offset += key.length + value.length;
  }
  return page;
}

/** A child page, and its first key. */
export interface Child {
  readonly firstKey: Uint8Array;
  readonly page: number;
}

/** Encodes a branch page, without padding. */
export function writeBranch(id: number, children: readonly Child[]): Buffer {
  const page = Buffer.alloc(branchBytes(children));
  writePageHeader(page, { id, flags: pageFlags.branch, count: children.length, overflow: 0 });
  let offset = pageHeaderBytes + children.length * branchElementBytes;
  for (const [index, { firstKey, page: child }] of children.entries()) {
    const element = pageHeaderBytes + index * branchElementBytes;
    page.writeUInt32LE(offset - element, element);
    page.writeUInt32LE(firstKey.length, element + 4);
    page.writeBigUInt64LE(BigInt(child), element + 8);
    page.set(firstKey, offset);
    offset += firstKey.length;
  }
  return page;
}

/** Returns the encoded size of a branch page with these children. */
export function branchBytes(children: readonly Pick<Child, "firstKey">[]): number {
  return children.reduce(
    (sum, { firstKey }) => sum + branchElementBytes + firstKey.length,
    pageHeaderBytes,
  );
}

/** Pads a page to a multiple of the page size and sets its overflow count. */
export function padToPageSize(page: Buffer, pageBytes: number): Buffer {
  const pages = Math.ceil(page.length / pageBytes);
  const padded = Buffer.alloc(pages * pageBytes);
  page.copy(padded);
  padded.writeUInt32LE(pages - 1, 12);
  return padded;
}
