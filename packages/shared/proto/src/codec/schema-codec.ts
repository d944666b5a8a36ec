import { type Fields, fieldCodec, type ReadField, type ValueCodec } from "./field-codecs.ts";
import { scalarCodecs } from "./scalar-codecs.ts";
import type { FieldSchema, Schema } from "./schema.ts";
import { type Codec, standardCodec } from "./wire-codec.ts";
import { unnamed, type WireReader } from "./wire-reader.ts";
import type { WireWriter } from "./wire-writer.ts";

/**
 * Returns a function that looks up the codec of a message by its full name. The codecs are
 * table-driven and built on first use. They generate no code, so they work under a strict content
 * security policy.
 *
 * Decoded messages have every field: 64-bit integers as strings, enums by name (or by number if
 * unknown), and null for absent messages. Only oneof members can be missing, and a property named
 * after the oneof says which one is set. Decoding errors match Go's. Like Go, encoders omit default
 * values and order fields by number.
 */
export function createSchemaCodecs(schema: Schema): (typeName: string) => Codec<unknown, unknown> {
  const messages = new Map<string, MessageCodec>();
  const getCodec = (typeName: string): MessageCodec => {
    const codec = messages.get(typeName) ?? new MessageCodec(typeName, schema, getCodec);
    messages.set(typeName, codec);
    return codec;
  };
  return (typeName) => {
    const codec = getCodec(typeName);
    return standardCodec(
      (reader) => codec.readFields(reader),
      (writer, message) => codec.writeFields(writer, message as Fields),
    );
  };
}

interface MessageTable {
  /** The template for an empty message. Each new message gets fresh lists and maps. */
  readonly unset: Fields;
  readonly lists: readonly string[];
  readonly maps: readonly string[];
  readonly readers: ReadonlyMap<number, ReadField>;
  /** In reverse field order, because WireWriter writes backwards. */
  readonly writers: readonly ((writer: WireWriter, message: Fields) => void)[];
}

/** The codec for one message type, whether top-level or nested. */
class MessageCodec implements ValueCodec {
  readonly wireType = 2;
  readonly unset = null;
  readonly #typeName: string;
  readonly #schema: Schema;
  readonly #getCodec: (typeName: string) => MessageCodec;
  #cachedTable: MessageTable | undefined;

  constructor(typeName: string, schema: Schema, getCodec: (typeName: string) => MessageCodec) {
    this.#typeName = typeName;
    this.#schema = schema;
    this.#getCodec = getCodec;
  }

  readFields(reader: WireReader, previous?: Fields): Fields {
    const { readers } = this.#table;
    const message = previous ?? this.create();
    while (reader.hasMore) {
      const start = reader.at;
      const read = readers.get(reader.tag());
      if (read === undefined) reader.skip(start, unnamed);
      else read(reader, message);
    }
    return message;
  }

  writeFields(writer: WireWriter, message: Fields): void {
    if (typeof message !== "object" || message === null || Array.isArray(message)) {
      throw new TypeError(`.${this.#typeName}: object expected`);
    }
    for (const write of this.#table.writers) write(writer, message);
  }

  /** Creates an empty message. */
  create(): Fields {
    const { unset, lists, maps } = this.#table;
    const message = { ...unset };
    for (const name of lists) message[name] = [];
    for (const name of maps) message[name] = {};
    return message;
  }

  readonly isUnset = () => false;

  read(reader: WireReader, previous?: unknown): unknown {
    const outer = reader.open();
    const message = this.readFields(reader, (previous ?? undefined) as Fields | undefined);
    reader.close(outer);
    return message;
  }

  write(writer: WireWriter, message: unknown): void {
    const before = writer.written;
    this.writeFields(writer, message as Fields);
    writer.length(before);
  }

  get #table(): MessageTable {
    this.#cachedTable ??= this.#makeTable();
    return this.#cachedTable;
  }

  #makeTable(): MessageTable {
    const fields = this.#schema.messages[this.#typeName];
    if (fields === undefined) throw new Error(`unknown message ${this.#typeName}`);
    const sorted = [...fields].sort((a, b) => a.number - b.number);
    const codecs = sorted.map((field) =>
      fieldCodec(field, this.#valueCodec(field), this.#typeName),
    );
    const namesWithLabel = (label: FieldSchema["label"]) =>
      sorted.filter((field) => field.label === label).map(({ name }) => name);
    const [lists, maps] = [namesWithLabel("repeated"), namesWithLabel("map")];
    const unset: Fields = {};
    // Add the properties in the same order as protobufjs.
    for (const name of [...lists, ...maps]) unset[name] = undefined;
    for (const field of sorted) {
      const isSingle = field.label === undefined && field.oneof === undefined;
      if (isSingle) unset[field.name] = this.#valueCodec(field).unset;
    }
    return {
      unset,
      lists,
      maps,
      readers: new Map(codecs.flatMap(({ readers }) => readers)),
      writers: codecs.map(({ write }) => write).reverse(),
    };
  }

  #valueCodec(field: FieldSchema): ValueCodec {
    if (field.kind === "message") return this.#getCodec(field.type);
    if (field.kind === "enum") return enumCodec(this.#schema.enums[field.type] ?? {});
    const scalar = scalarCodecs[field.type];
    if (scalar === undefined) throw new Error(`${field.name}: no codec for ${field.type}`);
    const { unset } = scalar;
    return { ...scalar, create: () => unset, isUnset: (value) => isUnset(value, unset) };
  }
}

/**
 * Whether a scalar has its type's default value. "0" is the default of a 64-bit integer, but not of
 * a string.
 */
function isUnset(value: unknown, unset: unknown): boolean {
  if (value === unset || value === 0 || value === false || value === "") return true;
  return value instanceof Uint8Array && value.length === 0;
}

/**
 * Creates a codec that represents enum values by name. If a number has aliases, the first name
 * wins.
 */
function enumCodec(numbers: { readonly [name: string]: number }): ValueCodec {
  const names = new Map<number, string>();
  for (const [name, number] of Object.entries(numbers)) {
    if (!names.has(number)) names.set(number, name);
  }
  const toNumber = (value: unknown) =>
    typeof value === "number" ? value : (numbers[String(value)] ?? 0);
  const unset = names.get(0);
  return {
    wireType: 0,
    unset,
    create: () => unset,
    read(reader) {
      const number = reader.int32();
      return names.get(number) ?? number;
    },
    write: (writer, value) => writer.integerValue(toNumber(value)),
    isUnset: (value) => toNumber(value) === 0,
  };
}
