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

/** Everything needed to turn an HTTP request into a protobuf message. */
export interface GatewayRequestInput {
  readonly endpoint: Pick<Endpoint, "method">;
  readonly pattern: PathPattern;
  /** The percent-decoded path. */
  readonly path: string;
  /** The raw query string. */
  readonly query: string;
  /** The request body, or undefined if the binding has none. Only then is the query string used. */
  readonly body: string | Buffer | undefined;
  readonly options: JsonReadOptions;
  readonly maxMessageBytes?: number;
}

/**
 * Builds the encoded request message from the body, then the path, then the query string. Decoding
 * the result fills in default values, as for a gRPC request. Throws RpcError. Mirrors: the handlers
 * that protoc-gen-grpc-gateway generates.
 */
export function readGatewayRequest(input: GatewayRequestInput): Buffer {
  const { endpoint, body, options } = input;
  const { requestType, encodeRequest } = endpoint.method;
  try {
    const fields = readProtoJson(body ?? "", requestType, options);
    addPathParameters(fields, requestType, input);
    if (body === undefined) addQuery(fields, requestType, input);
    const message = encodeRequest(fields);
    const { maxMessageBytes = Number.POSITIVE_INFINITY } = input;
    if (message.length > maxMessageBytes) throw messageTooLarge(message.length, maxMessageBytes);
    return message;
  } catch (thrown) {
    const isInvalid =
      thrown instanceof GoJsonError ||
      thrown instanceof ProtoJsonError ||
      thrown instanceof ParameterError;
    throw isInvalid ? new RpcError("INVALID_ARGUMENT", thrown.message) : thrown;
  }
}

type Fields = Record<string, unknown>;

function addPathParameters(fields: Fields, type: string, { pattern, path }: GatewayRequestInput) {
  for (const [name, text] of pattern.parameters(path) ?? []) {
    try {
      delete fields[name];
      populate(fields, type, name.split("."), [text]);
    } catch (error) {
      if (!isValueError(error)) throw error;
      // grpc-gateway does not repeat the name of a top-level field.
      const reason = name.includes(".")
        ? error.message
        : error.message.replace(/^parsing field "[^"]*": /, "");
      throw new ParameterError(`type mismatch, parameter: ${name}, error: ${reason}`);
    }
  }
}

/** Adds query parameters. The query is ignored if the path already supplies every field. */
function addQuery(fields: Fields, type: string, input: GatewayRequestInput): void {
  const { pattern, query, options } = input;
  const fieldSchemas = (options.schema ?? schema).messages[type] ?? [];
  if (fieldSchemas.every(({ name }) => pattern.names.includes(name))) return;
  const parameters = new Map(readQuery(query));
  for (const parameter of parameters.keys()) {
    const [fieldName] = parameter.split(/[.[]/);
    if (fieldSchemas.some(({ name }) => name === fieldName || jsonName(name) === fieldName))
      continue;
    options.onUnknown?.("field", `${type}.${fieldName}`);
    parameters.delete(parameter);
  }
  populateQuery(fields, type, parameters, pattern.names);
}
