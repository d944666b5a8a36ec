/** A protobuf field: its number, and either a varint or length-delimited bytes. */
export type ProtoField = readonly [field: number, value: bigint | Uint8Array];

const varintType = 0;
const bytesType = 2;

/**
 * Encodes a protobuf message from raw fields. It is used for stored messages that no service's
 * .proto file defines.
 */
export function encodeFields(fields: readonly ProtoField[]): Buffer {
  const parts = fields.map(([field, value]) =>
    typeof value === "bigint"
      ? Buffer.concat([varint(tag(field, varintType)), varint(value)])
      : Buffer.concat([varint(tag(field, bytesType)), varint(BigInt(value.length)), value]),
  );
  return Buffer.concat(parts);
}

/**
 * Decodes a protobuf message into raw fields. Throws if it is truncated or uses another wire type.
 */
export function decodeFields(message: Uint8Array): ProtoField[] {
  const reader = new Reader(message);
  const fields: ProtoField[] = [];
  while (!reader.isAtEnd) {
    const fieldTag = Number(reader.varint());
    const type = fieldTag & 7;
    if (type === varintType) fields.push([fieldTag >>> 3, reader.varint()]);
    else if (type === bytesType)
      fields.push([fieldTag >>> 3, reader.bytes(Number(reader.varint()))]);
    else throw new Error(`unsupported protobuf wire type ${type}`);
  }
  return fields;
}

/** Returns the last varint value of a field, or 0n if it is absent. */
export function getVarint(fields: readonly ProtoField[], fieldNumber: number): bigint {
  const found = fields.findLast(
    ([field, value]) => field === fieldNumber && typeof value === "bigint",
  );
  return typeof found?.[1] === "bigint" ? found[1] : 0n;
}

/** Returns all values of a repeated bytes field. */
export function getRepeatedBytes(fields: readonly ProtoField[], fieldNumber: number): Uint8Array[] {
  return fields.flatMap(([field, value]) =>
    field === fieldNumber && typeof value !== "bigint" ? [value] : [],
  );
}

/** Returns the last value of a bytes field, or empty bytes if it is absent. */
export function getBytes(fields: readonly ProtoField[], fieldNumber: number): Uint8Array {
  return getRepeatedBytes(fields, fieldNumber).at(-1) ?? new Uint8Array();
}

function tag(field: number, type: number): bigint {
  return BigInt((field << 3) | type);
}

function varint(value: bigint): Buffer {
  const bytes: number[] = [];
  let rest = BigInt.asUintN(64, value);
  for (; rest >= 128n; rest >>= 7n) bytes.push(Number(rest & 127n) | 128);
  bytes.push(Number(rest));
  return Buffer.from(bytes);
}

class Reader {
  readonly #message: Uint8Array;
  #offset = 0;

  constructor(message: Uint8Array) {
    this.#message = message;
  }

  get isAtEnd(): boolean {
    return this.#offset >= this.#message.length;
  }

  varint(): bigint {
    let value = 0n;
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const byte = this.#message[this.#offset];
      if (byte === undefined) break;
      this.#offset += 1;
      value |= BigInt(byte & 127) << shift;
      if (byte < 128) return BigInt.asUintN(64, value);
    }
    throw new Error("truncated protobuf message");
  }

  bytes(length: number): Uint8Array {
    const end = this.#offset + length;
    if (end > this.#message.length) throw new Error("truncated protobuf message");
    const bytes = this.#message.subarray(this.#offset, end);
    this.#offset = end;
    return bytes;
  }
}
