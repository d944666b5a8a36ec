import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from "node:http";
import { goQuote } from "@leaderlab/golang";
import { clientOf } from "@leaderlab/rpc";

/** Which HTTP requests are allowed. */
export interface AccessRules {
  /** Origins whose pages may read responses; empty, or with `*`: all. */
  readonly cors: readonly string[];
  /** Host names that are accepted without TLS; empty, or with `*`: all. */
  readonly hostWhitelist: readonly string[];
  /** Whether a request with these headers is refused with 403; etcd has no such rule. Default: none is. */
  readonly isRefused?: (headers: IncomingHttpHeaders) => boolean;
}

/** The status and the text of a refusal. */
export type AccessRefusal = readonly [status: number, text: string];

/** etcd's defaults. */
export const defaultAccessRules: AccessRules = { cors: ["*"], hostWhitelist: ["*"] };

/** Why a request is refused, or undefined. */
export function accessRefusal(
  request: IncomingMessage,
  rules: AccessRules,
): AccessRefusal | undefined {
  if (rules.isRefused?.(request.headers) === true) return [403, foreignSite];
  const text = hostRefusal(request, rules);
  return text === undefined ? undefined : [421, text];
}

const foreignSite =
  "this lab's etcd refuses requests from other sites; an etcd of its own (leaderlab etcd) accepts them";

/**
 * Why a request with this `Host` is refused, or undefined. A malicious page whose name resolves to this machine uses
 * that name.
 *
 * Mirrors: etcd embed accessController, for CVE-2018-5702.
 */
function hostRefusal(request: IncomingMessage, rules: AccessRules): string | undefined {
  const { hostWhitelist } = rules;
  const isSecure = "encrypted" in request.socket;
  if (isSecure || hostWhitelist.length === 0 || hostWhitelist.includes("*")) return undefined;
  const { host = "" } = request.headers;
  const name = /^(?:\[([^\]]*)\]|([^:]*)):\d*$/.exec(host);
  const bare = name?.[1] ?? name?.[2] ?? host;
  if (hostWhitelist.includes(bare)) return undefined;
  return `
etcd received your request, but the Host header was unrecognized.

To fix this, choose one of the following options:
- Enable TLS, then any HTTPS request will be allowed.
- Add the hostname you want to use to the whitelist in settings.
  - e.g. etcd --host-whitelist ${goQuote(bare)}

This requirement has been added to help prevent "DNS Rebinding" attacks (CVE-2018-5702).
`;
}

/**
 * Why the gateway refuses a client with a common name in its certificate: where such names are users, the client would
 * expect to be that user, and the gateway does not support that.
 *
 * Mirrors: etcd embed accessController.
 */
export function nameRefusal({ socket }: IncomingMessage): string | undefined {
  return clientOf(socket).commonName ? nameIgnored : undefined;
}

const nameIgnored =
  "CommonName of client sending a request against gateway will be ignored and not used as expected";

/** Sets the headers from which browsers know which pages may read the response. */
export function allowOrigin(
  request: IncomingMessage,
  response: ServerResponse,
  rules: AccessRules,
): void {
  for (const [name, value] of Object.entries(originHeaders(request.headers, rules))) {
    response.setHeader(name, value);
  }
}

/** The CORS headers, sorted as Go sends them; none for a page that may not read the response. */
export function originHeaders(
  { origin = "" }: IncomingHttpHeaders,
  { cors }: AccessRules,
): Readonly<Record<string, string>> {
  const isOpen = cors.length === 0 || cors.includes("*");
  if (!isOpen && !cors.includes(origin)) return {};
  return {
    "Access-Control-Allow-Headers": "accept, content-type, authorization",
    "Access-Control-Allow-Methods": "POST, GET, OPTIONS, PUT, DELETE",
    "Access-Control-Allow-Origin": isOpen ? "*" : origin,
  };
}
