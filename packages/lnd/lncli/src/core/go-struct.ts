import type { FieldSchema } from "@leaderlab/proto";
import { schema } from "@leaderlab/proto/schema";

/**
 * Converts a message to what Go's encoding/json makes of its generated struct: empty fields are
 * omitted, and enums and 64-bit integers are numbers. It does not handle bytes, maps or oneofs.
 */
export function toGoStruct(typeName: string, message: object): object {
  const entries = (schema.messages[typeName] ?? []).flatMap((field) => {
    const value: unknown = Reflect.get(message, field.name);
    if (Array.isArray(value)) {
      return value.length === 0 ? [] : [[field.name, value.map((item) => convert(field, item))]];
    }
    const converted = value && convert(field, value);
    return converted ? [[field.name, converted]] : [];
  });
  return Object.fromEntries(entries);
}

function convert({ kind, type }: FieldSchema, value: unknown): unknown {
  if (kind === "message") return toGoStruct(type, value as object);
  if (kind === "enum") return schema.enums[type]?.[String(value)] ?? value;
  return type.endsWith("64") ? Number(value) : value;
}
