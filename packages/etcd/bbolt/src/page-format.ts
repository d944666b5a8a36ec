/** The layout of bbolt's pages. Mirrors: bbolt internal/common/page.go and bucket.go. All numbers are little-endian. */

/** The page size on the machines that etcd commonly runs on. */
export const defaultPageBytes = 4096;
/** Size of a page header: id, flags, count and overflow. */
export const pageHeaderBytes = 16;
/** Size of a leaf element's header: flags, position, key size and value size. */
export const leafElementBytes = 16;
/** Size of a branch element's header: position, key size and child page id. */
export const branchElementBytes = 16;
/** Size of a bucket header: root page id and sequence number. */
export const bucketHeaderBytes = 16;
/** Marks a leaf element whose value is a bucket. */
export const bucketFlag = 1;

/** The type of a page. */
export const pageFlags = { branch: 0x01, leaf: 0x02, meta: 0x04, freelist: 0x10 } as const;

/** The header at the start of every page. */
export interface PageHeader {
  readonly id: number;
  readonly flags: number;
  readonly count: number;
  /** The number of additional pages that this page spans. */
  readonly overflow: number;
}

export function writePageHeader(page: Buffer, { id, flags, count, overflow }: PageHeader): void {
  page.writeBigUInt64LE(BigInt(id), 0);
  page.writeUInt16LE(flags, 8);
  page.writeUInt16LE(count, 10);
  page.writeUInt32LE(overflow, 12);
}

export function readPageHeader(page: Buffer): PageHeader {
  return {
    id: Number(page.readBigUInt64LE(0)),
    flags: page.readUInt16LE(8),
    count: page.readUInt16LE(10),
    overflow: page.readUInt32LE(12),
  };
}
