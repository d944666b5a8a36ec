import { schema } from "../codec/known-schema.ts";
import type { FieldSchema } from "../codec/schema.ts";

type Fields = Record<string, unknown>;

/**
 * Returns the message without the fields that have their default value. It never modifies its
 * argument.
 *
 * Go's encoders omit such fields, but protobufjs writes every field it is given, and clients can
 * tell: an empty lnd state must be a zero-length message. Oneof members are kept, because their
 * presence carries information.
 */
export function withoutDefaults(message: object, typeName: string): object {
  const fields = schema.messages[typeName];
  if (fields === undefined) return message;
  const original = message as Fields;
  let copy: Fields | undefined;
  for (const field of fields) {
    const value = original[field.name];
    if (value === undefined) continue;
    const canonical = canonicalValue(value, field);
    if (canonical === value) continue;
    copy ??= { ...original };
    if (canonical === undefined) delete copy[field.name];
    else copy[field.name] = canonical;
  }
  return copy ?? message;
}

function canonicalValue(value: unknown, field: FieldSchema): unknown {
  if (value === null) return undefined;
  if (field.label === "repeated") return canonicalList(value as readonly unknown[], field);
  if (field.label === "map") return canonicalMap(value as Readonly<Fields>, field);
  if (field.kind === "message") return withoutDefaults(value as object, field.type);
  if (field.oneof !== undefined) return value;
  return isDefault(value, field) ? undefined : value;
}

function canonicalList(list: readonly unknown[], field: FieldSchema): unknown {
  if (list.length === 0) return undefined;
  if (field.kind !== "message") return list;
  let copy: unknown[] | undefined;
  for (const [index, item] of list.entries()) {
    const canonical = withoutDefaults(item as object, field.type);
    if (canonical === item) continue;
    copy ??= [...list];
    copy[index] = canonical;
  }
  return copy ?? list;
}

function canonicalMap(map: Readonly<Fields>, field: FieldSchema): unknown {
  const entries = Object.entries(map);
  if (entries.length === 0) return undefined;
  if (field.kind !== "message") return map;
  return Object.fromEntries(
    entries.map(([key, value]) => [key, withoutDefaults(value as object, field.type)]),
  );
}

function isDefault(value: unknown, field: FieldSchema): boolean {
  if (field.kind === "enum") return value === 0 || schema.enums[field.type]?.[String(value)] === 0;
  if (value === 0 || value === false || value === "") return true;
  // "0" is the default of a 64-bit integer, but not of a string.
  if (value === "0") return field.type !== "string";
  return value instanceof Uint8Array && value.length === 0;
}
