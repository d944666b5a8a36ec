/** Minimal gRPC, REST and WebSocket clients that return raw responses. */
import { once } from "node:events";
import { connect } from "node:http2";
import { request } from "node:https";
import { buffer } from "node:stream/consumers";
import type { MethodDefinition } from "@leaderlab/proto";
import { WebSocket } from "ws";

/** lnd, or a relay in front of it. */
export interface Server {
  readonly rpcAddress: string;
  readonly restAddress: string;
  readonly cert: Buffer;
  readonly macaroon: string;
}

export function frame(message: Uint8Array): Buffer {
  const prefix = Buffer.alloc(5);
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, message]);
}

/** Makes a gRPC call on a new connection, and resolves with its headers, bytes and trailers. */
export async function callGrpc(server: Server, path: string, body: Buffer, signal?: AbortSignal) {
  const session = connect(`https://${server.rpcAddress}`, { ca: server.cert });
  try {
    const head = { ":method": "POST", ":path": path, "content-type": "application/grpc" };
    const stream = session.request(
      { ...head, te: "trailers", macaroon: server.macaroon },
      { signal },
    );
    let trailers = {};
    stream.on("trailers", (last) => Object.assign(trailers, last)).end(body);
    const [headers] = await once(stream, "response");
    const bytes = await buffer(stream);
    trailers = Object.fromEntries(Object.entries(trailers));
    return { headers: Object.fromEntries(Object.entries(headers)), bytes, trailers };
  } finally {
    session.destroy();
  }
}

/** Makes a REST call on a new connection. The reply lacks the header with the date. */
export async function callRest(server: Server, route: string, body?: string, signal?: AbortSignal) {
  const [method, path] = route.split(" ");
  const headers = { "Grpc-Metadata-macaroon": server.macaroon };
  const options = { method, headers, ca: server.cert, agent: false, signal };
  const [reply] = await once(
    request(`https://${server.restAddress}${path}`, options).end(body),
    "response",
  );
  const { date: _date, ...rest } = reply.headers;
  return { status: reply.statusCode, headers: rest, text: String(await buffer(reply)) };
}

/** Makes a call over a WebSocket, and resolves with its messages once the server has closed it. */
export async function callWebSocket(
  server: Server,
  route: string,
  body?: string,
  signal?: AbortSignal,
) {
  const [method, path] = route.split(" ");
  const headers = { "Grpc-Metadata-Macaroon": server.macaroon };
  const url = `wss://${server.restAddress}${path}?method=${method}`;
  const socket = new WebSocket(url, { ca: server.cert, headers });
  const messages: string[] = [];
  socket.on("message", (message) => messages.push(String(message)));
  signal?.addEventListener("abort", () => socket.terminate());
  await once(socket, "open");
  if (body !== undefined) {
    // Two fragments, as a browser sends a long message.
    socket.send(body.slice(0, 5), { fin: false });
    socket.send(body.slice(5));
  }
  await once(socket, "close");
  return messages;
}

/** A method with any type of request. */
export type Method = Pick<MethodDefinition, "path" | "bindings"> & {
  encodeRequest(request: unknown): Buffer;
};

/** Calls a method over one transport, and resolves with everything that it was sent as text. */
export type Send = (
  server: Server,
  method: Method,
  request: object,
  signal?: AbortSignal,
) => Promise<string>;

const toRoute = ({ bindings: [binding] }: Method) => `${binding?.verb} ${binding?.path}`;

export const transports: Readonly<Record<string, Send>> = {
  async gRPC(server, method, message, signal) {
    const reply = await callGrpc(server, method.path, frame(method.encodeRequest(message)), signal);
    return decodeURIComponent(JSON.stringify([reply.headers, reply.trailers])) + reply.bytes;
  },
  REST: async (server, method, message, signal) =>
    (await callRest(server, toRoute(method), JSON.stringify(message), signal)).text,
  WebSocket: async (server, method, message, signal) =>
    (await callWebSocket(server, toRoute(method), JSON.stringify(message), signal)).join("\n"),
};
