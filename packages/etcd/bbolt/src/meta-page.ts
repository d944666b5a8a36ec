import { BboltError } from "./bbolt-error.ts";
import { pageFlags, pageHeaderBytes, readPageHeader, writePageHeader } from "./page-format.ts";

const magic = 0xed0cdaed;
const version = 2;
/** The checksum covers the bytes before it. */
const checksummedBytes = 56;
const metaBytes = pageHeaderBytes + checksummedBytes + 8;

/**
 * The root of the database. A file has two meta pages, and the one with the higher transaction id
 * is current.
 */
export interface MetaPage {
  readonly pageBytes: number;
  /** The page that lists the buckets. */
  readonly rootPage: number;
  readonly freelistPage: number;
  /** The number of pages in the database. */
  readonly pageCount: number;
  readonly transaction: number;
}

/** Encodes a meta page. The parity of the transaction id selects page 0 or page 1. */
export function writeMetaPage(meta: MetaPage): Buffer {
  const page = Buffer.alloc(meta.pageBytes);
  const id = meta.transaction % 2;
  writePageHeader(page, { id, flags: pageFlags.meta, count: 0, overflow: 0 });
  const body = page.subarray(pageHeaderBytes);
  body.writeUInt32LE(magic, 0);
  body.writeUInt32LE(version, 4);
  body.writeUInt32LE(meta.pageBytes, 8);
  body.writeBigUInt64LE(BigInt(meta.rootPage), 16);
  body.writeBigUInt64LE(BigInt(meta.freelistPage), 32);
  body.writeBigUInt64LE(BigInt(meta.pageCount), 40);
  body.writeBigUInt64LE(BigInt(meta.transaction), 48);
  body.writeBigUInt64LE(fnv1a64(body.subarray(0, checksummedBytes)), checksummedBytes);
  return page;
}

/** Decodes the meta page at `offset`. Returns undefined if it is corrupt. */
export function readMetaPage(file: Buffer, offset: number): MetaPage | undefined {
  if (file.length < offset + metaBytes) return undefined;
  const page = file.subarray(offset, offset + metaBytes);
  const body = page.subarray(pageHeaderBytes);
  if (readPageHeader(page).flags !== pageFlags.meta || body.readUInt32LE(0) !== magic) {
    return undefined;
  }
  if (body.readBigUInt64LE(checksummedBytes) !== fnv1a64(body.subarray(0, checksummedBytes))) {
    return undefined;
  }
  if (body.readUInt32LE(4) !== version) throw new BboltError("unsupported bbolt format version");
  return {
    pageBytes: body.readUInt32LE(8),
    rootPage: Number(body.readBigUInt64LE(16)),
    freelistPage: Number(body.readBigUInt64LE(32)),
    pageCount: Number(body.readBigUInt64LE(40)),
    transaction: Number(body.readBigUInt64LE(48)),
  };
}

/** Mirrors: Go's hash/fnv New64a. */
function fnv1a64(bytes: Uint8Array): bigint {
  let hash = 0xcbf29ce484222325n;
  for (const byte of bytes) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return hash;
}
