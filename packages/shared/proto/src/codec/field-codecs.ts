import { type ScalarCodec, scalarCodecs } from "./scalar-codecs.ts";
import type { FieldSchema } from "./schema.ts";
import { unnamed, type WireReader } from "./wire-reader.ts";
import type { WireWriter } from "./wire-writer.ts";

/** A message as an object keyed by field name. */
export type Fields = Record<string, unknown>;

/** The codec for a single value of any type. */
export interface ValueCodec extends Pick<ScalarCodec, "wireType" | "unset" | "write"> {
  /** Reads a value. If a message field occurs again on the wire, it is merged into `previous`. */
  readonly read: (reader: WireReader, previous?: unknown) => unknown;
  /** Creates the default value, for a map entry that has none. */
  readonly create: () => unknown;
  /** Whether a value is the default. Defaults are only written for oneof members. */
  readonly isUnset: (value: unknown) => boolean;
}

/** Reads the value that follows a field's tag into the message. */
export type ReadField = (reader: WireReader, message: Fields) => void;

/** The codec for a singular, repeated or map field. */
export interface FieldCodec {
  /**
   * One reader per tag. A repeated numeric field has two, for its packed and unpacked encodings.
   */
  readonly readers: readonly (readonly [tag: number, read: ReadField])[];
  /**
   * Writes the field with its tags, unless it is unset. Throws TypeError if a repeated or map field
   * has the wrong type.
   */
  readonly write: (writer: WireWriter, message: Fields) => void;
}

const lengthDelimited = 2;
const makeTag = (fieldNumber: number, wireType: number) => fieldNumber * 8 + wireType;

/** Creates the codec for a field of the message `typeName`. */
export function fieldCodec(field: FieldSchema, value: ValueCodec, typeName: string): FieldCodec {
  const fullName = `.${typeName}.${field.name}`;
  if (field.label === "repeated") return listCodec(field, value, fullName);
  if (field.label === "map") return mapCodec(field, value, fullName);
  return singleCodec(field, value);
}

function singleCodec({ name, number, oneof }: FieldSchema, value: ValueCodec): FieldCodec {
  const tag = makeTag(number, value.wireType);
  return {
    readers: [
      [
        tag,
        (reader, message) => {
          if (oneof !== undefined) unsetOthers(message, oneof, name);
          message[name] = value.read(reader, message[name]);
          if (oneof !== undefined) message[oneof] = name;
        },
      ],
    ],
    write(writer, message) {
      const fieldValue = message[name];
      if (fieldValue === undefined || fieldValue === null) return;
      if (oneof === undefined && value.isUnset(fieldValue)) return;
      value.write(writer, fieldValue);
      writer.tag(tag);
    },
  };
}

/** Clears the oneof's other member, because the last one on the wire wins. */
function unsetOthers(message: Fields, oneof: string, name: string): void {
  const current = message[oneof];
  if (current === undefined || current === name) return;
  delete message[current as string];
  delete message[oneof];
}

function listCodec({ name, number }: FieldSchema, value: ValueCodec, fullName: string): FieldCodec {
  const tag = makeTag(number, value.wireType);
  const packedTag = makeTag(number, lengthDelimited);
  const isPacked = tag !== packedTag;
  const readItem: ReadField = (reader, message) => {
    (message[name] as unknown[]).push(value.read(reader));
  };
  const readItems: ReadField = (reader, message) => {
    reader.packed(() => value.read(reader), message[name] as unknown[]);
  };
  return {
    readers: isPacked
      ? [
          [tag, readItem],
          [packedTag, readItems],
        ]
      : [[tag, readItem]],
    write(writer, message) {
      const fieldValue = message[name];
      if (fieldValue === undefined || fieldValue === null) return;
      if (!Array.isArray(fieldValue)) throw new TypeError(`${fullName}: array expected`);
      if (fieldValue.length === 0) return;
      const before = writer.written;
      for (let at = fieldValue.length - 1; at >= 0; at -= 1) {
        value.write(writer, fieldValue[at]);
        if (!isPacked) writer.tag(tag);
      }
      if (isPacked) writer.open(before, packedTag);
    },
  };
}

function mapCodec(field: FieldSchema, value: ValueCodec, fullName: string): FieldCodec {
  const { name, number, keyType = "string" } = field;
  const key = scalarCodecs[keyType];
  if (key === undefined) throw new Error(`${fullName}: no codec for ${keyType}`);
  const tag = makeTag(number, lengthDelimited);
  const [keyTag, valueTag] = [makeTag(1, key.wireType), makeTag(2, value.wireType)];
  return {
    readers: [
      [
        tag,
        (reader, message) => {
          const outer = reader.open();
          let [entryKey, entryValue] = [key.unset, undefined as unknown];
          while (reader.hasMore) {
            const start = reader.at;
            const found = reader.tag();
            if (found === keyTag) entryKey = key.read(reader);
            else if (found === valueTag) entryValue = value.read(reader, entryValue);
            else reader.skip(start, unnamed);
          }
          reader.close(outer);
          // Use defineProperty, because the key may be `__proto__`.
          Object.defineProperty(message[name], String(entryKey), {
            value: entryValue ?? value.create(),
            configurable: true,
            enumerable: true,
            writable: true,
          });
        },
      ],
    ],
    write(writer, message) {
      const fieldValue = message[name];
      if (fieldValue === undefined || fieldValue === null) return;
      if (typeof fieldValue !== "object") throw new TypeError(`${fullName}: object expected`);
      for (const [entryKey, entryValue] of Object.entries(fieldValue).reverse()) {
        const before = writer.written;
        value.write(writer, entryValue);
        writer.tag(valueTag);
        key.write(writer, entryKey);
        writer.tag(keyTag);
        writer.open(before, tag);
      }
    },
  };
}
