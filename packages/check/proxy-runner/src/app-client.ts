import { once } from "node:events";
import { type IncomingMessage, request as requestHttp } from "node:http";
import { request as requestHttps } from "node:https";
import { pipeline, type Readable } from "node:stream";
import { createGunzip } from "node:zlib";
import { AsyncQueue, createSeededRandom } from "@leaderlab/clock";
import { bakeMacaroon, rootKeyBytes } from "@leaderlab/lnd-node/macaroon";
import { createRpcClient } from "@leaderlab/rpc/client";
import type { LndCall } from "./lnd-calls.ts";
import { noCaContext } from "./no-ca-context.ts";
import type { ProxyEndpoint } from "./proxy-endpoints.ts";

/** How a call travels. A browser cannot set a header on a WebSocket, so it sends the macaroon as a subprotocol. */
export type Transport = "grpc" | "rest" | "webSocket" | "browserWebSocket";

export interface CallOptions {
  readonly signal: AbortSignal;
  /** The longest REST response, or line of a REST stream. Default: 1 MiB. */
  readonly maxBytes?: number;
  /** Whether a REST client accepts gzip, as most do. Default: false. */
  readonly acceptsGzip?: boolean;
}

/** A WebSocket never opened, although its request may have reached a node as a plain one. */
export class UpgradeError extends Error {}

export const mebibyte = 1024 * 1024;

const macaroonHeader = "Grpc-Metadata-Macaroon";

/** A macaroon of about the size of lnd's admin.macaroon. It grants nothing, because no node has its root key. */
const macaroon = bakeMacaroon({
  rootKey: Buffer.alloc(rootKeyBytes),
  random: createSeededRandom(1),
  permissions: "address info invoices macaroon message offchain onchain peers signer"
    .split(" ")
    .flatMap((entity) => ["read", "write"].map((action) => ({ entity, action }))),
}).toString("hex");

/**
 * Makes a call as an app would, over a new connection, and yields its responses. Throws the error
 * that the app would see. It does not verify the certificate.
 */
export function callLnd(
  transport: Transport,
  endpoint: ProxyEndpoint,
  call: LndCall,
  options: CallOptions,
): AsyncIterable<unknown> {
  if (transport === "grpc") return callGrpc(endpoint, call, options);
  if (transport === "rest") return callRest(endpoint, call, options);
  return callWebSocket(endpoint, call, options, transport === "browserWebSocket");
}

/** Like `callLnd`, but waits for the call to end, and resolves with its last response. */
export async function awaitResponse<Response>(...args: Parameters<typeof callLnd>) {
  let last: unknown;
  for await (const response of callLnd(...args)) last = response;
  return Object(last) as Partial<Response>;
}

async function* callGrpc(
  { host, port, isTls, serverName }: ProxyEndpoint,
  { method, requests, halfCloses }: LndCall,
  { signal }: CallOptions,
) {
  const client = createRpcClient(
    `${host}:${port}`,
    isTls ? { insecureSkipVerify: true } : undefined,
    { authority: serverName },
  );
  const settings = { signal, metadata: { macaroon } };
  // The client's methods each take one kind of method, which is only known here at run time.
  const [definition, request] = [method as never, requests[0] as never];
  try {
    if (method.kind === "unary") yield await client.unary(definition, request, settings);
    else if (method.kind !== "bidi") yield* client.serverStream(definition, request, settings);
    else {
      const stream = client.bidi(definition, settings);
      for (const message of requests) stream.send(message as never);
      if (halfCloses) stream.end();
      yield* stream;
    }
  } finally {
    client.close();
  }
}

/** Returns a call's path, with the fields that are not already in it as the query. */
function formatPath({ prefix = "" }: ProxyEndpoint, { verb, path, requests }: LndCall): string {
  const fields = Object.entries(verb === "POST" ? {} : (requests[0] ?? {}))
    .filter(([, value]) => !path.endsWith(`/${value}`))
    .map(([name, value]) => `${name}=${value}`);
  return `${prefix}${path}${fields.length === 0 ? "" : `?${fields.join("&")}`}`;
}

/** Encodes a message as lnd's REST API expects it, with bytes in base64. */
function toJson(message: object): string {
  const encode = (value: unknown) => (Buffer.isBuffer(value) ? value.toString("base64") : value);
  const fields = Object.entries(message).map(([name, value]) => [name, encode(value)]);
  return JSON.stringify(Object.fromEntries(fields));
}

