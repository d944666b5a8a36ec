import type { FieldSchema } from "@leaderlab/proto";
import { schema } from "@leaderlab/proto/schema";
import type { ApiView } from "../routing/api-view.ts";
import { indentJson } from "./indent-json.ts";

/** JSON formatting choices on which etcd, lnd and lncli differ. */
export interface JsonStyle extends Pick<ApiView, "schema"> {
  /** Whether fields with default values are written (lnd) or omitted (etcd). */
  readonly emitUnset: boolean;
  /** The separator between two members: "," or ", ". */
  readonly separator: "," | ", ";
  /** The indentation per level, such as lncli's four spaces. By default the output is one line. */
  readonly indent?: string;
  /** Writes bytes as hex, as lncli does. Default: base64. */
  readonly hexBytes?: true;
}

type Fields = { readonly [name: string]: unknown };

/**
 * Serializes a message as proto3 JSON, with original field names in declaration order, 64-bit
 * integers as strings, bytes as base64 and enums by name. Mirrors: protojson.Marshal with
 * UseProtoNames.
 */
export function writeProtoJson(message: object, typeName: string, style: JsonStyle): string {
  if (style.indent === undefined) return writeMessage(message, typeName, style);
  const { indent, ...compact } = style;
  return indentJson(writeMessage(message, typeName, { ...compact, separator: "," }), indent);
}

/**
 * Like `writeProtoJson` without indentation, but yields the output as lazily rendered pieces, one
 * per element of a repeated message field. This keeps a very large response from becoming a single
 * string on V8's heap.
 */
export function* protoJsonPieces(
  message: object,
  typeName: string,
  style: JsonStyle,
): Iterable<() => string> {
  let prefix = "{";
  for (const field of (style.schema ?? schema).messages[typeName] ?? []) {
    const value = (message as Fields)[field.name];
    const start = `${prefix}${JSON.stringify(field.name)}:`;
    if (field.label === "repeated" && field.kind === "message" && Array.isArray(value)) {
      if (value.length === 0 && !style.emitUnset) continue;
      yield () => `${start}[`;
      for (const [index, item] of value.entries()) {
        yield () => (index === 0 ? "" : style.separator) + writeSingle(item, field, style);
      }
      yield () => "]";
    } else {
      const text = writeField(value, field, style);
      if (text === undefined) continue;
      yield () => start + text;
    }
    prefix = style.separator;
  }
  yield () => (prefix === "{" ? "{}" : "}");
}

function writeMessage(message: object, typeName: string, style: JsonStyle): string {
  const members: string[] = [];
  for (const field of (style.schema ?? schema).messages[typeName] ?? []) {
    const member = writeMember(message, field, style);
    if (member !== undefined) members.push(member);
  }
  return `{${members.join(style.separator)}}`;
}

/** Serializes one field as `"name":value`. Returns undefined if the field is omitted. */
export function writeMember(
  message: object,
  field: FieldSchema,
  style: JsonStyle,
): string | undefined {
  const text = writeField((message as Fields)[field.name], field, style);
  return text === undefined ? undefined : `${JSON.stringify(field.name)}:${text}`;
}

function writeField(value: unknown, field: FieldSchema, style: JsonStyle): string | undefined {
  const { emitUnset, separator } = style;
  if (field.label === "repeated") {
    const list = (value ?? []) as readonly unknown[];
    if (list.length === 0) return emitUnset ? "[]" : undefined;
    return `[${list.map((item) => writeSingle(item, field, style)).join(separator)}]`;
  }
  if (field.label === "map") {
    const entries = Object.entries((value ?? {}) as Fields).sort(byKey);
    if (entries.length === 0) return emitUnset ? "{}" : undefined;
    const members = entries.map(
      ([key, item]) => `${JSON.stringify(key)}:${writeSingle(item, field, style)}`,
    );
    return `{${members.join(separator)}}`;
  }
  if (field.oneof !== undefined) {
    return value === undefined || value === null ? undefined : writeSingle(value, field, style);
  }
  if (field.kind === "message") {
    if (value !== undefined && value !== null) return writeSingle(value, field, style);
    return emitUnset ? "null" : undefined;
  }
  const text = writeSingle(value ?? defaultValue(field), field, style);
  return emitUnset || text !== writeSingle(defaultValue(field), field, style) ? text : undefined;
}

/**
 * Orders numeric keys by value and other keys bytewise. Mirrors: protobuf-go order.GenericKeyOrder.
 */
function byKey([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number {
  const areNumbers = /^\d+$/.test(a) && /^\d+$/.test(b);
  return areNumbers
    ? Number(BigInt(a) - BigInt(b))
    : Buffer.compare(Buffer.from(a), Buffer.from(b));
}

/** Serializes a singular field's value, or one element of a repeated field. */
export function writeSingle(value: unknown, field: FieldSchema, style: JsonStyle): string {
  if (field.kind === "message") return writeMessage(value as object, field.type, style);
  if (field.kind === "enum") return writeEnum(value as string | number, field.type);
  switch (field.type) {
    case "int64":
    case "uint64":
    case "sint64":
    case "fixed64":
    case "sfixed64":
      return `"${String(value)}"`;
    case "bytes":
      return `"${Buffer.from(value as Uint8Array).toString(style.hexBytes ? "hex" : "base64")}"`;
    case "string":
      return JSON.stringify(value);
    case "double":
    case "float":
      return writeFloat(value as number);
    default:
      return String(value);
  }
}

function writeEnum(value: string | number, type: string): string {
  if (typeof value === "number") {
    const name = Object.entries(schema.enums[type] ?? {}).find(([, number]) => number === value);
    return name === undefined ? String(value) : JSON.stringify(name[0]);
  }
  return JSON.stringify(value);
}

function writeFloat(value: number): string {
  if (Number.isFinite(value)) return String(value);
  return Number.isNaN(value) ? '"NaN"' : value > 0 ? '"Infinity"' : '"-Infinity"';
}

function defaultValue(field: FieldSchema): unknown {
  if (field.kind === "enum") return 0;
  if (field.type === "bytes") return new Uint8Array();
  if (field.type === "string") return "";
  return field.type === "bool" ? false : 0;
}
