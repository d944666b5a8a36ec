/**
 * A message with a hand-written encoder, for types that occur thousands of times in one response.
 */
export abstract class SelfWritingMessage {
  /** Writes the fields in reverse order. */
  abstract writeTo(writer: WireWriter): void;
}

/**
 * Writes a protobuf message backwards, like Go's generated encoders. A nested message's length is
 * then known by the time its header is written, so there is no sizing pass.
 *
 * Methods that take a `tag` (`number << 3 | wire type`) write a whole field. They omit default
 * values unless `always` is set, as it is for oneof members and list elements.
 */
export class WireWriter {
  #bytes: Buffer = Buffer.allocUnsafeSlow(initialBytes);
  #offset = initialBytes;
  /** The number of small messages since the last large one. */
  #smallMessageStreak = 0;

  /** The number of bytes written so far. */
  get written(): number {
    return this.#bytes.length - this.#offset;
  }

  /**
   * Returns a copy of the written bytes. A large copy has spare room in front, which `withHeader`
   * exposes.
   */
  copy(): Buffer {
    const { written } = this;
    if (written < largeBytes) {
      const copy = Buffer.allocUnsafe(written);
      this.#bytes.copy(copy, 0, this.#offset);
      return copy;
    }
    const whole = Buffer.allocUnsafe(headerBytes + written);
    this.#bytes.copy(whole, headerBytes, this.#offset);
    const copy = whole.subarray(headerBytes);
    prefixedBuffers.set(copy, whole);
    return copy;
  }

  /** Discards everything written so far. */
  reset(): void {
    this.#smallMessageStreak = this.written > maxRetainedBytes ? 0 : this.#smallMessageStreak + 1;
    if (this.#bytes.length > maxRetainedBytes && this.#smallMessageStreak > shrinkAfterMessages) {
      this.#bytes = Buffer.allocUnsafeSlow(initialBytes);
    }
    this.#offset = this.#bytes.length;
  }

  bytes(value: Uint8Array | undefined | null, tag: number, always = false): void {
    if (value === undefined || value === null || (value.length === 0 && !always)) return;
    this.bytesValue(value);
    this.#shortVarint(tag);
  }

  /** Writes a bytes field from a latin1 string. */
  latin1(value: string, tag: number): void {
    const { length } = value;
    if (length === 0) return;
    this.#reserve(length + maxHeadBytes);
    this.#offset -= length;
    if (length > shortLength) this.#bytes.write(value, this.#offset, length, "latin1");
    else
      for (let at = 0; at < length; at += 1) this.#bytes[this.#offset + at] = value.charCodeAt(at);
    this.#shortVarint(length);
    this.#shortVarint(tag);
  }

  text(value: string | undefined | null, tag: number, always = false): void {
    if (value === undefined || value === null || (value === "" && !always)) return;
    this.textValue(value);
    this.#shortVarint(tag);
  }

  bool(value: boolean | undefined | null, tag: number, always = false): void {
    if (value !== true && !(always && value === false)) return;
    this.#reserve(maxHeadBytes);
    this.#bytes[--this.#offset] = value ? 1 : 0;
    this.#shortVarint(tag);
  }

  /** Writes an int32, uint32, int64 or uint64 field from a number or a decimal string. */
  integer(value: string | number | undefined | null, tag: number, always = false): void {
    if (value === undefined || value === null) return;
    const isDefault = value === 0 || value === "0" || value === "";
    if (isDefault && !always) return;
    this.#integer(value);
    this.#shortVarint(tag);
  }

  /** Writes a packed list of integers. */
  packed(values: readonly (string | number)[] | undefined | null, tag: number): void {
    if (values === undefined || values === null || values.length === 0) return;
    const before = this.written;
    for (let at = values.length - 1; at >= 0; at -= 1) this.#integer(values[at] ?? 0);
    this.open(before, tag);
  }

  /** Writes an enum field from a name or a number. An unknown name is omitted. */
  choice(
    value: string | number | undefined | null,
    numbers: { readonly [name: string]: number },
    tag: number,
    always = false,
  ): void {
    if (value === undefined || value === null) return;
    this.integer(typeof value === "number" ? value : numbers[value], tag, always);
  }

  /** Writes a map from strings to messages, using `write` for each value. */
  entries<T>(
    map: Readonly<Record<string, T>> | undefined | null,
    write: (writer: WireWriter, message: T) => void,
    tag: number,
  ): void {
    for (const [key, value] of Object.entries(map ?? {}).reverse()) {
      const before = this.written;
      write(this, value);
      this.open(before, mapValueTag);
      this.text(key, mapKeyTag, true);
      this.open(before, tag);
    }
  }

  /** Writes the tag for a value that one of the methods below has just written. */
  tag(tag: number): void {
    this.#reserve(maxHeadBytes);
    this.#shortVarint(tag);
  }

  /** Writes length-prefixed bytes. Like the other value methods, it reserves room for a tag. */
  bytesValue(value: ArrayLike<number>): void {
    this.#reserve(value.length + maxHeadBytes);
    this.#offset -= value.length;
    this.#bytes.set(value, this.#offset);
    this.#shortVarint(value.length);
  }

  /** Writes a length-prefixed string. */
  textValue(value: string): void {
    const length = Buffer.byteLength(value);
    this.#reserve(length + maxHeadBytes);
    this.#offset -= length;
    this.#bytes.write(value, this.#offset, length);
    this.#shortVarint(length);
  }

