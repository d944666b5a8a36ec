import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from "node:http";
import { goQuote } from "@leaderlab/golang";
import { clientOf } from "@leaderlab/rpc";

/** Which HTTP requests are allowed. */
export interface AccessRules {
  /** The origins allowed by CORS. An empty list or `*` allows all. */
  readonly cors: readonly string[];
  /**
   * The Host header values accepted on connections without TLS. An empty list or `*` allows all.
   */
  readonly hostWhitelist: readonly string[];
  /** Returns true to reject a request with 403. This is a leaderlab extension. */
  readonly isRefused?: (headers: IncomingHttpHeaders) => boolean;
}

/** The HTTP status and body of a rejected request. */
export type AccessDenial = readonly [status: number, text: string];

/** etcd's defaults. */
export const defaultAccessRules: AccessRules = { cors: ["*"], hostWhitelist: ["*"] };

/** Returns the rejection for a request, or undefined if it is allowed. */
export function checkAccess(
  request: IncomingMessage,
  rules: AccessRules,
): AccessDenial | undefined {
  if (rules.isRefused?.(request.headers) === true) return [403, crossSiteMessage];
  const text = checkHost(request, rules);
  return text === undefined ? undefined : [421, text];
}

const crossSiteMessage =
  "this lab's etcd refuses requests from other sites; an etcd of its own (leaderlab etcd) accepts them";

/**
 * Returns etcd's error text if the Host header is not on the allow list. This blocks DNS rebinding
 * attacks.
 *
 * Mirrors: etcd embed accessController, for CVE-2018-5702.
 */
function checkHost(request: IncomingMessage, rules: AccessRules): string | undefined {
  const { hostWhitelist } = rules;
  const isSecure = "encrypted" in request.socket;
  if (isSecure || hostWhitelist.length === 0 || hostWhitelist.includes("*")) return undefined;
  const { host = "" } = request.headers;
  const name = /^(?:\[([^\]]*)\]|([^:]*)):\d*$/.exec(host);
  const hostname = name?.[1] ?? name?.[2] ?? host;
  if (hostWhitelist.includes(hostname)) return undefined;
  return `
etcd received your request, but the Host header was unrecognized.

To fix this, choose one of the following options:
- Enable TLS, then any HTTPS request will be allowed.
- Add the hostname you want to use to the whitelist in settings.
  - e.g. etcd --host-whitelist ${goQuote(hostname)}

This requirement has been added to help prevent "DNS Rebinding" attacks (CVE-2018-5702).
`;
}

/**
 * Returns etcd's error text if the client's certificate has a common name. The gateway cannot
 * authenticate by common name, so etcd rejects the request rather than run it as another user.
 *
 * Mirrors: etcd embed accessController.
 */
export function checkCommonName({ socket }: IncomingMessage): string | undefined {
  return clientOf(socket).commonName ? commonNameMessage : undefined;
}

const commonNameMessage =
  "CommonName of client sending a request against gateway will be ignored and not used as expected";

/** Sets the CORS headers on a response. */
export function setCorsHeaders(
  request: IncomingMessage,
  response: ServerResponse,
  rules: AccessRules,
): void {
  for (const [name, value] of Object.entries(corsHeaders(request.headers, rules))) {
    response.setHeader(name, value);
  }
}

/**
 * Returns the CORS headers in the order that Go sends them, or none if the origin is not allowed.
 */
export function corsHeaders(
  { origin = "" }: IncomingHttpHeaders,
  { cors }: AccessRules,
): Readonly<Record<string, string>> {
  const allowsAll = cors.length === 0 || cors.includes("*");
  if (!allowsAll && !cors.includes(origin)) return {};
  return {
    "Access-Control-Allow-Headers": "accept, content-type, authorization",
    "Access-Control-Allow-Methods": "POST, GET, OPTIONS, PUT, DELETE",
    "Access-Control-Allow-Origin": allowsAll ? "*" : origin,
  };
}
