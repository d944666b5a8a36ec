import { request as httpsRequest } from "node:https";
import type { MethodDefinition } from "@leaderlab/proto";
import { type RpcClient, RpcError } from "@leaderlab/rpc/client";
import { WebSocket } from "ws";

export const transports = ["grpc", "rest", "websocket"] as const;
export type Transport = (typeof transports)[number];

/** How to reach a node. `rest` is `host:port`, and `macaroon` is in hex. */
export interface NodeAccess {
  readonly grpc: string;
  readonly rest: string;
  readonly cert: Buffer;
  readonly macaroon: string;
}

/** A streaming call. */
export interface StreamRequest {
  readonly method: MethodDefinition;
  /** The REST route, such as `GET /v1/invoices/subscribe`. A GET has the request in its path. */
  readonly route: string;
  readonly request?: object;
  /** The number of responses after which the call waits. Default: 0. */
  readonly responses?: number;
}

/** A call in progress. */
export interface OpenStream {
  responses: number;
  /** `OK`, an error as `CODE message`, or `closed` if it ended without either. */
  ending: string | undefined;
}

/** Opens a stream. A gRPC stream uses `client`. */
export function openStream(
  transport: Transport,
  call: StreamRequest,
  node: NodeAccess,
  client: RpcClient,
): OpenStream {
  const stream: OpenStream = { responses: 0, ending: undefined };
  const onResponse = () => void stream.responses++;
  const ended =
    transport === "grpc"
      ? readGrpc(call, node, client, onResponse)
      : readJson(transport, call, node, onResponse);
  void ended.then((ending) => {
    stream.ending = ending;
  });
  return stream;
}

async function readGrpc(
  { method, request }: StreamRequest,
  { macaroon }: NodeAccess,
  client: RpcClient,
  onResponse: () => void,
): Promise<string> {
  const settings = { metadata: { macaroon } };
  const bidi = method.kind === "bidi" ? client.bidi(method as never, settings) : undefined;
  if (request !== undefined) bidi?.send(request as never);
  try {
    for await (const _ of bidi ?? client.serverStream(method as never, request ?? {}, settings))
      onResponse();
    return "OK";
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
    // grpc-js makes these statuses up when a connection closes.
    const isLocal = /^(Connection dropped|Call cancelled|read ECONNRESET|Received RST_STREAM)/;
    return isLocal.test(error.message) ? "closed" : `${error.code} ${error.message}`;
  }
}

function toJson(message: object): string {
  return JSON.stringify(message, (_key, value) =>
    value?.type === "Buffer" ? Buffer.from(value.data).toString("base64") : value,
  );
}

function readJson(
  transport: Transport,
  { route, request }: StreamRequest,
  { rest, cert, macaroon }: NodeAccess,
  onResponse: () => void,
): Promise<string> {
  const [verb = "", path = ""] = route.split(" ");
  const body = verb === "POST" && request !== undefined ? toJson(request) : undefined;
  const options = { ca: cert, headers: { "Grpc-Metadata-macaroon": macaroon } };
  let lastError: string | undefined;
  const onLine = (line: string) => {
    const { result, error } = JSON.parse(line);
    if (result !== undefined) onResponse();
    else lastError = error === undefined ? line : `${error.code} ${error.message}`;
  };
  return new Promise((resolve) => {
    const finish = (isComplete: boolean) => resolve(lastError ?? (isComplete ? "OK" : "closed"));
    if (transport === "websocket") {
      const query = `${path.includes("?") ? "&" : "?"}method=${verb}`;
      const socket = new WebSocket(`wss://${rest}${path}${query}`, options);
      socket.on("open", () => body !== undefined && socket.send(body));
      socket.on("message", (data) => onLine(String(data))).on("error", () => {});
      socket.on("close", (code) => finish(code === 1000));
      return;
    }
    const outgoing = httpsRequest(`https://${rest}${path}`, {
      ...options,
      method: verb,
      agent: false,
    });
    outgoing.on("error", () => finish(false)).end(body);
    outgoing.on("response", (response) => {
      let partial = "";
      response.setEncoding("utf8").on("data", (chunk: string) => {
        const lines = (partial + chunk).split("\n");
        partial = lines.pop() ?? "";
        lines.forEach(onLine);
      });
      response.on("error", () => {}).on("close", () => finish(response.complete));
    });
  });
}
