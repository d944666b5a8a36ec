import { table, toMarkdown } from "./markdown.ts";

/** The part of JSON Schema that the reference pages show. */
export interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly description?: string;
  readonly default?: unknown;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly items?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly allOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
}

/** Formats the name of an object's field, in bold if it is required. */
export function formatField(name: string, { required = [] }: Schema): string {
  return required.includes(name) ? `**\`${name}\`**` : `\`${name}\``;
}

/** Formats a type for a table cell. */
function formatType(schema: Schema): string {
  const values = schema.enum ?? (schema.const === undefined ? [] : [schema.const]);
  if (values.length > 0) return values.map((value) => `\`${value}\``).join(", ");
  if (schema.anyOf !== undefined) return schema.anyOf.map(formatType).join(" or ");
  if (schema.items !== undefined) return `list of ${formatType(schema.items)}`;
  if (schema.properties === undefined) return schema.type ?? "object";
  return `\`{ ${Object.keys(schema.properties).join(", ")} }\``;
}

/** Renders an object's fields as a table, with required fields in bold. */
export function fieldTable(schema: Schema): string {
  const rows = Object.entries(schema.properties ?? {}).map(([name, field]) => {
    const defaultNote =
      field.default === undefined ? "" : `(default \`${JSON.stringify(field.default)}\`)`;
    return [
      formatField(name, schema),
      formatType(field),
      `${toMarkdown(field.description ?? "")} ${defaultNote}`.trim(),
    ];
  });
  return table(["field", "type", "notes"], rows);
}
