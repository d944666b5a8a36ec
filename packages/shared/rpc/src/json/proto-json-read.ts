import type { FieldSchema } from "@leaderlab/proto";
import { schema } from "@leaderlab/proto/schema";
import type { ApiView } from "../routing/api-view.ts";
import { type GoJson, type GoJsonMember, readLeadingGoJson } from "./go-json.ts";
import { decodeGoJsonString, GoJsonTextError } from "./go-json-text.ts";
import { jsonName } from "./json-name.ts";
import { type JsonScalar, readScalar } from "./proto-json-scalars.ts";

/** JSON that is invalid for the message type. The message matches Go's protojson. */
export class ProtoJsonError extends Error {
  override readonly name = "ProtoJsonError";
}

export interface JsonReadOptions extends ApiView {
  /** Whether unknown fields are ignored (etcd) or rejected (lnd). */
  readonly ignoreUnknown: boolean;
  /**
   * The character after `proto:` in error messages. Go's protobuf library picks a space or a
   * no-break space per build, to discourage matching on messages. Use the one from the recorded
   * build.
   */
  readonly errorSpace: " " | "\u00a0";
  /** Reads bytes as hex instead of base64, as lncli does. */
  readonly hexBytes?: true;
}

type Fields = Record<string, unknown>;

/**
 * Parses a message from proto3 JSON. Accepts original or lowerCamelCase field names, 64-bit
 * integers as strings or numbers, standard or URL-safe base64, enums by name or number, and null
 * for unset fields. Empty input is an empty message. Throws GoJsonError or ProtoJsonError. Mirrors:
 * protojson.Unmarshal behind grpc-gateway.
 */
export function readProtoJson(
  source: string | Buffer,
  typeName: string,
  options: JsonReadOptions,
): Fields {
  const bytes = (typeof source === "string" ? Buffer.from(source) : source).toString("latin1");
  const parsed = readLeadingGoJson(bytes);
  if (parsed === undefined) return {};
  const { value, end } = parsed;
  return new MessageReader(bytes.slice(0, end), value.at, options).message(value, typeName);
}

/** The state of parsing one message. */
interface MessageState {
  readonly typeName: string;
  /** Fields and oneofs that have been set. */
  readonly seen: Set<string>;
  readonly message: Fields;
}

class MessageReader {
  /** The input up to the end of the value, as latin1. */
  readonly #bytes: string;
  /** The offset of the value, from which Go counts error positions. */
  readonly #start: number;
  readonly #options: JsonReadOptions;

  constructor(bytes: string, start: number, options: JsonReadOptions) {
    this.#bytes = bytes;
    this.#start = start;
    this.#options = options;
  }

  message(value: GoJson, typeName: string): Fields {
    if (value.kind !== "object") throw this.#unexpectedTokenError(value);
    const fields = (this.#options.schema ?? schema).messages[typeName] ?? [];
    const message: Fields = {};
    const seen = new Set<string>();
    for (const member of value.members) {
      const memberName = this.#readString(member.nameAt);
      const field =
        fields.find(({ name }) => name === memberName) ??
        fields.find(({ name }) => jsonName(name) === memberName);
      if (field === undefined) this.#options.onUnknown?.("field", `${typeName}.${memberName}`);
      if (field !== undefined) this.#readMember(member, field, { typeName, seen, message });
      else if (this.#options.ignoreUnknown) this.#skip(member.value);
      else throw this.#error(member.nameAt, `unknown field ${excerpt(member.rawName)}`);
    }
    return message;
  }

  #readMember(member: GoJsonMember, field: FieldSchema, state: MessageState): void {
    const { nameAt, value } = member;
    const { typeName, seen, message } = state;
    const quotedName = excerpt(member.rawName);
    if (seen.has(field.name)) throw this.#error(nameAt, `duplicate field ${quotedName}`);
    seen.add(field.name);
    if (value.kind === "literal" && value.raw === "null") return;
    if (field.oneof !== undefined) {
      const oneofKey = `oneof ${field.oneof}`;
      if (seen.has(oneofKey)) {
        const oneof = `${typeName}.${field.oneof}`;
        throw this.#error(nameAt, `error parsing ${quotedName}, oneof ${oneof} is already set`);
      }
      seen.add(oneofKey);
    }
    message[field.name] = this.#readField(value, field);
  }

  #readField(value: GoJson, field: FieldSchema): unknown {
    if (field.label === "repeated") {
      if (value.kind !== "array") throw this.#unexpectedTokenError(value);
      return value.items.map((item) => this.#readSingular(item, field));
    }
    if (field.label === "map") {
      if (value.kind !== "object") throw this.#unexpectedTokenError(value);
      return Object.fromEntries(
        value.members.map((member) => [
          this.#readMapKey(member, field),
          this.#readSingular(member.value, field),
        ]),
      );
    }
    return this.#readSingular(value, field);
  }

  #readMapKey({ nameAt }: GoJsonMember, { keyType = "string" }: FieldSchema): string {
    const key = this.#readString(nameAt);
    const bits = /^uint(32|64)$/.exec(keyType)?.[1];
    if (bits === undefined) return key;
    if (/^\d{1,100}$/.test(key) && BigInt(key) < 1n << BigInt(bits)) return String(BigInt(key));
    throw this.#error(nameAt, `invalid value for ${keyType} key: ${JSON.stringify(key)}`);
  }

