import { isUtf8 } from "node:buffer";
import { formatWideInt64 } from "./wide-int64.ts";

/** A malformed message. The error text matches Go's. */
class WireError extends Error {
  override readonly name = "WireError";
}

const unexpectedEnd = "unexpected EOF";
const overflow = "proto: integer overflow";
const negativeLength = "proto: negative length found during unmarshaling";
const unexpectedGroupEnd = "proto: unexpected end of group";
const invalidUtf8 = "string field contains invalid UTF-8";
const tooDeep = "maximum nesting depth exceeded";
/**
 * The maximum nesting depth. etcd has no such limit, but this one is deeper than any transaction
 * that etcd accepts by default.
 */
const maxDepth = 1000;
const wireTypes = { varint: 0, fixed64: 1, bytes: 2, groupStart: 3, groupEnd: 4, fixed32: 5 };
const two32 = 2 ** 32;
const empty: Buffer = Buffer.alloc(0);

const mapKeyTag = 10;
const mapValueTag = 18;

/** The Go names of a message and its fields, for error messages. */
export interface GoNames {
  readonly message: string;
  readonly fields: { readonly [number: number]: string };
  /**
   * Whether a field with the wrong wire type is skipped as unknown, as google.golang.org/protobuf
   * does.
   */
  readonly skipsMistyped?: true;
}

/** Placeholder names for imitating google.golang.org/protobuf, whose errors do not name fields. */
export const unnamed: GoNames = { message: "Message", fields: {}, skipsMistyped: true };

/**
 * Reads a protobuf message, and throws WireError if it is malformed. The error messages and the
 * order of checks match the gogo/protobuf decoders in etcd. With `isStandard` it imitates
 * google.golang.org/protobuf, which also rejects varints over 64 bits, mismatched groups and packed
 * lists that overrun their length.
 */
export class WireReader {
  readonly #bytes: Buffer;
  readonly #isStandard: boolean;
  #offset = 0;
  /** The end offset of the message being read. */
  #end: number;
  #depth = 0;
  /** The low and high 32 bits of the last varint read by `#varint`. */
  #low = 0;
  #high = 0;

  constructor(bytes: Buffer, isStandard = false) {
    this.#bytes = bytes;
    this.#isStandard = isStandard;
    this.#end = bytes.length;
  }

  /** Whether the current message has more fields. */
  get hasMore(): boolean {
    return this.#offset < this.#end;
  }

