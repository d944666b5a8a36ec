import type { IncomingMessage, ServerResponse } from "node:http";
import { type Duplex, PassThrough } from "node:stream";
import type { WebSocket, WebSocketServer } from "ws";
import type { UpgradeHandler } from "./http-listener.ts";
import { parseQueryString } from "./http-rule.ts";
import { LineResponse } from "./line-response.ts";

/** Options for `createWebSocketGateway`. */
export interface WebSocketOptions {
  /** The HTTP handler that serves the request tunnelled through each WebSocket. */
  readonly handle: (request: IncomingMessage, response: ServerResponse) => void;
  /** Lower-case names of the request headers to forward. All others are dropped. */
  readonly forwardedHeaders: readonly string[];
  /** Lower-case names of headers that a browser may send as a subprotocol: `Name+value`. */
  readonly protocolHeaders: readonly string[];
  /** The HTTP method of every request. Defaults to the `method` query parameter. */
  readonly method?: string;
  /** Whether a browser may authenticate with the subprotocols `Bearer, TOKEN`. */
  readonly takesBearer?: boolean;
  /**
   * Paths of client-streaming methods. Each WebSocket message becomes a line of the request body.
   */
  readonly requestStreams: readonly RegExp[];
  /** The ping interval. Pings are disabled if this or `pongWaitMs` is 0. */
  readonly pingIntervalMs: number;
  readonly pongWaitMs: number;
  readonly pingContent: string;
  readonly setTimer: (delayMs: number, callback: () => void) => { cancel(): void };
}

/** The subprotocol that precedes a token. */
const bearer = "Bearer";

/** The maximum size of an incoming WebSocket message. */
const maxMessageBytes = 64 * 1024 * 1024;

/**
 * Creates an upgrade handler that tunnels one HTTP request through each WebSocket. Each line of the
 * response becomes a text message, and the connection closes when the response ends. `?method=POST`
 * sets the HTTP method. For methods with a body, the first message is the body. Mirrors: lnd
 * lnrpc/websocket_proxy.go.
 */
export function createWebSocketGateway(options: WebSocketOptions): UpgradeHandler {
  let server: Promise<WebSocketServer> | undefined;
  return (request, socket, head) => {
    if (!isWebSocket(request)) return false;
    server ??= openServer(options);
    const upgraded = server.then((webSocketServer) =>
      webSocketServer.handleUpgrade(request, socket, head, (webSocket) => {
        serve(options, request, { webSocket, socket });
      }),
    );
    upgraded.catch(() => socket.destroy());
    return true;
  };
}

/** Loads `ws` on first use, because most servers never receive a WebSocket. */
async function openServer({ takesBearer }: WebSocketOptions): Promise<WebSocketServer> {
  const { WebSocketServer } = await import("ws");
  return new WebSocketServer({
    noServer: true,
    clientTracking: false,
    perMessageDeflate: false,
    maxPayload: maxMessageBytes,
    handleProtocols: (offered) => takesBearer === true && offered.has(bearer) && bearer,
  });
}

function isWebSocket(request: IncomingMessage): boolean {
  return request.headers.upgrade?.toLowerCase() === "websocket";
}

interface Sockets {
  readonly webSocket: WebSocket;
  /** The underlying connection. */
  readonly socket: Duplex;
}

function serve(options: WebSocketOptions, request: IncomingMessage, sockets: Sockets): void {
  const { webSocket, socket } = sockets;
  const body = new PassThrough();
  const response = new LineResponse(
    (line) =>
      new Promise((resolve) => {
        // Ignore send errors: they mean that the socket has closed, which the close handler deals
        // with.
        webSocket.send(line, () => resolve());
      }),
  );
  const tunnelledRequest = createTunnelledRequest(options, request, body);
  response.once("finish", () => socket.end());
  response.on("error", () => webSocket.terminate());
  webSocket.on("error", () => webSocket.terminate());
  webSocket.on("close", () => {
    response.destroy();
    body.destroy();
  });
  forwardMessages(options, tunnelledRequest, body, webSocket);
  keepAlive(options, webSocket);
  options.handle(tunnelledRequest, response as unknown as ServerResponse);
}

/** Builds the HTTP request that is tunnelled through the WebSocket. */
function createTunnelledRequest(
  options: WebSocketOptions,
  request: IncomingMessage,
  body: PassThrough,
): IncomingMessage {
  const method = new URLSearchParams(parseQueryString(request.url ?? "")).get("method");
  const forwarded = options.forwardedHeaders.flatMap((name) => {
    const value = request.headers[name];
    return typeof value === "string" ? [name, value] : [];
  });
  const protocol = request.headers["sec-websocket-protocol"] ?? "";
  const subprotocolHeaders = options.protocolHeaders.flatMap((name) => {
    if (!protocol.toLowerCase().startsWith(name)) return [];
    return [name, protocol.split("+")[1] ?? ""];
  });
  const [, token] = /^Bearer, *(.*)$/s.exec(protocol) ?? [];
  if (options.takesBearer && token !== undefined)
    subprotocolHeaders.push("authorization", `${bearer} ${token}`);
  const names = subprotocolHeaders.filter((_value, index) => index % 2 === 0);
  const remainingHeaders = forwarded.filter(
    (_value, index) => !names.includes(forwarded[index & ~1] ?? ""),
  );
  return Object.assign(body, {
    method: options.method ?? (method === null || method === "" ? request.method : method),
    url: request.url,
    rawHeaders: [...remainingHeaders, ...subprotocolHeaders],
    headers: {},
    socket: request.socket,
  }) as unknown as IncomingMessage;
}

/**
 * Writes incoming messages to the request body, one per line. Unless the method is
 * client-streaming, a second message closes the socket.
 */
function forwardMessages(
  { requestStreams }: WebSocketOptions,
  tunnelledRequest: IncomingMessage,
  body: PassThrough,
  webSocket: WebSocket,
): void {
  const path = (tunnelledRequest.url ?? "").replace(/\?.*$/s, "");
  const isStream = requestStreams.some((pattern) => pattern.test(path));
  const hasBody = tunnelledRequest.method !== "GET" && tunnelledRequest.method !== "DELETE";
  webSocket.on("message", (message: Buffer) => {
    if (!hasBody) return;
    if (body.writableEnded) {
      webSocket.terminate();
      return;
    }
    if (body.destroyed) return;
    body.write(message);
    if (!isStream) body.end("\n");
    else if (!body.write("\n")) webSocket.pause();
  });
  body.on("drain", () => webSocket.resume());
  body.on("close", () => webSocket.resume());
  // Leaving a `for await` loop early destroys the body with an AbortError.
  body.on("error", () => {});
}

/** Sends pings, and disconnects a client that sends no pong for one interval plus `pongWaitMs`. */
function keepAlive(options: WebSocketOptions, webSocket: WebSocket): void {
  const { pingIntervalMs, pongWaitMs, pingContent, setTimer } = options;
  if (pingIntervalMs <= 0 || pongWaitMs <= 0) return;
  const startDeadline = () => setTimer(pingIntervalMs + pongWaitMs, () => webSocket.terminate());
  let deadline = startDeadline();
  const ping = (): { cancel(): void } =>
    setTimer(pingIntervalMs, () => {
      webSocket.ping(pingContent);
      pingTimer = ping();
    });
  let pingTimer = ping();
  webSocket.on("pong", () => {
    deadline.cancel();
    deadline = startDeadline();
  });
  webSocket.on("close", () => {
    deadline.cancel();
    pingTimer.cancel();
  });
}
