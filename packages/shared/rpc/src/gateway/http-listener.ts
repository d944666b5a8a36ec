import {
  createServer,
  type IncomingMessage,
  type RequestListener,
  type Server,
  ServerResponse,
} from "node:http";
import {
  Http2ServerRequest,
  Http2ServerResponse,
  type IncomingHttpHeaders,
  type ServerHttp2Stream,
} from "node:http2";
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { Clock, Timer } from "@leaderlab/clock";

/** Serves HTTP on HTTP/1.1 connections and HTTP/2 streams that were accepted elsewhere. */
export interface HttpListener {
  accept(connection: Socket): void;
  /** Serves a request that arrived over HTTP/2. */
  serve(
    stream: ServerHttp2Stream,
    headers: IncomingHttpHeaders,
    rawHeaders: readonly string[],
  ): void;
}

/**
 * Handles a protocol upgrade. Returns true if it took over the connection, or false to serve the
 * request as plain HTTP.
 */
export type UpgradeHandler = (request: IncomingMessage, socket: Duplex, head: Buffer) => boolean;

/** The maximum size of the request line plus headers, as in Go's net/http. */
const maxHeaderBytes = 1024 * 1024;

/**
 * Creates a listener that calls `handle` for each request and `upgrade` for each protocol upgrade.
 * If either throws, the error goes to `onFault` and only that connection is closed. An HTTP/1.1
 * connection whose first request headers are not complete within `headerTimeout` is closed too.
 */
export function createHttpListener(
  handle: RequestListener,
  onFault: (error: unknown) => void,
  upgrade?: UpgradeHandler,
  headerTimeout?: { readonly ms: number; readonly clock: Pick<Clock, "setTimer"> },
): HttpListener {
  const headerTimers = new WeakMap<object, Timer>();
  const safeHandler: RequestListener = (request, response) => {
    headerTimers.get(request.socket)?.cancel();
    try {
      handle(request, response);
    } catch (error) {
      onFault(error);
      response.destroy();
    }
  };
  const createHttpServer = () => {
    const server = createServer(
      { maxHeaderSize: maxHeaderBytes, keepAliveTimeout: 0, requireHostHeader: false },
      safeHandler,
    );
    if (upgrade !== undefined) {
      server.on("upgrade", (request: IncomingMessage, socket: Duplex, head: Buffer) => {
        headerTimers.get(socket)?.cancel();
        socket.on("error", () => socket.destroy());
        try {
          if (!upgrade(request, socket, head))
            serveDeclinedUpgrade(request, socket as Socket, handle);
        } catch (error) {
          onFault(error);
          socket.destroy();
        }
      });
    }
    server.on("clientError", rejectMalformedRequest);
    return server;
  };
  let server: Server | undefined;
  return {
    accept(connection) {
      // Create the server lazily: most clients only use gRPC, and creating it slows down startup.
      server ??= createHttpServer();
      if (headerTimeout !== undefined) {
        const timer = headerTimeout.clock.setTimer(headerTimeout.ms, () => connection.destroy());
        headerTimers.set(connection, timer);
        connection.once("close", () => timer.cancel());
      }
      server.emit("connection", connection);
    },
    serve(stream, headers, rawHeaders) {
      // Node's HTTP/2 compatibility classes have the same methods as the HTTP/1.1 ones, but
      // different types.
      const request = new Http2ServerRequest(stream, headers, {}, rawHeaders);
      const response = new Http2ServerResponse(stream);
      safeHandler(request as never, response as never);
    },
  };
}

function rejectMalformedRequest(_error: Error, socket: Duplex): void {
  if (!socket.writable) return;
  socket.end(
    "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain; charset=utf-8\r\n" +
      "Connection: close\r\n\r\n400 Bad Request",
  );
}

/**
 * Serves a declined upgrade as plain HTTP and closes the connection, which Node has already
 * detached from its HTTP parser.
 */
function serveDeclinedUpgrade(
  request: IncomingMessage,
  socket: Socket,
  handle: RequestListener,
): void {
  const response = new ServerResponse(request);
  response.shouldKeepAlive = false;
  response.assignSocket(socket);
  response.once("finish", () => socket.end());
  handle(request, response as Parameters<RequestListener>[1]);
}