/** Node derives the SNI name from this header. */
const hostHeader = ({ serverName }: ProxyEndpoint) =>
  serverName !== undefined && { Host: serverName };

const tlsOptions = () => ({ rejectUnauthorized: false, secureContext: noCaContext() });

async function* callRest(endpoint: ProxyEndpoint, call: LndCall, options: CallOptions) {
  const { signal, maxBytes = mebibyte, acceptsGzip } = options;
  const { host, port, isTls } = endpoint;
  const body = call.verb === "POST" ? toJson(call.requests[0] ?? {}) : undefined;
  const headers = {
    ...hostHeader(endpoint),
    [macaroonHeader]: macaroon,
    ...(acceptsGzip && { "Accept-Encoding": "gzip" }),
    ...(body !== undefined && { "Content-Type": "application/json" }),
  };
  const target = { host, port, path: formatPath(endpoint, call), method: call.verb, headers };
  const send = isTls ? requestHttps : requestHttp;
  const request = send({ ...target, agent: false, signal, ...(isTls && tlsOptions()) });
  // An error after the response has begun also ends its body, which reports it.
  request.on("error", () => {}).end(body);
  const [response] = (await once(request, "response")) as [IncomingMessage];
  const isStream = response.statusCode === 200 && call.method.kind !== "unary";
  let text = "";
  for await (const chunk of decompress(response).setEncoding("utf8")) {
    text += chunk;
    if (text.length > maxBytes)
      throw new Error(`the response is longer than ${maxBytes / mebibyte} MiB`);
    if (!isStream) continue;
    const lines = text.split("\n");
    text = lines.pop() ?? "";
    yield* lines.map(parseStreamLine);
  }
  if (response.statusCode !== 200) throw new Error(`${response.statusCode} ${summarize(text)}`);
  if (!isStream) yield parseJson(text);
}

function decompress(response: IncomingMessage): Readable {
  if (response.headers["content-encoding"] !== "gzip") return response;
  // An error destroys the result, whose reader reports it.
  return pipeline(response, createGunzip(), () => {});
}

/** Returns the start of a body on one line, without the tags of an error page. */
const summarize = (body: string) =>
  body
    .slice(0, 2000)
    .replace(/<title>.*?<\/title>|<[^>]*>/gs, " ")
    .replace(/\s+/g, " ")
    .trim()
    .slice(0, 200);

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new Error(`the response is not JSON: ${summarize(text)}`);
  }
}

function parseStreamLine(line: string): unknown {
  const { result, error } = Object(parseJson(line)) as { result?: unknown; error?: unknown };
  if (result === undefined) throw new Error(summarize(JSON.stringify(error) ?? line));
  return result;
}

async function* callWebSocket(
  endpoint: ProxyEndpoint,
  call: LndCall,
  { signal }: CallOptions,
  isBrowser: boolean,
) {
  const { WebSocket } = await import("ws");
  const { host, port, isTls } = endpoint;
  const authority = `${host.includes(":") && !host.startsWith("[") ? `[${host}]` : host}:${port}`;
  const url = new URL(`${isTls ? "wss" : "ws"}://${authority}${formatPath(endpoint, call)}`);
  url.searchParams.set("method", call.verb);
  const headers = isBrowser
    ? { "Sec-WebSocket-Protocol": `${macaroonHeader}+${macaroon}` }
    : { [macaroonHeader]: macaroon };
  const socket = new WebSocket(url, {
    headers: { ...hostHeader(endpoint), ...headers },
    maxPayload: mebibyte,
    ...tlsOptions(),
  });
  const lines = new AsyncQueue<string>({ signal, capacity: 1000 });
  // A proxy may accept the subprotocol, which `ws` does not know that it has offered.
  socket.on("upgrade", (response) => delete response.headers["sec-websocket-protocol"]);
  socket.on("open", () => {
    if (call.verb === "POST") for (const message of call.requests) socket.send(toJson(message));
  });
  socket.on("message", (data) => lines.push(String(data)));
  socket.on("unexpected-response", (_request, { statusCode }) =>
    lines.end(
      new UpgradeError(`the upgrade was answered with status ${statusCode} instead of 101`),
    ),
  );
  socket.on("error", (error) => lines.end(error)).on("close", () => lines.end());
  try {
    for await (const line of lines) yield parseStreamLine(line);
  } finally {
    socket.terminate();
  }
}
