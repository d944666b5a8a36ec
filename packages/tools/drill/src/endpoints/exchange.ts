/** Sends one request over an open connection, as gRPC or as REST. */
import { once } from "node:events";
import { type IncomingMessage, request as requestHttp } from "node:http";
import { connect as connectHttp2, type IncomingHttpHeaders } from "node:http2";
import type { TLSSocket } from "node:tls";
import { readBody } from "@leaderlab/files/streams";
import { frameMessage, probeMetadata } from "@leaderlab/leader-proxy";
import * as lnd from "@leaderlab/proto/lnd";
import { CallError } from "./endpoint.ts";

/** Before 0.21, GetDebugInfo returns lnd's whole log file, which is rotated at 20 MB by default. */
const maxDebugInfoBytes = 32 * 1024 * 1024;
const maxResponseBytes = 4 * 1024 * 1024;

const methods = { ...lnd.lightning.methods, ...lnd.state.methods };
const restPaths = {
  GetState: "/v1/state",
  SubscribeState: "/v1/state/subscribe",
  GetInfo: "/v1/getinfo",
  GetDebugInfo: "/v1/getdebuginfo",
  ListChannels: "/v1/channels",
  ListInvoices: "/v1/invoices",
  ListPayments: "/v1/payments",
} as const;

export interface Request {
  readonly method: keyof typeof restPaths;
  readonly message?: object;
  /** `HOST:PORT`. */
  readonly authority: string;
  /** The hex-encoded macaroon to send with the request. */
  readonly macaroon?: string;
  /** Delays a gRPC request's message, and so its handler, until this promise resolves. */
  readonly ready?: Promise<void> | undefined;
}

export interface Response {
  /** The bytes as they arrive, for a stream. */
  readonly body: AsyncIterable<Uint8Array>;
  /** Reads a unary response. Throws a CallError if it is an error. */
  read(): Promise<unknown>;
}

const getLimit = ({ method }: Request) =>
  method === "GetDebugInfo" ? maxDebugInfoBytes : maxResponseBytes;

export async function sendGrpc(socket: TLSSocket, request: Request): Promise<Response> {
  const { method, message = {}, authority, macaroon, ready } = request;
  const { path, encodeRequest, decodeResponse } = methods[method];
  // The URL is a placeholder, because some hosts that can be dialled are not valid in a URL.
  const session = connectHttp2("https://localhost", { createConnection: () => socket });
  // Errors surface through the stream.
  session.on("error", () => {});
  socket.once("close", () => session.destroy());
  const stream = session.request({
    ":method": "POST",
    ":authority": authority,
    ":path": path,
    "content-type": "application/grpc",
    te: "trailers",
    ...probeMetadata,
    ...(macaroon !== undefined && { macaroon }),
  });
  const headers: IncomingHttpHeaders = {};
  for (const event of ["response", "trailers"])
    stream.on(event, (more) => Object.assign(headers, more));
  stream.on("error", () => {});
  const frame = frameMessage(encodeRequest(message as never));
  void Promise.resolve(ready).then(() => stream.end(frame));
  return {
    body: stream,
    async read() {
      const body = await readBody(stream, getLimit(request));
      if (headers["grpc-status"] === "0") return decodeResponse(body.subarray(5));
      if (headers[":status"] === undefined) throw new Error("the connection was closed");
      const text =
        headers["grpc-message"] ?? `HTTP status ${headers[":status"]} without a gRPC status`;
      throw new CallError(unescapeMessage(String(text)));
    },
  };
}

const unescapeMessage = (text: string) => text.replace(/%[0-7][\da-f]/gi, decodeURIComponent);

export async function sendRest(socket: TLSSocket, request: Request): Promise<Response> {
  const { method, message = {}, authority, macaroon } = request;
  const query = String(new URLSearchParams(message as Record<string, string>));
  const metadata = Object.entries({
    ...probeMetadata,
    ...(macaroon !== undefined && { macaroon }),
  });
  const headers = Object.fromEntries(
    metadata.map(([key, value]) => [`grpc-metadata-${key}`, value]),
  );
  const outgoing = requestHttp({
    createConnection: () => socket,
    path: restPaths[method] + (query === "" ? "" : `?${query}`),
    headers: { host: authority, ...headers },
  });
  outgoing.on("error", () => {});
  const [response] = (await once(outgoing.end(), "response")) as [IncomingMessage];
  response.on("error", () => {});
  const read = async () => {
    const json = parseObject(String(await readBody(response, getLimit(request))));
    if (response.statusCode === 200 && json !== undefined) return json;
    const fallback = `HTTP status ${response.statusCode}${json === undefined ? " without JSON" : ""}`;
    throw new CallError(typeof json?.["message"] === "string" ? json["message"] : fallback);
  };
  if (response.statusCode !== 200) await read();
  return { body: response, read };
}

function parseObject(text: string): Record<string, unknown> | undefined {
  try {
    const value = JSON.parse(text);
    return typeof value === "object" && value !== null ? value : undefined;
  } catch {
    return undefined;
  }
}