  /** Writes a varint from a number or a decimal string. */
  integerValue(value: string | number): void {
    this.#integer(value);
  }

  /** Writes 32 bits, little-endian. */
  fixed32Value(value: number): void {
    this.#reserve(maxHeadBytes);
    this.#offset -= 4;
    this.#bytes.writeInt32LE(value | 0, this.#offset);
  }

  /** Writes 64 bits, little-endian. */
  fixed64Value(value: bigint): void {
    this.#reserve(maxHeadBytes);
    this.#offset -= 8;
    this.#bytes.writeBigUInt64LE(BigInt.asUintN(64, value), this.#offset);
  }

  floatValue(value: number): void {
    this.#reserve(maxHeadBytes);
    this.#offset -= 4;
    this.#bytes.writeFloatLE(value, this.#offset);
  }

  doubleValue(value: number): void {
    this.#reserve(maxHeadBytes);
    this.#offset -= 8;
    this.#bytes.writeDoubleLE(value, this.#offset);
  }

  /**
   * Writes a length prefix for the bytes added since the `written` property had the value `before`.
   */
  length(before: number): void {
    this.#reserve(maxHeadBytes);
    this.#shortVarint(this.written - before);
  }

  /** Like `length`, but also writes the tag, which completes a nested message's header. */
  open(before: number, tag: number): void {
    this.#reserve(maxHeadBytes);
    this.#head(this.written - before, tag);
  }

  #head(length: number, tag: number): void {
    this.#shortVarint(length);
    this.#shortVarint(tag);
  }

  /** Writes a tag or length as a varint, with a fast path for a single byte. */
  #shortVarint(value: number): void {
    if (value < 0x80) this.#bytes[--this.#offset] = value;
    else this.#varint(value);
  }

  #varint(value: number): void {
    if (value >= 2 ** 31) {
      this.#wideVarint(value);
      return;
    }
    let length = 1;
    for (let rest = value; rest >= 0x80; rest >>>= 7) length += 1;
    this.#offset -= length;
    let at = this.#offset;
    let rest = value;
    for (; rest >= 0x80; rest >>>= 7) this.#bytes[at++] = rest | 0x80;
    this.#bytes[at] = rest;
  }

  /** Writes a varint that is too large for JavaScript's 32-bit bitwise operators. */
  #wideVarint(value: number): void {
    let length = 1;
    for (let rest = value; rest >= 0x80; rest = Math.floor(rest / 0x80)) length += 1;
    this.#offset -= length;
    let at = this.#offset;
    let rest = value;
    while (rest >= 0x80) {
      this.#bytes[at++] = (rest % 0x80) | 0x80;
      rest = Math.floor(rest / 0x80);
    }
    this.#bytes[at] = rest;
  }

  #integer(value: string | number): void {
    this.#reserve(2 * maxHeadBytes);
    // Parsing a short string is faster than looking it up in the cache.
    const number = typeof value === "string" && value.length <= maxExactDigits ? +value : value;
    if (typeof number === "number" && number >= 0 && number <= Number.MAX_SAFE_INTEGER) {
      this.#varint(number);
    } else {
      this.#digits(String(value));
    }
  }

  #digits(digits: string): void {
    const encoded = wideVarints.get(digits) ?? cacheWideVarint(digits);
    this.#offset -= encoded.length;
    this.#bytes.set(encoded, this.#offset);
  }

  #reserve(bytes: number): void {
    if (bytes <= this.#offset) return;
    const { written } = this;
    const grown = Buffer.allocUnsafeSlow(2 * this.#bytes.length + bytes);
    grown.set(this.#bytes.subarray(this.#offset), grown.length - written);
    this.#bytes = grown;
    this.#offset = grown.length - written;
  }
}

/** The size of gRPC's message prefix. */
const headerBytes = 5;
/** Messages of at least this size reserve room for the prefix, which saves a copy. */
const largeBytes = 4 * 1024;
const prefixedBuffers = new WeakMap<Uint8Array, Buffer>();

/**
 * Returns a large encoded message together with the spare room for gRPC's prefix, without copying.
 * Returns undefined for other buffers.
 */
export function withHeader(message: Uint8Array): Buffer | undefined {
  return prefixedBuffers.get(message);
}

/** Up to this length, a loop is faster than a native call. */
const shortLength = 24;

/** Integers with at most this many digits are exact as numbers. */
const maxExactDigits = 15;

const mapKeyTag = 10;
const mapValueTag = 18;
const initialBytes = 16 * 1024;
/** A buffer larger than this is released after `shrinkAfterMessages` smaller messages in a row. */
const maxRetainedBytes = 1024 * 1024;
const shrinkAfterMessages = 16;
/** The maximum size of a length plus a tag, or of one integer. */
const maxHeadBytes = 10;

/** Caches encoded 64-bit values, because cluster, member and lease IDs recur in every response. */
const wideVarints = new Map<string, Uint8Array>();
const maxWideVarints = 4096;

function cacheWideVarint(digits: string): Uint8Array {
  let rest = BigInt.asUintN(64, BigInt(digits));
  const bytes: number[] = [];
  for (; rest >= 0x80n; rest >>= 7n) bytes.push(Number(rest & 0x7fn) | 0x80);
  bytes.push(Number(rest));
  if (wideVarints.size >= maxWideVarints) wideVarints.clear();
  const varint = Uint8Array.from(bytes);
  wideVarints.set(digits, varint);
  return varint;
}
