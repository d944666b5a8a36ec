import type { FieldSchema } from "@leaderlab/proto";
import { schema } from "@leaderlab/proto/schema";

/** A field whose value is not its default. */
export interface PopulatedField {
  /** The path from the top-level message, such as `route.hops.chan_id`. */
  readonly path: string;
  /** The full name of the message that declares it. */
  readonly messageType: string;
  readonly field: FieldSchema;
  readonly value: unknown;
}

/**
 * Yields each populated field of a message, depth first. A list or map yields one entry per
 * element.
 */
export function* listPopulatedFields(
  messageType: string,
  message: unknown,
  prefix = "",
): Iterable<PopulatedField> {
  for (const field of schema.messages[messageType] ?? []) {
    const path = prefix + field.name;
    for (const value of listPopulatedValues(
      field,
      (message as Record<string, unknown>)[field.name],
    )) {
      yield { path, messageType, field, value };
      if (field.kind === "message") yield* listPopulatedFields(field.type, value, `${path}.`);
    }
  }
}

function listPopulatedValues(field: FieldSchema, value: unknown): readonly unknown[] {
  if (value === undefined || value === null) return [];
  if (field.label !== undefined) return Object.values(value);
  return field.oneof === undefined && isDefault(field, value) ? [] : [value];
}

function isDefault({ kind, type }: FieldSchema, value: unknown): boolean {
  if (kind === "message") return false;
  if (kind === "enum") return (schema.enums[type]?.[String(value)] ?? value) === 0;
  if (value instanceof Uint8Array) return value.length === 0;
  return type === "string" ? value === "" : Number(value) === 0;
}
