import { defaultTableBytes } from "./frames.ts";
import { decodeHuffman } from "./huffman.ts";
import { staticTable } from "./static-table.ts";

/** An invalid header block. The connection cannot be used afterwards. */
export class HpackError extends Error {
  override readonly name = "HpackError";
}

/** A decoded header block, as alternating names and values. */
export interface HeaderList {
  readonly raw: readonly string[];
  /** Whether headers were dropped because the list exceeded the size limit. */
  readonly isTruncated: boolean;
}

type Entry = readonly [name: string, value: string];

/** The per-header overhead that RFC 7541 counts towards size limits. */
const entryOverheadBytes = 32;

/** Size limits for `HpackDecoder`. */
export interface HpackBounds {
  /**
   * The maximum size of a header list, counting 32 extra bytes per header. Further headers are
   * dropped. A single string above this size is an error.
   */
  readonly maxListBytes: number;
  /**
   * The largest dynamic table that a block may request. Default: 4096. Raise it when observing
   * someone else's connection, whose negotiated size is unknown.
   */
  readonly maxTableBytes?: number;
}
/** The number of header blocks to cache. A client typically repeats only a few distinct blocks. */
const maxCachedBlocks = 32;
/** The size of the largest block to cache. Longer blocks are rarely repeated. */
const maxCachedBlockBytes = 512;

/**
 * Decodes one connection's header blocks, which must be passed in order. Mirrors: Go
 * x/net/http2/hpack.
 */
export class HpackDecoder {
  readonly #maxListBytes: number;
  readonly #tableSizeLimit: number;
  /** The dynamic table, newest entry last. */
  #table: Entry[] = [];
  #tableBytes = 0;
  #maxTableBytes = defaultTableBytes;
  /** Caches blocks that do not modify the dynamic table. Cleared whenever the table changes. */
  readonly #cache = new Map<string, HeaderList>();
  #block: Buffer = Buffer.alloc(0);
  #offset = 0;

  constructor({ maxListBytes, maxTableBytes = defaultTableBytes }: HpackBounds) {
    this.#maxListBytes = maxListBytes;
    this.#tableSizeLimit = maxTableBytes;
  }

  /** Decodes a header block. Throws HpackError. */
  decode(block: Buffer): HeaderList {
    const key = block.length <= maxCachedBlockBytes ? block.toString("latin1") : undefined;
    const cached = key === undefined ? undefined : this.#cache.get(key);
    if (cached !== undefined) return cached;
    this.#block = block;
    this.#offset = 0;
    const raw: string[] = [];
    let isTruncated = false;
    let bytes = 0;
    let modifiesTable = false;
    while (this.#offset < block.length) {
      const first = block[this.#offset] as number;
      if ((first & 0xe0) === 0x20) {
        if (raw.length > 0) throw new HpackError("table size update after a header field");
        this.#resize(this.#readInteger(5));
        modifiesTable = true;
        continue;
      }
      const isIndexed = (first & 0x80) !== 0;
      const addsToTable = !isIndexed && (first & 0x40) !== 0;
      const entry = isIndexed
        ? this.#entryAt(this.#readInteger(7))
        : this.#readLiteral(addsToTable ? 6 : 4);
      if (addsToTable) {
        this.#add(entry);
        modifiesTable = true;
      }
      bytes += entry[0].length + entry[1].length + entryOverheadBytes;
      if (bytes > this.#maxListBytes) isTruncated = true;
      else raw.push(entry[0], entry[1]);
    }
    const list = { raw, isTruncated };
    if (modifiesTable) this.#cache.clear();
    else if (key !== undefined && this.#cache.size < maxCachedBlocks) this.#cache.set(key, list);
    return list;
  }

  #readLiteral(prefixBits: number): Entry {
    const index = this.#readInteger(prefixBits);
    const name = index === 0 ? this.#readString() : this.#entryAt(index)[0];
    return [name, this.#readString()];
  }

  #entryAt(index: number): Entry {
    const entry =
      index <= staticTable.length
        ? staticTable[index - 1]
        : this.#table[this.#table.length - (index - staticTable.length)];
    if (entry === undefined) throw new HpackError(`invalid header index ${index}`);
    return entry;
  }

  #add(entry: Entry): void {
    const bytes = entry[0].length + entry[1].length + entryOverheadBytes;
    this.#table.push(entry);
    this.#tableBytes += bytes;
    this.#evict();
  }

  #resize(bytes: number): void {
    if (bytes > this.#tableSizeLimit) throw new HpackError("table size too large");
    this.#maxTableBytes = bytes;
    this.#evict();
  }

  #evict(): void {
    let evicted = 0;
    while (this.#tableBytes > this.#maxTableBytes) {
      const [name, value] = this.#table[evicted] as Entry;
      this.#tableBytes -= name.length + value.length + entryOverheadBytes;
      evicted += 1;
    }
    if (evicted > 0) this.#table = this.#table.slice(evicted);
  }

  /** Reads an integer with an N-bit prefix (section 5.1). */
  #readInteger(prefixBits: number): number {
    const mask = 2 ** prefixBits - 1;
    let value = this.#readByte() & mask;
    if (value < mask) return value;
    for (let factor = 1; ; factor *= 0x80) {
      const byte = this.#readByte();
      value += (byte & 0x7f) * factor;
      if (value > 0xffff_ffff) throw new HpackError("integer too large");
      if (byte < 0x80) return value;
      if (factor > 0xffff_ffff) throw new HpackError("integer encoding too long");
    }
  }

  #readString(): string {
    const isHuffman = ((this.#block[this.#offset] ?? 0) & 0x80) !== 0;
    const length = this.#readInteger(7);
    const from = this.#offset;
    this.#offset += length;
    if (this.#offset > this.#block.length) throw new HpackError("truncated string");
    const text = isHuffman
      ? decodeHuffman(this.#block.subarray(from, this.#offset))
      : this.#block.toString("latin1", from, this.#offset);
    if (text === undefined) throw new HpackError("invalid Huffman encoding");
    if (text.length > this.#maxListBytes) throw new HpackError("string too long");
    return text;
  }

  #readByte(): number {
    const byte = this.#block[this.#offset++];
    if (byte === undefined) throw new HpackError("truncated header block");
    return byte;
  }
}
