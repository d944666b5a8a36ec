import { once } from "node:events";
import { type IncomingMessage, type ServerResponse, request as sendRequest } from "node:http";
import { Agent } from "node:https";
import type { Socket } from "node:net";
import { httpStatus, type RpcError, statusCodes } from "@leaderlab/rpc";
import { maxFrameBytes } from "./frame-splitter.ts";
import { findRestRoute, type RestRoute, readRestReply } from "./known-methods.ts";
import { RelayedCall } from "./relayed-call.ts";
import { dial, formatPeer, forward, ignore, type Upstream } from "./upstream.ts";

const newline = 0x0a;

/** Starts to observe a call over REST or a WebSocket. */
export function openRestCall(
  request: IncomingMessage,
  { method, name }: RestRoute,
  upstream: Upstream,
  fail: (error: RpcError) => void,
): RelayedCall {
  const metadata = (key: string) => request.headersDistinct[`grpc-metadata-${key}`] ?? [];
  const peer = formatPeer(request.socket);
  return new RelayedCall({ method, name, transport: "json", peer, metadata, fail }, upstream);
}

/** Formats an error of the lab's own as lnd's gateway would. */
export function formatError({ code, message }: RpcError, isStream: boolean): string {
  const error = { code: statusCodes[code], message, details: [] };
  return JSON.stringify(isStream ? { error } : error);
}

/** Relays REST requests, with one upstream connection per client connection. */
export class RestRelay {
  readonly #upstream: Upstream;
  readonly #agents = new WeakMap<Socket, Agent>();

  constructor(upstream: Upstream) {
    this.#upstream = upstream;
  }

  /** Never rejects. If the upstream connection fails, the client's is closed too. */
  readonly handle = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const { method: verb = "GET", url: path = "/", rawHeaders: headers, socket } = request;
    const route = findRestRoute(verb, path);
    const call = openRestCall(request, route, this.#upstream, (error) => {
      if (!response.headersSent)
        response.writeHead(httpStatus[error.code], { "Content-Type": "application/json" });
      response.end(`${formatError(error, call.isStream)}\n`);
    });
    response.on("close", () => call.close());
    try {
      const body = await readAll(request);
      if (!(await call.request(route.decodeRequest(body)))) return;
      const agent = this.#getAgent(socket);
      const sent = sendRequest({ protocol: "https:", method: verb, path, headers, agent });
      void call.abandoned.then(() => sent.destroy());
      const [reply] = await once(sent.on("error", ignore).end(body), "response");
      await (call.isStream ? relayLines : relayBody)(reply, response, call);
    } catch {
      if (!response.writableEnded) socket.destroySoon();
    }
  };

  #getAgent(socket: Socket): Agent {
    const known = this.#agents.get(socket);
    if (known !== undefined && !socket.destroyed) return known;
    const agent = new Agent({ keepAlive: !socket.destroyed });
    agent.createConnection = () => dial(this.#upstream, "http/1.1");
    socket.once("close", () => {
      for (const idle of Object.values(agent.freeSockets).flat()) idle?.destroy();
    });
    this.#agents.set(socket, agent);
    return agent;
  }
}

async function readAll(stream: IncomingMessage): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of stream) {
    bytes += chunk.length;
    if (bytes > maxFrameBytes) throw new RangeError("the message is too large");
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

function writeHead({ statusCode = 0, rawHeaders }: IncomingMessage, response: ServerResponse) {
  if (response.headersSent) return;
  // Node would add headers that lnd does not send.
  response.sendDate = false;
  response.removeHeader("Connection");
  response.writeHead(statusCode, rawHeaders);
}

/** Returns whether a response or an error is forwarded. */
export function admitReply(call: RelayedCall, bytes: Buffer, isFailure = false) {
  const reply = readRestReply(bytes, isFailure);
  if ("error" in reply) return { passes: call.status(reply.error), isLast: true };
  const passes = call.response(reply.decode);
  return { passes: call.isStream ? passes : call.status(undefined), isLast: !call.isStream };
}

async function relayBody(reply: IncomingMessage, response: ServerResponse, call: RelayedCall) {
  const body = await readAll(reply);
  if (!admitReply(call, body, reply.statusCode !== 200).passes) return;
  writeHead(reply, response);
  response.addTrailers(reply.trailers as Record<string, string>);
  response.end(body);
}

async function relayLines(reply: IncomingMessage, response: ServerResponse, call: RelayedCall) {
  let parts: Buffer[] = [];
  let last: { readonly passes: boolean } | undefined;
  const relayLine = () => {
    const line = Buffer.concat(parts);
    const outcome = admitReply(call, line, reply.statusCode !== 200);
    parts = [];
    if (outcome.isLast) last = outcome;
    if (!outcome.passes) return;
    writeHead(reply, response);
    forward(line, reply, response);
  };
  reply.on("data", (chunk: Buffer) => {
    let start = 0;
    for (let end = chunk.indexOf(newline); end >= 0; end = chunk.indexOf(newline, start)) {
      parts.push(chunk.subarray(start, end + 1));
      start = end + 1;
      relayLine();
    }
    if (start < chunk.length) parts.push(chunk.subarray(start));
  });
  await once(reply, "end");
  if (parts.length > 0) relayLine();
  if (!(last?.passes ?? call.status(undefined))) return;
  writeHead(reply, response);
  response.end();
}