  /**
   * Reads a tag: the field number and wire type. An invalid tag returns a value that matches no
   * field.
   */
  tag(): number {
    const first = this.#bytes[this.#offset] as number;
    if (first < 0x80) {
      this.#offset += 1;
      return first;
    }
    this.#varint();
    if (this.#high === 0) return this.#low;
    if (this.#isStandard) throw new WireError(overflow);
    const wide = (BigInt(this.#high) << 32n) | BigInt(this.#low);
    return Number(BigInt.asIntN(32, wide >> 3n)) * 8 + (this.#low & 7);
  }

  /** Reads an int64 as a decimal string. */
  int64(): string {
    if (this.#isSingleByte()) return shortDigits[this.#bytes[this.#offset++] as number] as string;
    this.#varint();
    const low = this.#low;
    const high = this.#high;
    if (high < 0x20_0000) return String(high * two32 + low);
    return formatWideInt64(low, high);
  }

  /** Reads a uint64 as a decimal string. */
  uint64(): string {
    if (this.#isSingleByte()) return shortDigits[this.#bytes[this.#offset++] as number] as string;
    this.#varint();
    const low = this.#low;
    const high = this.#high;
    if (high < 0x20_0000) return String(high * two32 + low);
    return ((BigInt(high) << 32n) | BigInt(low)).toString();
  }

  int32(): number {
    if (this.#isSingleByte()) return this.#bytes[this.#offset++] as number;
    this.#varint();
    return this.#low | 0;
  }

  uint32(): number {
    if (this.#isSingleByte()) return this.#bytes[this.#offset++] as number;
    this.#varint();
    return this.#low;
  }

  bool(): boolean {
    if (this.#isSingleByte()) return this.#bytes[this.#offset++] !== 0;
    this.#varint();
    return this.#low !== 0 || this.#high !== 0;
  }

  /** Reads an enum value as its name, or as a number if it is unknown. */
  choice<T extends string>(names: { readonly [value: number]: T }): T {
    const value = this.int32();
    return names[value] ?? (value as never);
  }

  sint32(): number {
    const value = this.uint32();
    return (value >>> 1) ^ -(value & 1);
  }

  /** Reads a sint64 as a decimal string. */
  sint64(): string {
    const value = BigInt(this.uint64());
    return String((value >> 1n) ^ -(value & 1n));
  }

  fixed32(): number {
    return this.#bytes.readUInt32LE(this.#take(4));
  }

  sfixed32(): number {
    return this.#bytes.readInt32LE(this.#take(4));
  }

  /** Reads a fixed64 as a decimal string. */
  fixed64(): string {
    return String(this.#bytes.readBigUInt64LE(this.#take(8)));
  }

  /** Reads an sfixed64 as a decimal string. */
  sfixed64(): string {
    return String(this.#bytes.readBigInt64LE(this.#take(8)));
  }

  float(): number {
    return this.#bytes.readFloatLE(this.#take(4));
  }

  double(): number {
    return this.#bytes.readDoubleLE(this.#take(8));
  }

  /** Reads bytes as a view of the input, without copying. */
  bytes(): Buffer {
    const length = this.#length();
    if (length === 0) return empty;
    const from = this.#offset;
    this.#offset += length;
    return this.#bytes.subarray(from, this.#offset);
  }

  text(): string {
    const length = this.#length();
    const from = this.#offset;
    this.#offset += length;
    return this.#bytes.toString("utf8", from, this.#offset);
  }

  /** Reads a string, and throws unless it is valid UTF-8. */
  utf8(): string {
    const bytes = this.bytes();
    if (!isUtf8(bytes)) throw new WireError(invalidUtf8);
    return bytes.toString("utf8");
  }

  /** Enters a nested message. Pass the result to `close` after reading it. */
  open(): number {
    if (this.#depth >= maxDepth) throw new WireError(tooDeep);
    const outer = this.#end;
    const length = this.#length();
    this.#end = this.#offset + length;
    this.#depth += 1;
    return outer;
  }

  close(outer: number): void {
    this.#end = outer;
    this.#depth -= 1;
  }

  /**
   * Reads a packed repeated field. Like gogo/protobuf, it lets the last element overrun the length,
   * unless `isStandard` is set.
   */
  packed<T>(read: () => T, into: T[]): void {
    const outer = this.#end;
    const end = this.#length() + this.#offset;
    if (this.#isStandard) this.#end = end;
    while (this.#offset < end) into.push(read());
    this.#end = outer;
  }

  /** Reads one entry of a map from strings to messages. `readValue` decodes the value. */
  entry<T>(readValue: () => T, into: Record<string, T>): void {
    const outer = this.open();
    let key = "";
    let value: T | undefined;
    while (this.hasMore) {
      const start = this.#offset;
      const tag = this.tag();
      if (tag === mapKeyTag) key = this.utf8();
      else if (tag === mapValueTag) {
        const entryEnd = this.open();
        value = readValue();
        this.close(entryEnd);
      } else this.skip(start, unnamed);
    }
    // A missing value is an empty message.
    if (value === undefined) {
      const end = this.#end;
      this.#end = this.#offset;
      value = readValue();
      this.#end = end;
    }
    this.close(outer);
    Object.defineProperty(into, key, {
      value,
      configurable: true,
      enumerable: true,
      writable: true,
    });
  }

  /** Skips the unknown field at `start`. Throws if it is a known field with the wrong wire type. */
  skip(start: number, names: GoNames): void {
    this.#offset = start;
    this.#varint();
    const wireType = this.#low & 7;
    const wide = (BigInt(this.#high) << 32n) | BigInt(this.#low);
    const field = Number(BigInt.asIntN(32, wide >> 3n));
    if (wireType === wireTypes.groupEnd) {
      throw new WireError(`proto: ${names.message}: wiretype end group for non-group`);
    }
    if (field <= 0) {
      const text = `proto: ${names.message}: illegal tag ${field} (wire type ${wide})`;
      throw new WireError(text);
    }
    const known = names.fields[field];
    if (known !== undefined && names.skipsMistyped !== true) {
      throw new WireError(`proto: wrong wireType = ${wireType} for field ${known}`);
    }
    this.#offset = start;
    this.#skipField();
  }

  /** The current offset, to pass to `skip`. */
  get at(): number {
    return this.#offset;
  }

  #skipField(): void {
    const groups: number[] = [];
    while (this.#offset < this.#end) {
      this.#varint();
      const wireType = this.#low & 7;
      switch (wireType) {
        case wireTypes.varint:
          this.#varint();
          break;
        case wireTypes.fixed64:
          this.#offset += 8;
          break;
        case wireTypes.bytes:
          this.#varint();
          this.#offset += this.#signedLength();
          break;
        case wireTypes.groupStart:
          groups.push(this.#low >>> 3);
          break;
        case wireTypes.groupEnd: {
          const started = groups.pop();
          if (started === undefined) throw new WireError(unexpectedGroupEnd);
          if (this.#isStandard && started !== this.#low >>> 3)
            throw new WireError(unexpectedGroupEnd);
          break;
        }
        case wireTypes.fixed32:
          this.#offset += 4;
          break;
        default:
          throw new WireError(`proto: illegal wireType ${wireType}`);
      }
      if (groups.length > 0) continue;
      if (this.#offset > this.#end) break;
      return;
    }
    throw new WireError(unexpectedEnd);
  }

  /** Consumes `length` bytes and returns their offset. */
  #take(length: number): number {
    if (length > this.#end - this.#offset) throw new WireError(unexpectedEnd);
    this.#offset += length;
    return this.#offset - length;
  }

  #isSingleByte(): boolean {
    return this.#offset < this.#end && (this.#bytes[this.#offset] as number) < 0x80;
  }

  #length(): number {
    let length: number;
    if (this.#isSingleByte()) length = this.#bytes[this.#offset++] as number;
    else {
      this.#varint();
      length = this.#signedLength();
    }
    if (length > this.#end - this.#offset) throw new WireError(unexpectedEnd);
    return length;
  }

  /**
   * Interprets the last varint as a length. As in Go, it must not overflow an int when added to the
   * offset.
   */
  #signedLength(): number {
    const low = this.#low;
    const high = this.#high;
    if (high === 0) return low;
    const overflows = high === 0x7fff_ffff && low + this.#offset >= two32;
    if (high >= 0x8000_0000 || overflows) throw new WireError(negativeLength);
    return high * two32 + low;
  }

  /** Reads a varint of up to ten bytes into `#low` and `#high`; bits above 64 are dropped. */
  #varint(): void {
    let low = 0;
    let high = 0;
    for (let shift = 0; ; shift += 7) {
      if (shift >= 64) throw new WireError(overflow);
      if (this.#offset >= this.#end) throw new WireError(unexpectedEnd);
      const byte = this.#bytes[this.#offset++] as number;
      const bits = byte & 0x7f;
      if (shift < 28) low |= bits << shift;
      else if (shift === 28) {
        low |= bits << 28;
        high = bits >>> 4;
      } else high |= bits << (shift - 32);
      if (shift === 63 && byte > 1 && this.#isStandard) throw new WireError(overflow);
      if (byte < 0x80) break;
    }
    this.#low = low >>> 0;
    this.#high = high >>> 0;
  }
}

/**
 * Runs `read`, and replaces gogo/protobuf's detailed errors with google.golang.org/protobuf's
 * generic one.
 */
export function asStandard<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof WireError) || error.message === invalidUtf8) throw error;
    throw new WireError("proto: cannot parse invalid wire-format data");
  }
}

/** Precomputed strings for single-byte varints, which are by far the most common. */
const shortDigits: readonly string[] = Array.from({ length: 0x80 }, (_value, at) => String(at));
