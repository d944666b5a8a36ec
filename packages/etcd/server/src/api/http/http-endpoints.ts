import type { IncomingMessage, ServerResponse } from "node:http";
import type { JsonGateway } from "@leaderlab/rpc";
import {
  type AccessRules,
  checkAccess,
  checkCommonName,
  setCorsHeaders,
} from "./access-control.ts";
import { type Exchange, type HttpHandler, send, sendError, sendNotFound } from "./exchange.ts";
import { serveGateway } from "./gateway-endpoint.ts";
import { cleanPath, redirect, requestPath } from "./request-path.ts";

export interface HttpEndpointsOptions {
  /** If absent, /v3 is not served. */
  readonly gateway?: JsonGateway | undefined;
  readonly access: AccessRules;
  /** Returns whether certificate common names currently identify users. Default: false. */
  readonly usesCommonNameAuth?: () => boolean;
  /** The other endpoints, by path. */
  readonly handlers: ReadonlyMap<string, HttpHandler>;
}

/**
 * Creates the HTTP request handler for etcd's client port. Mirrors: etcd embed
 * createAccessController, createMux.
 */
export function createHttpEndpoints(options: HttpEndpointsOptions) {
  const { gateway, access, handlers, usesCommonNameAuth = () => false } = options;
  const route = (exchange: Exchange) => {
    const path = exchange.path.replace(/^\/v3beta\//, "/v3/");
    const canonicalPath = gateway !== undefined && path === "/v3" ? "/v3/" : cleanPath(path);
    const handler = handlers.get(path);
    if (canonicalPath !== path) redirect(exchange, canonicalPath);
    else if (handler !== undefined) handler(exchange);
    else if (gateway !== undefined && path.startsWith("/v3/")) serveGateway(gateway, exchange);
    else sendNotFound(exchange);
  };
  return (request: IncomingMessage, response: ServerResponse): void => {
    response.removeHeader("Connection");
    const exchange: Exchange = { request, response, ...requestPath(request.url ?? "/") };
    const denial = checkAccess(request, access);
    if (denial !== undefined) {
      sendError(exchange, ...denial);
      return;
    }
    const isForGateway = gateway !== undefined && /^\/v3(beta)?\//.test(exchange.path);
    const commonNameError =
      isForGateway && usesCommonNameAuth() ? checkCommonName(request) : undefined;
    if (commonNameError !== undefined) {
      sendError(exchange, 400, commonNameError);
      return;
    }
    setCorsHeaders(request, response, access);
    if (request.method === "OPTIONS") send(exchange, 200, {}, "");
    else route(exchange);
  };
}
