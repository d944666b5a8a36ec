import type { IncomingMessage, ServerResponse } from "node:http";
import type { Clock } from "@leaderlab/clock";
import { createGrpcListener, createHttpListener, createRouter, startPortMux } from "@leaderlab/rpc";
import type { LeaderTracker } from "../tracker/leader-tracker.ts";
import { describeLeader, describeMetrics } from "./admin-responses.ts";
import type { Gate } from "./gate.ts";
import { serveGrpcHealth } from "./grpc-health.ts";
import type { SocketAddress } from "./parse-address.ts";

export interface AdminPortOptions {
  readonly listen: SocketAddress;
  readonly tracker: LeaderTracker;
  readonly gates: readonly Gate[];
  readonly clock: Clock;
  /** Called with unexpected internal errors. */
  readonly onFault: (error: unknown) => void;
}

/** The plaintext HTTP and gRPC port for health checks, metrics and operators. */
export interface AdminPort {
  /** The bound address, such as `127.0.0.1:9110`. */
  readonly address: string;
  stop(): Promise<void>;
}

interface Reply {
  readonly status: number;
  readonly type: "application/json" | "text/plain; version=0.0.4; charset=utf-8";
  readonly body: string;
}

const json = (status: number, body: object): Reply => ({
  status,
  type: "application/json",
  body: `${JSON.stringify(body)}\n`,
});

/**
 * Serves `/leader`, `/ready`, `/live` and `/metrics` over HTTP/1.1, and grpc.health.v1 over gRPC.
 *
 * `/ready` returns 200 while there is a leader and 503 otherwise. A sidecar has a single backend,
 * so it is ready only while its node is the leader. `/live` always returns 200, so that a healthy
 * standby is never restarted. Rejects with Node's error, such as EADDRINUSE, if the port is
 * unavailable.
 */
export async function startAdminPort(options: AdminPortOptions): Promise<AdminPort> {
  const { tracker, clock, onFault } = options;
  const router = createRouter({ implementations: [serveGrpcHealth(tracker)], onFault });
  const grpc = createGrpcListener(router, { clock, maxConcurrentStreams: 100 });
  const http = createHttpListener((request, response) => {
    send(request, response, respond(request, options));
  }, onFault);
  const mux = await startPortMux({ ...options.listen, grpc: grpc.accept, http: http.accept });
  return {
    address: mux.address,
    async stop() {
      grpc.destroy();
      await mux.stop();
    },
  };
}

function respond(
  { method, url = "" }: IncomingMessage,
  { tracker, gates }: AdminPortOptions,
): Reply {
  const path = url.split("?", 1)[0];
  const routes: { readonly [path: string]: () => Reply } = {
    "/leader": () => json(tracker.leader === undefined ? 503 : 200, describeLeader(tracker)),
    "/ready": () => {
      const { leader, why } = tracker.leadership;
      const isReady = leader !== undefined;
      return json(isReady ? 200 : 503, { ready: isReady, leader: leader?.name ?? null, why });
    },
    "/live": () => json(200, { live: true }),
    "/metrics": () => ({
      status: 200,
      type: "text/plain; version=0.0.4; charset=utf-8",
      body: describeMetrics(tracker, gates),
    }),
  };
  const route = path !== undefined && Object.hasOwn(routes, path) ? routes[path] : undefined;
  if (route === undefined) {
    return json(404, {
      error: `unknown path ${path}; the paths are ${Object.keys(routes).join(", ")}`,
    });
  }
  if (method === "GET" || method === "HEAD" || method === "OPTIONS") return route();
  return json(405, { error: "only GET, HEAD and OPTIONS are supported" });
}

function send(request: IncomingMessage, response: ServerResponse, reply: Reply): void {
  const { status, type, body } = reply;
  const headers = {
    "content-type": type,
    "content-length": Buffer.byteLength(body),
    "cache-control": "no-store",
    ...(status === 405 && { allow: "GET, HEAD, OPTIONS" }),
  };
  response.writeHead(status, headers);
  response.end(request.method === "HEAD" ? undefined : body);
}
