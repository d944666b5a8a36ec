import { type IncomingMessage, request as requestHttp } from "node:http";
import { request as requestHttps } from "node:https";
import type { Clock } from "@leaderlab/clock";
import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc";
import { createRpcClient } from "@leaderlab/rpc/client";
import type { ProxyEndpoint } from "./proxy-endpoints.ts";
import { trustlessContext } from "./trustless-context.ts";

/** The protocols by which lnd is reached. */
export type Protocol = "grpc" | "rest";

/** The result of one request through a proxy, on the lab's clock. */
export interface Answer {
  readonly protocol: Protocol;
  readonly fromMs: number;
  readonly toMs: number;
  /** The node that answered, by its alias; undefined when none did. */
  readonly node: string | undefined;
  /**
   * `leader`: from a serving node; `follower`: from one that waits for election; `error`: from no node, or from one
   * that reports why.
   */
  readonly kind: "leader" | "follower" | "error" | "hang";
  readonly detail: string;
}

/** A request that takes longer is given up and counts as hanging. */
export const requestLimitMs = 20_000;

/** The message of a node that has not been elected. */
const followersWords = /waiting to start/i;

/** Calls GetInfo once, over a new connection. Never rejects. */
export async function ask(
  protocol: Protocol,
  endpoint: ProxyEndpoint,
  clock: Clock,
): Promise<Answer> {
  const fromMs = clock.now();
  const late = new AbortController();
  const timer = clock.setTimer(requestLimitMs, () => late.abort());
  const asked = protocol === "grpc" ? askGrpc : askRest;
  const found = await asked(endpoint, late.signal).catch((error: Error) => ({
    kind: late.signal.aborted ? ("hang" as const) : kindOf(error.message),
    detail: error.message,
    node: undefined,
  }));
  timer.cancel();
  return { protocol, fromMs, toMs: clock.now(), ...found };
}

function kindOf(message: string): "follower" | "error" {
  return followersWords.test(message) ? "follower" : "error";
}

type Found = Pick<Answer, "kind" | "node" | "detail">;

async function askGrpc(endpoint: ProxyEndpoint, signal: AbortSignal): Promise<Found> {
  const client = grpcClient(endpoint);
  try {
    const { alias } = await client.unary(lnd.lightning.methods.GetInfo, {}, { signal });
    return { kind: "leader", node: alias, detail: "" };
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
    return {
      kind: signal.aborted ? "hang" : kindOf(error.message),
      node: undefined,
      detail: error.message,
    };
  } finally {
    client.close();
  }
}

/** A client for a proxy's gRPC port; it does not verify the certificate. */
export function grpcClient({ host, port, isTls }: ProxyEndpoint) {
  return createRpcClient(`${host}:${port}`, isTls ? { insecureSkipVerify: true } : undefined);
}

async function askRest(endpoint: ProxyEndpoint, signal: AbortSignal): Promise<Found> {
  const { status, body } = await get(endpoint, "/v1/getinfo", signal);
  if (status === 200) {
    const { alias } = JSON.parse(body) as { alias?: string };
    return { kind: "leader", node: alias, detail: "" };
  }
  const detail = `${status} ${body.trim().slice(0, 200)}`;
  return { kind: kindOf(body), node: undefined, detail };
}

const maxBodyBytes = 1024 * 1024;

async function get(endpoint: ProxyEndpoint, path: string, signal: AbortSignal) {
  const response = await openRest(endpoint, path, signal);
  let body = "";
  for await (const piece of response) {
    body += String(piece);
    if (body.length > maxBodyBytes) throw new Error("the response is longer than 1 MiB");
  }
  return { status: response.statusCode ?? 0, body };
}

/** Starts a GET over a new connection; resolves with the head of the response. */
export function openRest(
  { host, port, isTls, prefix = "" }: ProxyEndpoint,
  path: string,
  signal: AbortSignal,
  headers: { readonly [name: string]: string } = {},
): Promise<IncomingMessage> {
  const request = isTls ? requestHttps : requestHttp;
  return new Promise((resolve, reject) => {
    const target = {
      host,
      port,
      path: `${prefix}${path}`,
      agent: false as const,
      signal,
      headers,
      ...(isTls && { rejectUnauthorized: false, secureContext: trustlessContext() }),
    };
    const sent = request(target);
    sent.once("response", resolve);
    sent.once("upgrade", (response, socket, head) => {
      response.socket.unref();
      // A refused upgrade is never read, so nothing else would handle a reset.
      socket.on("error", () => {});
      // Frames that came together with the response.
      if (head.length > 0) socket.unshift(head);
      // The frames of a WebSocket are read as plain bytes: only their arrival and their end matter.
      resolve(
        Object.assign(socket, { statusCode: response.statusCode }) as unknown as IncomingMessage,
      );
    });
    sent.on("error", reject);
    sent.end();
  });
}
