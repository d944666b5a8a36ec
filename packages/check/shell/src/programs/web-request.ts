import type { HttpReply, ProgramResult } from "@leaderlab/check-held-nodes";
import { getUrlPort } from "@leaderlab/check-model";
import { isLndUrl } from "../machine/lnd-addresses.ts";
import { mayTrustLnd } from "./certificate-trust.ts";
import { notModelled, type ProgramCall } from "./program.ts";

export interface WebRequest {
  readonly url: URL;
  readonly method: string;
  readonly headers: readonly (readonly [name: string, value: string])[];
  readonly body: string;
  /**
   * How the certificate is verified: not at all (`any`), against a CA file, or against the system's
   * CAs if `file` is undefined.
   */
  readonly trust: "any" | { readonly file: string | undefined };
  readonly limitMs: number | undefined;
  /** The limit for connecting, which includes the TLS handshake. */
  readonly connectLimitMs?: number | undefined;
}

export type WebFailure = "refused" | "timeout" | "garbage" | "distrusted";

/** The outcome of a request: a response, a failure, or `not-lnd` if the server is not lnd. */
export type WebOutcome = Exclude<HttpReply, string> | WebFailure | "not-lnd";

/** Parses a URL, with `http://` as the default scheme. Returns undefined if it is invalid. */
export function parseUrl(text: string | undefined): URL | undefined {
  if (text === undefined || text === "") return undefined;
  const absoluteUrl = /^[a-z]+:\/\//i.test(text) ? text : `http://${text}`;
  return URL.canParse(absoluteUrl) ? new URL(absoluteUrl) : undefined;
}

/** Finds the URL among the arguments of curl or wget. */
export function findUrl(args: readonly (string | undefined)[]): URL | undefined {
  return args
    .map((arg) => (/^https?:\/\//i.test(arg ?? "") ? parseUrl(arg) : undefined))
    .find(Boolean);
}

/** Parses headers in the `Name: value` form of a command line. */
export function parseHeaders(lines: readonly string[]): WebRequest["headers"] {
  return lines.flatMap((line) => {
    const [, name, value = ""] = /^([^:]+):\s*(.*)$/.exec(line) ?? [];
    return name === undefined ? [] : [[name, value] as const];
  });
}

/** Handles a request with an unsupported flag, and records whether it was addressed to lnd. */
export function notModelledRequest(call: ProgramCall, part: string): ProgramResult {
  const { args, machine } = call;
  const url = findUrl(args) ?? parseUrl(args.at(-1));
  if (url === undefined || !isLndUrl(url, machine.isAboutLnd)) return machine.stubUnknown(call);
  machine.queriedLnd = true;
  return notModelled(call, part);
}

const reasonPhrases: { readonly [status: number]: string } = {
  200: "OK",
  400: "Bad Request",
  404: "Not Found",
  500: "Internal Server Error",
  501: "Not Implemented",
  503: "Service Unavailable",
};

/** Returns the status line and the headers of a response. */
export function formatHead({ status, headers }: Exclude<HttpReply, string>): readonly string[] {
  const statusLine = `HTTP/1.1 ${status} ${reasonPhrases[status] ?? ""}`;
  return [statusLine, ...headers.map(([name, value]) => `${name}: ${value}`)];
}

/** Sends a request to lnd's REST port. */
export async function sendWebRequest(call: ProgramCall, request: WebRequest): Promise<WebOutcome> {
  const { machine } = call;
  const { url, method, headers, body, trust, limitMs, connectLimitMs } = request;
  if (!isLndUrl(url, machine.isAboutLnd)) return "not-lnd";
  if (machine.misses({ host: url.hostname, port: getUrlPort(url), listener: "REST" }))
    return "refused";
  const { node, time } = machine;
  const isTls = url.protocol === "https:";
  machine.queriedLnd = true;
  const reply = await node.rest({
    isTls,
    method,
    headers,
    body,
    port: (await node.connects(Number(url.port))) ? Number(url.port) : node.ports.rest,
    path: `${url.pathname}${url.search}`,
  });
  let tookMs = typeof reply === "string" ? 0 : (reply.tookMs ?? 0);
  // The kernel accepts the connections of a hung lnd, so only a handshake reaches the connect limit.
  if (reply === "silent") tookMs = (isTls && connectLimitMs) || Number.POSITIVE_INFINITY;
  time.pass(Math.min(tookMs, limitMs ?? tookMs));
  if (reply === "silent" || tookMs > (limitMs ?? tookMs)) return "timeout";
  if (typeof reply === "string") return reply;
  const isAccepted = !isTls || trust === "any" || mayTrustLnd(call, url.hostname, trust.file);
  return isAccepted ? reply : "distrusted";
}
