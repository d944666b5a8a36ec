import { type IncomingMessage, request as requestHttp } from "node:http";
import { request as requestHttps } from "node:https";
import type { Clock } from "@leaderlab/clock";
import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc";
import { createRpcClient } from "@leaderlab/rpc/client";
import { noCaContext } from "./no-ca-context.ts";
import type { ProxyEndpoint } from "./proxy-endpoints.ts";

export type Protocol = "grpc" | "rest";

export interface RequestResult {
  readonly protocol: Protocol;
  readonly fromMs: number;
  readonly toMs: number;
  readonly node: string | undefined;
  /**
   * `leader`: a serving node responded. `follower`: a standby did. `error`: any other failure.
   * `hang`: the request timed out.
   */
  readonly kind: "leader" | "follower" | "error" | "hang";
  readonly detail: string;
}

const requestTimeoutMs = 20_000;

const standbyMessage = /waiting to start/i;

/** Calls GetInfo once, over a new connection. Never rejects. */
export async function requestGetInfo(
  protocol: Protocol,
  endpoint: ProxyEndpoint,
  clock: Clock,
): Promise<RequestResult> {
  const fromMs = clock.now();
  const timeout = new AbortController();
  const timer = clock.setTimer(requestTimeoutMs, () => timeout.abort());
  const send = protocol === "grpc" ? requestGrpc : requestRest;
  const result = await send(endpoint, timeout.signal).catch((error: Error) => ({
    kind: timeout.signal.aborted ? ("hang" as const) : classifyError(error.message),
    detail: error.message,
    node: undefined,
  }));
  timer.cancel();
  return { protocol, fromMs, toMs: clock.now(), ...result };
}

function classifyError(message: string): "follower" | "error" {
  return standbyMessage.test(message) ? "follower" : "error";
}

type Result = Pick<RequestResult, "kind" | "node" | "detail">;

async function requestGrpc(endpoint: ProxyEndpoint, signal: AbortSignal): Promise<Result> {
  const client = grpcClient(endpoint);
  try {
    const { alias } = await client.unary(lnd.lightning.methods.GetInfo, {}, { signal });
    return { kind: "leader", node: alias, detail: "" };
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
    return {
      kind: signal.aborted ? "hang" : classifyError(error.message),
      node: undefined,
      detail: error.message,
    };
  } finally {
    client.close();
  }
}

/** Creates a client for a proxy's gRPC port. It does not verify the certificate. */
export function grpcClient({ host, port, isTls }: ProxyEndpoint) {
  return createRpcClient(`${host}:${port}`, isTls ? { insecureSkipVerify: true } : undefined);
}

async function requestRest(endpoint: ProxyEndpoint, signal: AbortSignal): Promise<Result> {
  const { status, body } = await get(endpoint, "/v1/getinfo", signal);
  if (status === 200) {
    const { alias } = JSON.parse(body) as { alias?: string };
    return { kind: "leader", node: alias, detail: "" };
  }
  const detail = `${status} ${body.trim().slice(0, 200)}`;
  return { kind: classifyError(body), node: undefined, detail };
}

const maxBodyBytes = 1024 * 1024;

async function get(endpoint: ProxyEndpoint, path: string, signal: AbortSignal) {
  const response = await openRest(endpoint, path, signal);
  let body = "";
  for await (const chunk of response) {
    body += String(chunk);
    if (body.length > maxBodyBytes) throw new Error("the response is longer than 1 MiB");
  }
  return { status: response.statusCode ?? 0, body };
}

/** Sends a GET over a new connection, and resolves when the response headers arrive. */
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
      ...(isTls && { rejectUnauthorized: false, secureContext: noCaContext() }),
    };
    const clientRequest = request(target);
    clientRequest.once("response", resolve);
    clientRequest.once("upgrade", (response, socket, head) => {
      response.socket.unref();
      // A refused upgrade is never read, so nothing else would handle a reset.
      socket.on("error", () => {});
      // Put back frames that arrived with the response.
      if (head.length > 0) socket.unshift(head);
      // WebSocket frames are read as raw bytes, since only their arrival and the close matter.
      resolve(
        Object.assign(socket, { statusCode: response.statusCode }) as unknown as IncomingMessage,
      );
    });
    clientRequest.on("error", reject);
    clientRequest.end();
  });
}