  #readSingular(value: GoJson, field: FieldSchema): unknown {
    if (field.kind === "message") return this.message(value, field.type);
    if (value.kind === "object" || value.kind === "array")
      throw this.#invalidValueError(value, field);
    const { kind } = value;
    const scalar = { kind, text: kind === "string" ? this.#readString(value.at) : value.raw };
    const converted =
      field.kind === "enum"
        ? this.#enumValue(scalar, field.type)
        : this.#scalarValue(scalar, field.type);
    if (converted === undefined) throw this.#invalidValueError(value, field);
    return converted;
  }

  #scalarValue(scalar: JsonScalar, type: string): unknown {
    if (type !== "bytes" || !this.#options.hexBytes) return readScalar(scalar, type);
    const isHex =
      scalar.kind === "string" && scalar.text.length % 2 === 0 && !/[^\da-f]/i.test(scalar.text);
    return isHex ? Buffer.from(scalar.text, "hex") : undefined;
  }

  #enumValue(scalar: JsonScalar, type: string): unknown {
    if (scalar.kind === "number") return readScalar(scalar, "int32");
    if (scalar.kind !== "string") return undefined;
    const { enums } = this.#options.schema ?? schema;
    if (Object.hasOwn(enums[type] ?? {}, scalar.text)) return scalar.text;
    return this.#options.ignoreUnknown ? 0 : undefined;
  }

  /** Skips an unknown field. Go still validates the strings inside it. */
  #skip(value: GoJson): void {
    const stack: GoJson[] = [value];
    for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
      if (next.kind === "string") this.#readString(next.at);
      if (next.kind === "array") for (const item of next.items.toReversed()) stack.push(item);
      if (next.kind !== "object") continue;
      for (const { nameAt, value: inner } of next.members.toReversed()) {
        stack.push(inner, { kind: "string", at: nameAt, raw: "" });
      }
    }
  }

  /** Decodes the string at this offset. */
  #readString(at: number): string {
    try {
      return decodeGoJsonString(this.#bytes, at);
    } catch (error) {
      if (!(error instanceof GoJsonTextError)) throw error;
      if (error.isEof)
        throw new ProtoJsonError(`proto:${this.#options.errorSpace}${error.message}`);
      throw this.#syntaxError(at, error.message);
    }
  }

  #invalidValueError(value: GoJson, field: FieldSchema): ProtoJsonError {
    const kind = field.kind === "enum" ? "enum" : field.type;
    const raw = firstToken(value);
    const subject = this.#options.omitsFieldInErrors ? "type" : `field ${jsonName(field.name)}`;
    return this.#error(value.at, `invalid value for ${kind} ${subject}: ${raw}`);
  }

  #unexpectedTokenError(value: GoJson): ProtoJsonError {
    return this.#syntaxError(value.at, `unexpected token ${firstToken(value)}`);
  }

  #syntaxError(at: number, text: string): ProtoJsonError {
    const prefix = `syntax error (${this.#position(at)})`;
    return new ProtoJsonError(`proto:${this.#options.errorSpace}${prefix}: ${text}`);
  }

  #error(at: number, text: string): ProtoJsonError {
    return new ProtoJsonError(`proto:${this.#options.errorSpace}(${this.#position(at)}): ${text}`);
  }

  #position(at: number): string {
    let line = 1;
    let column = 1;
    for (const character of toUtf8(this.#bytes.slice(this.#start, at))) {
      if (character === "\n") [line, column] = [line + 1, 1];
      else column += 1;
    }
    return `line ${line}:${column}`;
  }
}

/** Returns the first token of a value in its source form. */
function firstToken(value: GoJson): string {
  if (value.kind === "object") return "{";
  return value.kind === "array" ? "[" : excerpt(value.raw);
}

/** Reinterprets a latin1 string as UTF-8. */
function toUtf8(bytes: string): string {
  return Buffer.from(bytes, "latin1").toString();
}

/** The maximum number of source bytes that an error message quotes. */
const maxExcerptBytes = 64 * 1024;

/** Returns a token's source text for an error message, truncated if it is huge. */
function excerpt(raw: string): string {
  return raw.length > maxExcerptBytes ? `${toUtf8(raw.slice(0, maxExcerptBytes))}...` : toUtf8(raw);
}
