import { createHash, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { type AddressInfo, isIPv6 } from "node:net";
import { unescape as decodePercent } from "node:querystring";
import type { Random } from "@leaderlab/clock";
import { BodyTooLargeError, readBody } from "@leaderlab/files/streams";
import type { Ledger } from "@leaderlab/ledger";
import { createCookie, removeCookie, writeCookie } from "./cookie.ts";
import { createJsonRpc, type HttpReply, type JsonRpcHandler } from "./json-rpc.ts";

/** Options of `startBitcoind`. */
export interface BitcoindOptions {
  readonly ledger: Ledger;
  /** The IP address to listen on. Default: 127.0.0.1. */
  readonly host?: string;
  /** 0 picks a free port. */
  readonly port: number;
  readonly user: string;
  readonly password: string;
  /** Where to keep a cookie file while the server runs, and the source of its new password. */
  readonly cookie?: { readonly path: string; readonly random: Random };
  /** Makes the ledger's changes durable. Each response waits for it. */
  readonly save?: () => Promise<void> | undefined;
  /** Called with the name of each method that a client calls. */
  readonly onCall?: (method: string) => void;
}

/** A running JSON-RPC server. */
export interface BitcoindServer extends AsyncDisposable {
  /** The URL for clients on this machine, without credentials, such as `http://127.0.0.1:18443`. */
  readonly url: string;
  stop(): Promise<void>;
}

const maxBodyBytes = 4 * 1024 * 1024;
const maxConnections = 1000;
/** Mirrors: bitcoind -rpcservertimeout. */
const idleTimeoutMs = 30_000;

/** Serves bitcoind's JSON-RPC for a ledger. Rejects if it cannot listen or write its cookie. */
export async function startBitcoind(options: BitcoindOptions): Promise<BitcoindServer> {
  const { ledger, host = "127.0.0.1", port, user, password } = options;
  const cookie = options.cookie && createCookie(options.cookie.path, options.cookie.random);
  const accepted = [`${user}:${password}`, ...(cookie ? [cookie.credentials] : [])];
  const handle = createJsonRpc(ledger, options.onCall);
  const server = createServer({ keepAliveTimeout: idleTimeoutMs }, async (request, response) => {
    send(response, await serve(request, handle, accepted, options).catch(describeFailure));
  });
  server.maxConnections = maxConnections;
  await once(server.listen(port, host), "listening");
  try {
    if (cookie) writeCookie(cookie);
  } catch (error) {
    server.close();
    throw error;
  }
  const stop = async () => {
    if (cookie) removeCookie(cookie);
    const closed = new Promise((resolve) => server.close(resolve));
    server.closeAllConnections();
    await closed;
  };
  const reachable = host === "0.0.0.0" || host === "::" ? "127.0.0.1" : host;
  const url = `http://${isIPv6(reachable) ? `[${reachable}]` : reachable}:${(server.address() as AddressInfo).port}`;
  return { url, stop, [Symbol.asyncDispose]: stop };
}

async function serve(
  request: IncomingMessage,
  handle: JsonRpcHandler,
  accepted: readonly string[],
  { save }: BitcoindOptions,
): Promise<HttpReply> {
  const [isKnownPath, encodedName] = /^\/(?:wallet\/(.*))?$/.exec(request.url ?? "") ?? [];
  if (!isKnownPath) return { status: 404, body: "" };
  if (request.method !== "POST")
    return { status: 405, body: "JSONRPC server handles only POST requests" };
  // A browser would add credentials that it has cached to a form that another site submits.
  if (request.headers["sec-fetch-site"] === "cross-site") return { status: 403, body: "" };
  const [, token = ""] = /^Basic\s+(\S+)/.exec(request.headers.authorization ?? "") ?? [];
  const hash = (data: string | Buffer) => createHash("sha256").update(data).digest();
  const given = hash(Buffer.from(token, "base64"));
  if (!accepted.some((credentials) => timingSafeEqual(given, hash(credentials))))
    return { status: 401, body: "" };
  const body = await readBody(request.iterator({ destroyOnReturn: false }), maxBodyBytes);
  const reply = await handle(
    body.toString(),
    encodedName === undefined ? undefined : decodePercent(encodedName),
  );
  await save?.();
  return reply;
}

function describeFailure(error: Error): HttpReply {
  return { status: error instanceof BodyTooLargeError ? 413 : 503, body: error.message };
}

function send(response: ServerResponse, { status, body }: HttpReply): void {
  response.statusCode = status;
  if (status === 401) response.setHeader("WWW-Authenticate", 'Basic realm="jsonrpc"');
  if (status === 413) response.setHeader("Connection", "close");
  response.setHeader("Content-Type", /^[[{]/.test(body) ? "application/json" : "text/plain");
  response.end(body);
}
