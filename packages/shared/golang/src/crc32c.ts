/** The Castagnoli polynomial, bit-reversed. */
const polynomial = 0x82f63b78;

/** The CRC lookup table, indexed by the lowest byte. */
const table = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ polynomial : crc >>> 1;
  return crc;
});

/** Tables for slicing-by-4, which processes four bytes per step. */
const [table1, table2, table3] = [1, 2, 3].map((zeros) =>
  table.map((entry) => {
    let crc = entry;
    for (let zero = 0; zero < zeros; zero++) crc = entryAt(table, crc & 0xff) ^ (crc >>> 8);
    return crc;
  }),
) as [Int32Array, Int32Array, Int32Array];

/** The cast is safe because each table has 256 entries. */
function entryAt(entries: Int32Array, byte: number): number {
  return entries[byte] as number;
}

/**
 * An incremental CRC-32C. Mirrors: Go's hash/crc32 with the Castagnoli table, which etcd uses to
 * compare the stores of its members, and lnd to check a seed.
 */
export class Crc32c {
  #state = -1;

  update(bytes: Uint8Array): void {
    let state = this.#state;
    let offset = 0;
    for (const end = bytes.length - 3; offset < end; offset += 4) {
      state ^=
        byteAt(bytes, offset) |
        (byteAt(bytes, offset + 1) << 8) |
        (byteAt(bytes, offset + 2) << 16) |
        (byteAt(bytes, offset + 3) << 24);
      state =
        entryAt(table3, state & 0xff) ^
        entryAt(table2, (state >>> 8) & 0xff) ^
        entryAt(table1, (state >>> 16) & 0xff) ^
        entryAt(table, state >>> 24);
    }
    for (; offset < bytes.length; offset++) {
      state = entryAt(table, (state ^ byteAt(bytes, offset)) & 0xff) ^ (state >>> 8);
    }
    this.#state = state;
  }

  /** The checksum of all bytes so far, as an unsigned number. */
  get value(): number {
    return ~this.#state >>> 0;
  }
}

/** Returns the CRC-32C of `bytes`, as an unsigned number. */
export function crc32c(bytes: Uint8Array): number {
  const crc = new Crc32c();
  crc.update(bytes);
  return crc.value;
}

/** The cast is safe because callers stay within the length. */
function byteAt(bytes: Uint8Array, offset: number): number {
  return bytes[offset] as number;
}
