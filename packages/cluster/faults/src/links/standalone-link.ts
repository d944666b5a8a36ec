import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import type { Clock, Random } from "@leaderlab/clock";
import { parseJson } from "@leaderlab/options";
import { FaultError, type FaultTargets } from "../common/fault-kind.ts";
import type { LinkName } from "../common/link-name.ts";
import { createFaultBoard, type FaultBoard } from "../fault-board.ts";
import { describeFault } from "../fault-table.ts";
import { parseFaultSpec } from "../parse-fault.ts";
import { isFromForeignSite } from "./foreign-site.ts";
import { Link } from "./link.ts";
import { LinkRegistry } from "./link-registry.ts";
import type { Relay } from "./relay.ts";
import type { Address } from "./relayed-connection.ts";

export interface StandaloneLinkOptions {
  readonly name: LinkName;
  readonly listen: Address;
  readonly to: Address;
  /** The address of the link's HTTP API, which should be on loopback. */
  readonly control: Address;
  readonly clock: Clock;
  readonly random: Random;
  /** Whether to parse the traffic as etcd's gRPC, so that single messages can be dropped. Default: true. */
  readonly readsGrpc?: boolean;
}

/** A link between two external programs. */
export interface StandaloneLink extends AsyncDisposable {
  readonly address: Address;
  /** The API's URL, such as `http://127.0.0.1:5171`. */
  readonly controlUrl: string;
  /**
   * Injects a fault, like `POST /api/faults`. Rejects with a FaultError if the fault is invalid.
   */
  inject: FaultBoard["inject"];
  stop(): Promise<void>;
}

const maxBodyBytes = 16_384;

/**
 * Starts a link between any two programs, such as a real lnd and a real etcd, with the same
 * `/api/faults` API as the lab. `GET /api/traffic` returns its counters. Rejects with Node's
 * error (such as EADDRINUSE) if it cannot listen.
 */
export async function startStandaloneLink(options: StandaloneLinkOptions): Promise<StandaloneLink> {
  const { name, clock, random, listen, to, control, readsGrpc = true } = options;
  const link = new Link({ name, clock, random, readsGrpc });
  const relay = await link.startRelay({ listen, to: () => to });
  const links = new LinkRegistry();
  links.add(link);
  const registry = createFaultBoard({
    targets: createLinkOnlyTargets(links),
    clock,
    onChange: () => {},
  });
  const server = createServer(
    (request, response) => void handleRequest(registry, relay, request, response),
  );
  const stop = async () => {
    server.closeAllConnections();
    await new Promise<void>((resolve) => server.close(() => resolve()));
    await registry.undoAll();
    await links.stop();
  };
  try {
    await new Promise<void>((resolve, reject) => {
      // Keep this listener attached, so that a later accept error (such as EMFILE) is not fatal.
      server.on("error", reject);
      server.listen({ ...control }, resolve);
    });
  } catch (error) {
    await links.stop();
    throw error;
  }
  const { port } = server.address() as AddressInfo;
  const controlUrl = `http://${control.host}:${port}`;
  const { inject } = registry;
  return { address: relay.address, controlUrl, inject, stop, [Symbol.asyncDispose]: stop };
}

/** Returns fault targets for links that lead to servers outside the lab. */
export function createLinkOnlyTargets(links: LinkRegistry): FaultTargets {
  const unsupported = (): never => {
    throw new FaultError(
      "this is a single link without nodes or an etcd: only faults on links are possible",
    );
  };
  return {
    runtime: "sockets",
    addToxic: (applied) => links.addToxic(applied),
    pauseNode: unsupported,
    driftClock: unsupported,
    stopEtcd: unsupported,
    strikeRpc: unsupported,
  };
}

async function handleRequest(
  registry: FaultBoard,
  relay: Relay,
  request: IncomingMessage,
  response: ServerResponse,
) {
  const reply = (status: number, body: unknown) => {
    response.writeHead(status, { "Content-Type": "application/json" });
    response.end(JSON.stringify(body));
  };
  try {
    if (isFromForeignSite(request.headers)) {
      return reply(403, { error: "cross-site requests are not allowed" });
    }
    if (request.method === "GET" && request.url === "/api/traffic") {
      const { traffic: bytes, acceptedConnections, connections: openConnections } = relay;
      return reply(200, { bytes, acceptedConnections, openConnections });
    }
    const { status, body } = await route(registry, request);
    reply(status, body);
  } catch (error) {
    const isBadRequest = error instanceof FaultError || error instanceof SyntaxError;
    const message = error instanceof Error ? error.message : String(error);
    reply(isBadRequest ? 400 : 500, { error: message });
  }
}

async function route(registry: FaultBoard, request: IncomingMessage) {
  const { method, url = "" } = request;
  const [path, id] = /^\/api\/faults(?:\/([\w-]+)?)?(?=\?|$)/.exec(url) ?? [];
  const list = () =>
    registry.faults.map(({ id: fault, spec, remainingMs = null }) => {
      return { id: fault, spec, words: describeFault(spec), remainingMs };
    });
  if (path === undefined) return { status: 404, body: { error: `there is no ${url}` } };
  if (method === "GET" && id === undefined) return { status: 200, body: list() };
  if (method === "POST" && id === undefined) {
    const fault = await injectJson(registry, parseJson(await readBody(request)));
    return { status: 201, body: list().find((entry) => entry.id === fault.id) };
  }
  if (method !== "DELETE") return { status: 405, body: { error: `there is no ${method} here` } };
  if (id === undefined) await registry.undoAll();
  else {
    const fault = registry.faults.find((active) => active.id === id);
    if (fault === undefined)
      return { status: 404, body: { error: `no active fault has the id ${id}` } };
    await fault.undo();
  }
  return { status: 200, body: list() };
}

/** Injects the fault described by a request body, which may include a `forMs` duration. */
function injectJson(registry: FaultBoard, json: unknown) {
  if (typeof json !== "object" || json === null || !("forMs" in json)) {
    return registry.inject(parseFaultSpec(json));
  }
  const { forMs, ...spec } = json;
  return registry.inject(parseFaultSpec(spec), { forMs: forMs as number });
}

async function readBody(request: IncomingMessage): Promise<string> {
  let body = "";
  for await (const chunk of request.setEncoding("utf8").iterator({ destroyOnReturn: false })) {
    body += chunk;
    if (body.length > maxBodyBytes) throw new FaultError("the body is too large for a fault");
  }
  return body;
}
