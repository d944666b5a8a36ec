import type { HttpReply, SimulatedNode } from "@leaderlab/check-held-nodes";
import type { HttpCheck, Transport } from "@leaderlab/check-model";

/** The request that a proxy's health check sends to lnd. */
export interface CheckRequest {
  readonly transport: Transport;
  readonly targetsGrpcPort: boolean;
  readonly method: string;
  readonly path: string;
  readonly hasMacaroon: boolean;
}

/** lnd's reply, or `untrusted` if the proxy does not accept its certificate. */
export type CheckReply = HttpReply | "untrusted";

/** Sends a health check to an in-memory node. */
export async function sendCheck(request: CheckRequest, node: SimulatedNode): Promise<CheckReply> {
  const { transport, targetsGrpcPort, method, path, hasMacaroon } = request;
  if (transport === "public-tls") return "untrusted";
  return node.rest({
    isTls: transport === "tls",
    port: targetsGrpcPort ? node.ports.rpc : node.ports.rest,
    method,
    path,
    headers: hasMacaroon ? [["Grpc-Metadata-Macaroon", adminMacaroonHex(node)]] : [],
    body: "",
  });
}

function adminMacaroonHex({ files }: SimulatedNode): string {
  const [, macaroon = new Uint8Array()] =
    [...files].find(([path]) => path.endsWith("/admin.macaroon")) ?? [];
  return Buffer.from(macaroon).toString("hex");
}

export function isSuccessReply(reply: CheckReply): boolean {
  return typeof reply !== "string" && reply.status < 400;
}

/** Summarizes a reply, such as `400 (Client sent an HTTP request to an HTTPS server.)`. */
export function summarizeReply(reply: CheckReply): string {
  if (typeof reply === "string") return reply;
  const text = reply.body.trim();
  return text === "" || text.startsWith("{") ? `${reply.status}` : `${reply.status} (${text})`;
}

/**
 * Returns whether a health check passes with this reply. Throws a SyntaxError for a regular
 * expression that JavaScript does not support, or that takes too long.
 */
export function passesHealthCheck(
  { acceptsStatus = (status) => status >= 200 && status < 400, bodies }: HttpCheck,
  reply: CheckReply,
): boolean {
  if (typeof reply === "string" || !acceptsStatus(reply.status)) return false;
  return bodies.every(({ pattern, isRegex, isNegated }) => {
    const matches = isRegex
      ? matchesWithTimeout(pattern, reply.body)
      : reply.body.includes(pattern);
    return matches !== isNegated;
  });
}

/** Returns why a health check's regular expression cannot be evaluated, or undefined if it can. */
export function explainUnsupportedPattern({
  acceptsStatus,
  bodies,
}: HttpCheck): string | undefined {
  try {
    acceptsStatus?.(200);
    for (const { pattern, isRegex } of bodies) if (isRegex) matchesWithTimeout(pattern, "");
    return undefined;
  } catch (error) {
    if (error instanceof SyntaxError) return error.message;
    throw error;
  }
}

/** A match takes microseconds unless the pattern backtracks catastrophically. */
const matchTimeoutMs = 2000;
const maxSlowPatterns = 1000;
/** Patterns that have timed out, so that each costs the timeout only once. */
const slowPatterns = new Set<string>();
/** Reused, because creating a context takes about a millisecond. */
const sandbox = { test: () => false };

function matchesWithTimeout(pattern: string, text: string): boolean {
  // PCRE and RE2 take flags at the start of the pattern.
  const [prefix = "", flags] = /^\(\?([ims]+)\)/.exec(pattern) ?? [];
  const regex = new RegExp(pattern.slice(prefix.length), flags);
  // Browsers have no node:vm, so there the match runs without a timeout.
  const vm = globalThis.process?.getBuiltinModule?.("node:vm");
  if (vm === undefined) return regex.test(text);
  if (!slowPatterns.has(pattern)) {
    sandbox.test = () => regex.test(text);
    try {
      return vm.runInNewContext("test()", sandbox, { timeout: matchTimeoutMs }) === true;
    } catch {
      if (slowPatterns.size >= maxSlowPatterns) slowPatterns.clear();
      slowPatterns.add(pattern);
    }
  }
  throw new SyntaxError(`${regex} takes too long to match`);
}
