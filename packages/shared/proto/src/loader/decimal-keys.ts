import { schema } from "../codec/known-schema.ts";
import type { FieldSchema } from "../codec/schema.ts";

type Fields = Record<string, unknown>;

/**
 * Converts `uint64` map keys to decimal strings, in place. protobufjs returns each key as eight
 * characters that hold its bytes.
 */
export function withDecimalKeys(message: object, typeName: string): object {
  for (const field of fieldsToVisit(typeName)) {
    const fields = message as Fields;
    const value = fields[field.name];
    if (value === null || value === undefined) continue;
    if (field.label === "map") fields[field.name] = convertMap(value as Fields, field);
    else if (field.label === "repeated") {
      for (const item of value as readonly object[]) withDecimalKeys(item, field.type);
    } else withDecimalKeys(value as object, field.type);
  }
  return message;
}

function convertMap(map: Fields, field: FieldSchema): Fields {
  return Object.fromEntries(
    Object.entries(map).map(([key, value]) => [
      field.hasWideKeys === true ? decimal(key) : key,
      field.kind === "message" ? withDecimalKeys(value as object, field.type) : value,
    ]),
  );
}

function decimal(key: string): string {
  return String(Buffer.from(key, "latin1").readBigUInt64LE());
}

const cache = new Map<string, readonly FieldSchema[]>();

/** Returns the fields of a type that contain a map with `uint64` keys at any depth. */
function fieldsToVisit(typeName: string): readonly FieldSchema[] {
  const cached = cache.get(typeName);
  if (cached !== undefined) return cached;
  cache.set(typeName, []); // Ends the recursion. No recursive type has such a map.
  const found = (schema.messages[typeName] ?? []).filter(
    (field) =>
      field.hasWideKeys === true ||
      (field.kind === "message" && fieldsToVisit(field.type).length > 0),
  );
  cache.set(typeName, found);
  return found;
}
