/** The subset of JSON Schema that this API needs. */
export type JsonSchema = Readonly<Record<string, unknown>>;

export const text: JsonSchema = { type: "string" };
export const number: JsonSchema = { type: "number" };
export const boolean: JsonSchema = { type: "boolean" };

export const orNull = (schema: JsonSchema): JsonSchema => ({ anyOf: [schema, { type: "null" }] });
/** Returns the schema of an array of `items`. */
export const listOf = (items: JsonSchema): JsonSchema => ({ type: "array", items });
export const oneOf = (...names: readonly string[]): JsonSchema => ({ enum: names });
export const described = (schema: JsonSchema, description: string): JsonSchema => ({
  ...schema,
  description,
});

type Properties = Readonly<Record<string, JsonSchema>>;

/** Returns the schema of an object. Later releases may add more fields. */
export const object = (properties: Properties, optional: Properties = {}): JsonSchema => ({
  type: "object",
  properties: { ...properties, ...optional },
  required: Object.keys(properties),
});
