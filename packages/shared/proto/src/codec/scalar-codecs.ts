import type { WireReader } from "./wire-reader.ts";
import type { WireWriter } from "./wire-writer.ts";

/** The codec for one protobuf scalar type. */
export interface ScalarCodec {
  readonly wireType: 0 | 1 | 2 | 5;
  /** The default value. */
  readonly unset: unknown;
  readonly read: (reader: WireReader) => unknown;
  /** Writes a value without its tag. Like protobufjs, it coerces values of other types. */
  readonly write: (writer: WireWriter, value: unknown) => void;
}

const noBytes: Buffer = Buffer.alloc(0);

const signed = { min: -(2 ** 63), max: 2n ** 63n - 1n };
const unsigned = { min: 0, max: 2n ** 64n - 1n };

/**
 * Codecs for all scalar types. 64-bit integers are decimal strings, so that they lose no precision.
 */
export const scalarCodecs: { readonly [type: string]: ScalarCodec } = {
  int32: {
    wireType: 0,
    unset: 0,
    read: (reader) => reader.int32(),
    write: (writer, value) => writer.integerValue(Number(value) | 0),
  },
  uint32: {
    wireType: 0,
    unset: 0,
    read: (reader) => reader.uint32(),
    write: (writer, value) => writer.integerValue(Number(value) >>> 0),
  },
  sint32: {
    wireType: 0,
    unset: 0,
    read: (reader) => reader.sint32(),
    write(writer, value) {
      const number = Number(value) | 0;
      writer.integerValue(((number << 1) ^ (number >> 31)) >>> 0);
    },
  },
  int64: {
    wireType: 0,
    unset: "0",
    read: (reader) => reader.int64(),
    write: (writer, value) => writer.integerValue(toInt64(value, signed)),
  },
  uint64: {
    wireType: 0,
    unset: "0",
    read: (reader) => reader.uint64(),
    write: (writer, value) => writer.integerValue(toInt64(value, unsigned)),
  },
  sint64: {
    wireType: 0,
    unset: "0",
    read: (reader) => reader.sint64(),
    write(writer, value) {
      const number = BigInt(toInt64(value, signed));
      writer.integerValue(String(BigInt.asUintN(64, (number << 1n) ^ (number >> 63n))));
    },
  },
  bool: {
    wireType: 0,
    unset: false,
    read: (reader) => reader.bool(),
    write: (writer, value) => writer.integerValue(value ? 1 : 0),
  },
  fixed32: {
    wireType: 5,
    unset: 0,
    read: (reader) => reader.fixed32(),
    write: (writer, value) => writer.fixed32Value(Number(value)),
  },
  sfixed32: {
    wireType: 5,
    unset: 0,
    read: (reader) => reader.sfixed32(),
    write: (writer, value) => writer.fixed32Value(Number(value)),
  },
  fixed64: {
    wireType: 1,
    unset: "0",
    read: (reader) => reader.fixed64(),
    write: (writer, value) => writer.fixed64Value(BigInt(toInt64(value, unsigned))),
  },
  sfixed64: {
    wireType: 1,
    unset: "0",
    read: (reader) => reader.sfixed64(),
    write: (writer, value) => writer.fixed64Value(BigInt(toInt64(value, signed))),
  },
  float: {
    wireType: 5,
    unset: 0,
    read: (reader) => reader.float(),
    write: (writer, value) => writer.floatValue(Number(value)),
  },
  double: {
    wireType: 1,
    unset: 0,
    read: (reader) => reader.double(),
    write: (writer, value) => writer.doubleValue(Number(value)),
  },
  string: {
    wireType: 2,
    unset: "",
    read: (reader) => reader.utf8(),
    write: (writer, value) => writer.textValue(String(value)),
  },
  bytes: {
    wireType: 2,
    unset: noBytes,
    read: (reader) => reader.bytes(),
    write(writer, value) {
      // A string is base64, as in JSON.
      const bytes = typeof value === "string" ? Buffer.from(value, "base64") : value;
      writer.bytesValue(bytes as Uint8Array);
    },
  },
};

/** Coerces a value to a 64-bit integer, truncating fractions and clamping numbers to the range. */
function toInt64(value: unknown, { min, max }: typeof signed): string | number {
  if (typeof value !== "number") {
    const digits = String(value);
    return /^-?\d+$/.test(digits) ? digits : toInt64(Number.parseInt(digits, 10), { min, max });
  }
  if (Number.isNaN(value) || value <= min) return Number.isNaN(value) ? 0 : String(BigInt(min));
  if (Number.isSafeInteger(value)) return value;
  return value >= Number(max) ? String(max) : String(BigInt(Math.trunc(value)));
}
