import type { IncomingMessage, ServerResponse } from "node:http";

/** One HTTP request and its response. */
export interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** The decoded path, without the query. */
  readonly path: string;
  readonly query: URLSearchParams;
}

/** Handles a request, possibly asynchronously. */
export type HttpHandler = (exchange: Exchange) => void;

type Headers = Readonly<Record<string, string>>;

export const plainText: Headers = { "Content-Type": "text/plain; charset=utf-8" };
/** Plain text, with MIME sniffing disabled. */
export const plainTextNoSniff: Headers = { ...plainText, "X-Content-Type-Options": "nosniff" };

/** Sends a complete response. For HEAD, only the headers are sent. */
export function send(
  { request, response }: Pick<Exchange, "request" | "response">,
  status: number,
  headers: Headers,
  body: string | Buffer,
): void {
  response.writeHead(status, { ...headers, "Content-Length": Buffer.byteLength(body) });
  response.end(request.method === "HEAD" ? undefined : body);
}

/** Sends a plain-text error. Mirrors: net/http Error. */
export function sendError(
  exchange: Exchange,
  status: number,
  text: string,
  headers?: Headers,
): void {
  send(exchange, status, { ...plainTextNoSniff, ...headers }, `${text}\n`);
}

/** Mirrors: net/http NotFound. */
export function sendNotFound(exchange: Exchange): void {
  sendError(exchange, 404, "404 page not found");
}

/** Restricts a handler to GET. As in etcd, even HEAD gets 405. */
export function getOnly(handler: HttpHandler): HttpHandler {
  return (exchange) => {
    if (exchange.request.method === "GET") handler(exchange);
    else sendError(exchange, 405, "Method Not Allowed", { Allow: "GET" });
  };
}
