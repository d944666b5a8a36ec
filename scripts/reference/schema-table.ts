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

/** Formats a type for a table cell. A named type links to its heading on the same page. */
export function formatType(schema: Schema): string {
  const name = schema.$ref?.split("/").at(-1);
  if (name !== undefined) return `[${name}](#${name.toLowerCase()})`;
  const values = schema.enum ?? (schema.const === undefined ? [] : [schema.const]);
  if (values.length > 0) return values.map((value) => `\`${value}\``).join(", ");
  if (schema.allOf !== undefined) return schema.allOf.map(formatType).join(" and ");
  if (schema.anyOf !== undefined) return schema.anyOf.map(formatType).join(" or ");
  if (schema.items !== undefined) return `list of ${formatType(schema.items)}`;
  if (schema.properties === undefined) return schema.type ?? "object";
  return `\`{ ${Object.keys(schema.properties).join(", ")} }\``;
}

/** Renders an object's fields as a table, with required fields in bold. */
export function fieldTable({ properties = {}, required = [] }: Schema): string {
  const rows = Object.entries(properties).map(([name, field]) => {
    const defaultNote =
      field.default === undefined ? "" : `(default \`${JSON.stringify(field.default)}\`)`;
    return [
      required.includes(name) ? `**\`${name}\`**` : `\`${name}\``,
      formatType(field),
      `${toMarkdown(field.description ?? "")} ${defaultNote}`.trim(),
    ];
  });
  const columns = rows.some(([, , notes]) => notes !== "") ? 3 : 2;
  return table(
    ["field", "type", "notes"].slice(0, columns),
    rows.map((row) => row.slice(0, columns)),
  );
}
