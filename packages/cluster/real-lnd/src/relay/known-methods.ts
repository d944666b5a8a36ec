/** Finds lnd's methods, and decodes copies of their REST messages. */
import type { MethodDefinition } from "@leaderlab/proto";
import * as lnd from "@leaderlab/proto/lnd";
import {
  codeName,
  parsePath,
  parseQueryString,
  pathPattern,
  RpcError,
  readGatewayRequest,
  readProtoJson,
} from "@leaderlab/rpc";
import type { Decode } from "./relayed-call.ts";

const methods = Object.values(lnd).flatMap(
  (service) => Object.values(service.methods) as MethodDefinition[],
);
const methodsByPath = new Map(methods.map((method) => [method.path, method]));
const routes = methods.flatMap((method) =>
  method.bindings.map((binding) => ({ method, binding, pattern: pathPattern(binding) })),
);
/** A newer lnd has fields that leaderlab lacks. They reach the app all the same. */
const jsonOptions = { ignoreUnknown: true, errorSpace: " " } as const;

export const findGrpcMethod = (path: string) => methodsByPath.get(path);

/** The REST route that a request is for. */
export interface RestRoute {
  /** Undefined if leaderlab does not know the route. */
  readonly method: MethodDefinition | undefined;
  /** Such as `GET /v1/getinfo`. */
  readonly name: string;
  readonly hasBody: boolean;
  decodeRequest(body: Buffer): Decode;
}

export function findRestRoute(verb: string, url: string): RestRoute {
  const [path, query] = [parsePath(url), parseQueryString(url)];
  const route = routes.find(
    ({ binding, pattern }) => binding.verb === verb && pattern.matches(path),
  );
  const hasBody = route?.binding.hasBody ?? false;
  return {
    method: route?.method,
    name: `${verb} ${path}`,
    hasBody,
    decodeRequest: (body) => (method) => {
      if (route === undefined) return undefined;
      const input = { path, query, pattern: route.pattern, options: jsonOptions };
      const request = { ...input, endpoint: { method }, body: hasBody ? body : undefined };
      return method.decodeRequest(readGatewayRequest(request));
    },
  };
}

/** A response of lnd's REST API: a message, or an error. */
export type RestReply = { readonly error: RpcError } | { readonly decode: Decode };

/** Reads a response's body, or one line of a stream. `isFailure` is true if the HTTP status says so. */
export function readRestReply(bytes: Buffer, isFailure: boolean): RestReply {
  const text = bytes.toString();
  let value: { result?: unknown; error?: unknown; code?: unknown; message?: unknown } = {};
  try {
    value = Object(JSON.parse(text));
  } catch {
    // The gateway answers some malformed requests in plain text.
  }
  // A stream wraps each message and its error. No response of lnd has a field with these types.
  const wrappedError = typeof value.error === "object" && value.error;
  const isBareError = typeof value.code === "number" && typeof value.message === "string";
  if (wrappedError || isFailure || isBareError) {
    const { code = 2, message = text } = (wrappedError || value) as typeof value;
    return { error: new RpcError(codeName(Number(code)), String(message)) };
  }
  return {
    decode({ kind, responseType, encodeResponse, decodeResponse }) {
      const isWrapped = kind === "serverStream" || kind === "bidi";
      const source = isWrapped ? JSON.stringify(value.result) : bytes;
      return decodeResponse(encodeResponse(readProtoJson(source, responseType, jsonOptions)));
    },
  };
}
