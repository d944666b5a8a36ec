import type { IncomingMessage, ServerResponse } from "node:http";
import { type Exchange, type HttpHandler, sendNotFound } from "./exchange.ts";
import { cleanPath, redirect, requestPath } from "./request-path.ts";

const monitoringPaths = /^\/(metrics$|health$|livez|readyz)/;

/**
 * Creates the handler for --listen-metrics-urls, which serves metrics and health checks without
 * access control. Mirrors: etcd embed serveMetrics.
 */
export function createMonitoringEndpoints(handlers: ReadonlyMap<string, HttpHandler>) {
  return (request: IncomingMessage, response: ServerResponse): void => {
    response.removeHeader("Connection");
    const exchange: Exchange = { request, response, ...requestPath(request.url ?? "/") };
    const handler = monitoringPaths.test(exchange.path) ? handlers.get(exchange.path) : undefined;
    const canonicalPath = cleanPath(exchange.path);
    if (canonicalPath !== exchange.path) redirect(exchange, canonicalPath);
    else if (handler !== undefined) handler(exchange);
    else sendNotFound(exchange);
  };
}
