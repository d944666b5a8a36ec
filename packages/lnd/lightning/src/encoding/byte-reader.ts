import { bigSize } from "./big-size.ts";

/** Reads bytes in order. It throws the errors of Go's io.ReadFull and of lnd's package tlv. */
export class ByteReader {
  #rest: Buffer;

  constructor(bytes: Buffer) {
    this.#rest = bytes;
  }

  get remaining(): number {
    return this.#rest.length;
  }

  /** Returns the next bytes. `what` names them in the error for a short input. */
  read(length: number, what?: string): Buffer {
    if (length > this.remaining) {
      const reason = this.remaining === 0 ? "EOF" : "unexpected EOF";
      throw new Error(what === undefined ? reason : `read ${what}: ${reason}`);
    }
    const bytes = this.#rest.subarray(0, length);
    this.#rest = this.#rest.subarray(length);
    return bytes;
  }

  /** Reads a BigSize varint (BOLT 1) that the format requires. */
  readBigSize(): bigint {
    const prefix = this.#rest[0] ?? 0;
    const length = prefix < 0xfd ? 0 : 2 ** (prefix - 0xfc);
    if (this.remaining <= length) throw new Error("unexpected EOF");
    const bytes = this.read(1 + length);
    if (length === 0) return BigInt(prefix);
    const value = BigInt(`0x${bytes.toString("hex", 1)}`);
    if (bigSize(value).length < bytes.length) throw new Error("decoded varint is not canonical");
    return value;
  }
}
