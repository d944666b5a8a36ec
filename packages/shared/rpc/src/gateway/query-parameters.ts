import {
  GoValueError,
  goQuote,
  parseGoBase64,
  parseGoBool,
  parseGoFloat,
  parseGoInteger,
} from "@leaderlab/golang";
import type { FieldSchema } from "@leaderlab/proto";
import { schema } from "@leaderlab/proto/schema";
import { jsonName } from "../json/json-name.ts";

/** A query or path parameter that is invalid for its field. The message matches grpc-gateway's. */
export class ParameterError extends Error {
  override readonly name = "ParameterError";
}

type Fields = Record<string, unknown>;

/** Parses a query string into each parameter's values, in order of first appearance. */
export function readQuery(query: string): ReadonlyMap<string, readonly string[]> {
  const parameters = new Map<string, string[]>();
  for (const pair of query.split("&")) {
    if (pair === "") continue;
    if (pair.includes(";")) throw new ParameterError("invalid semicolon separator in query");
    const equals = pair.indexOf("=");
    const key = unescapeQuery(equals < 0 ? pair : pair.slice(0, equals));
    const value = equals < 0 ? "" : unescapeQuery(pair.slice(equals + 1));
    const values = parameters.get(key) ?? [];
    values.push(value);
    parameters.set(key, values);
  }
  return parameters;
}

function unescapeQuery(text: string): string {
  const invalidEscape = /%(?![0-9a-fA-F]{2}).{0,2}/su.exec(text);
  if (invalidEscape !== null)
    throw new ParameterError(`invalid URL escape ${goQuote(invalidEscape[0])}`);
  const bytes = text
    .replaceAll("+", " ")
    .replace(/%([0-9a-fA-F]{2})|([^%]+)/gs, (_match, hex: string | undefined, plain: string) =>
      hex === undefined
        ? Buffer.from(plain).toString("latin1")
        : String.fromCharCode(Number.parseInt(hex, 16)),
    );
  return Buffer.from(bytes, "latin1").toString("utf8");
}

/**
 * Copies query parameters into a message: `num_max_invoices=5`, `chan_point.output_index=1`,
 * `records[7]=AA`. Ignores unknown parameters and those that the path has already set. Throws
 * ParameterError. Mirrors: grpc-gateway runtime.PopulateQueryParameters.
 */
export function populateQuery(
  message: Fields,
  typeName: string,
  query: ReadonlyMap<string, readonly string[]>,
  pathFields: readonly string[],
): void {
  for (const [name, list] of query) {
    const bracket = name.endsWith("]") ? name.lastIndexOf("[") : -1;
    const mapKey = bracket < 0 ? undefined : name.slice(bracket + 1, -1);
    const path = (bracket < 0 ? name : name.slice(0, bracket)).split(".");
    if (pathFields.some((other) => isPrefix(other.split("."), path))) continue;
    populate(message, typeName, path, mapKey === undefined ? list : [mapKey, ...list]);
  }
}

function isPrefix(prefix: readonly string[], fullPath: readonly string[]): boolean {
  return (
    prefix.length <= fullPath.length && prefix.every((part, index) => fullPath[index] === part)
  );
}

/** Sets one field by its path: `["chan_point", "output_index"]`. Throws ParameterError. */
export function populate(
  message: Fields,
  typeName: string,
  path: readonly string[],
  values: readonly string[],
): void {
  const [name = "", ...subpath] = path;
  const field = (schema.messages[typeName] ?? []).find(
    (candidate) => candidate.name === name || jsonName(candidate.name) === name,
  );
  if (field === undefined) return;
  if (subpath.length > 0) {
    if (field.kind !== "message" || field.label !== undefined) {
      throw new ParameterError(`invalid path: ${goQuote(name)} is not a message`);
    }
    const nestedMessage = (message[field.name] ?? {}) as Fields;
    message[field.name] = nestedMessage;
    populate(nestedMessage, field.type, subpath, values);
    return;
  }
  if (field.oneof !== undefined && isOneofSet(message, typeName, field.oneof)) {
    throw new ParameterError(`field already set for oneof ${goQuote(field.oneof)}`);
  }
  message[field.name] = fieldValue(field, values, message[field.name], typeName);
}

function isOneofSet(message: Fields, typeName: string, oneof: string): boolean {
  return (schema.messages[typeName] ?? []).some(
    (other) => other.oneof === oneof && message[other.name] !== undefined,
  );
}

function fieldValue(
  field: FieldSchema,
  values: readonly string[],
  previous: unknown,
  typeName: string,
): unknown {
  const quotedName = goQuote(field.name);
  if (field.label === "repeated") {
    const list = values.map((value) => parse(field, value, `parsing list ${quotedName}`));
    return [...((previous ?? []) as readonly unknown[]), ...list];
  }
  if (field.label === "map") {
    const [key = "", value = "", ...extraValues] = values;
    if (values.length < 2 || extraValues.length > 0) {
      const qualifiedName = goQuote(`${typeName}.${field.name}`);
      throw new ParameterError(
        `more than one value provided for key ${goQuote(key)} in map ${qualifiedName}`,
      );
    }
    return {
      ...((previous ?? {}) as Fields),
      [key]: parse(field, value, `parsing map value ${quotedName}`),
    };
  }
  if (values.length > 1) {
    throw new ParameterError(`too many values for field ${quotedName}: ${values.join(", ")}`);
  }
  return parse(field, values[0] ?? "", `parsing field ${quotedName}`);
}

function parse(field: FieldSchema, text: string, context: string): unknown {
  try {
    return parseValue(field, text);
  } catch (error) {
    if (!isValueError(error)) throw error;
    throw new ParameterError(`${context}: ${error.message}`);
  }
}

/** Whether an error reports an invalid value, with Go's message. */
export function isValueError(error: unknown): error is Error {
  return error instanceof GoValueError || error instanceof ParameterError;
}

const bitSize = (type: string): 32 | 64 => (type.endsWith("64") ? 64 : 32);

/** Parses one value as its field's type. Throws an error that `isValueError` recognises. */
export function parseValue(field: FieldSchema, text: string): unknown {
  if (field.kind === "enum") return enumValue(field.type, text);
  if (field.kind === "message") {
    throw new ParameterError(`unsupported message type: ${goQuote(field.type)}`);
  }
  switch (field.type) {
    case "string":
      return text;
    case "bool":
      return parseGoBool(text);
    case "bytes":
      return parseBytes(text);
    case "float":
    case "double":
      return parseGoFloat(text);
    default: {
      const isSigned = !/^u|^fixed/.test(field.type);
      const bits = bitSize(field.type);
      const value = parseGoInteger(text, { bits, isSigned, anyBase: false });
      return bits === 64 ? value.toString() : Number(value);
    }
  }
}

/** Decodes standard or URL-safe base64. Mirrors: grpc-gateway runtime.Bytes. */
function parseBytes(text: string): Buffer {
  try {
    return parseGoBase64(text);
  } catch {
    return parseGoBase64(text, "url");
  }
}

function enumValue(type: string, text: string): number {
  const values = schema.enums[type] ?? {};
  if (Object.hasOwn(values, text)) return values[text] ?? 0;
  const number = /^[+-]?\d+$/.test(text) ? Number(text) : undefined;
  if (number !== undefined && Object.values(values).includes(number)) return number;
  throw new ParameterError(`${goQuote(text)} is not a valid value`);
}
