import { schema } from "@leaderlab/proto/schema";
import { GoJsonError } from "../json/go-json-scanner.ts";
import { jsonName } from "../json/json-name.ts";
import { type JsonReadOptions, ProtoJsonError, readProtoJson } from "../json/proto-json-read.ts";
import type { Endpoint } from "../routing/handler.ts";
import { messageTooLarge, RpcError } from "../routing/status.ts";
import type { PathPattern } from "./http-rule.ts";
import {
  isValueError,
  ParameterError,
  populate,
  populateQuery,
  readQuery,
} from "./query-parameters.ts";

/** The parts of an HTTP request. */
export interface GatewayRequestParts {
  readonly endpoint: Endpoint;
  readonly pattern: PathPattern;
  /** Decoded. */
  readonly path: string;
  /** As sent. */
  readonly query: string;
  /** Undefined when the binding has no body: only then the query is used. */
  readonly body: string | Buffer | undefined;
  readonly options: JsonReadOptions;
  readonly maxMessageBytes?: number;
}

/**
 * Builds the request message from body, path and query, in this order, as it would arrive over gRPC: the wire codec
 * then fills every field. Throws RpcError. Mirrors: the handlers that protoc-gen-grpc-gateway generates.
 */
export function readGatewayRequest(parts: GatewayRequestParts): Buffer {
  const { endpoint, body, options } = parts;
  const { requestType, encodeRequest } = endpoint.method;
  try {
    const fields = readProtoJson(body ?? "", requestType, options);
    addPathParameters(fields, requestType, parts);
    if (body === undefined) addQuery(fields, requestType, parts);
    const message = encodeRequest(fields);
    const { maxMessageBytes = Number.POSITIVE_INFINITY } = parts;
    if (message.length > maxMessageBytes) throw messageTooLarge(message.length, maxMessageBytes);
    return message;
  } catch (thrown) {
    const isRefusal =
      thrown instanceof GoJsonError ||
      thrown instanceof ProtoJsonError ||
      thrown instanceof ParameterError;
    throw isRefusal ? new RpcError("INVALID_ARGUMENT", thrown.message) : thrown;
  }
}

type Fields = Record<string, unknown>;

function addPathParameters(fields: Fields, type: string, { pattern, path }: GatewayRequestParts) {
  for (const [name, text] of pattern.parameters(path) ?? []) {
    try {
      delete fields[name];
      populate(fields, type, name.split("."), [text]);
    } catch (error) {
      if (!isValueError(error)) throw error;
      // For a top-level field the library does not repeat its name.
      const reason = name.includes(".")
        ? error.message
        : error.message.replace(/^parsing field "[^"]*": /, "");
      throw new ParameterError(`type mismatch, parameter: ${name}, error: ${reason}`);
    }
  }
}

/** If all fields of a request are in the path, or there are none, the query is ignored. */
function addQuery(fields: Fields, type: string, parts: GatewayRequestParts): void {
  const { pattern, query, options } = parts;
  const all = (options.schema ?? schema).messages[type] ?? [];
  if (all.every(({ name }) => pattern.names.includes(name))) return;
  const known = new Map(readQuery(query));
  for (const parameter of known.keys()) {
    const [asked] = parameter.split(/[.[]/);
    if (all.some(({ name }) => name === asked || jsonName(name) === asked)) continue;
    options.onUnknown?.("field", `${type}.${asked}`);
    known.delete(parameter);
  }
  populateQuery(fields, type, known, pattern.names);
}
