import type { Clock } from "@leaderlab/clock";
import {
  type Cluster,
  type ClusterNode,
  type ClusterProcess,
  FaultError,
  type LabNetwork,
  NodeStateError,
  OverrideError,
  parseOverrides,
  startDryRuns,
  TimeError,
  writeTimeline,
} from "@leaderlab/cluster";
import express, { type ErrorRequestHandler, type Response, type Router } from "express";
import { BadRequestError } from "../http/bad-request-error.ts";
import { ConflictError } from "../http/conflict-error.ts";
import { NotFoundError } from "../http/not-found-error.ts";
import { chainRoutes } from "./chain-routes.ts";
import { faultRoutes } from "./fault-routes.ts";
import { programRoutes } from "./program-routes.ts";
import { storeRoutes } from "./store-routes.ts";
import { timeRoutes } from "./time-routes.ts";

/** How often a page gets the current leases, besides after each event. */
const refreshMs = 500;
/** A page that reads so slowly that this many bytes are waiting is disconnected; it reconnects on its own. */
const maxWaitingBytes = 1024 * 1024;
/** A page that connects gets this many past events. */
const maxReplayed = 2000;
/** The request body limit, in Express's notation. */
const maxBody = "16kb";
/** How many pages may be connected at the same time; further ones are refused. */
const maxWatchers = 100;

/** The node actions, keyed by the last path segment. */
const actions: { readonly [action: string]: (process: ClusterProcess) => Promise<unknown> } = {
  kill: (node) => node.kill(),
  stop: (node) => node.stop(),
  start: (node) => node.start(),
  restart: (node) => node.restart(),
  pause: (node) => node.pause(),
  resume: (node) => node.resume(),
};

/** The playground's HTTP API. */
export interface Api {
  readonly router: Router;
  /** Closes all event streams. */
  close(): void;
}

/**
 * The API behind the page:
 *
 *     GET  /snapshot              the cluster's current state
 *     GET  /timeline              every event; with ?format=jsonl as a file of JSON lines, header first; with
 *                                 ?format=state { before, events }, where `before` is the state before the oldest event
 *     GET  /invariants            each invariant: name, description, holds (null: not checked here), violations; and
 *                                 the windows so far (two leaders, none, one without a key) with their durations
 *     GET  /events                snapshot and timeline, live: server-sent events `timeline` (one event) and `snapshot`
 *     POST /nodes/NAME/ACTION     kill, stop, start, restart, pause or resume, for a node or a member of etcd; for a
 *                                 member also lead; 404 for an unknown one, 409 when it is not possible now
 *     PATCH /nodes/NAME/knobs     changes knobs: an object with some of the snapshot's; 400 for an unknown one
 *
 * and the routes of `fault-routes`, `time-routes`, `program-routes`, `store-routes` and `chain-routes`.
 */
export function createApi(cluster: Cluster, clock: Clock, network?: LabNetwork): Api {
  const watchers = new Set<Response>();
  const measureFor = shareDryRuns(cluster, clock);
  const router = express.Router();
  router.get("/snapshot", (_request, response) => {
    response.json(cluster.snapshot());
  });
  router.get("/timeline", (request, response) => {
    const { events, before } = cluster.timeline;
    const { format } = request.query;
    if (format === "state") response.json({ before, events });
    else if (format !== "jsonl") response.json(events);
    else response.type("application/jsonl").send(writeTimeline(events));
  });
  router.get("/invariants", (_request, response) => {
    response.json(cluster.invariants());
  });
  router.get("/events", (request, response) => {
    if (watchers.size >= maxWatchers)
      response
        .status(503)
        .json({ error: "too many clients are connected to the event stream; close one and retry" });
    else {
      watch(cluster, clock, response, watchers);
      if (request.query["measure"] === "service") measureFor(response);
    }
  });
  router.post("/nodes/:name/:action", async (request, response) => {
    const { name, action } = request.params;
    const act = Object.hasOwn(actions, action) ? actions[action] : undefined;
    const member = cluster.etcd.members.find((one) => one.name === name);
    const process = member === undefined ? findNode(cluster, name) : cluster.process(name);
    if (member !== undefined && action === "lead") await transferLeadership(member);
    else if (act === undefined) throw new NotFoundError(`unknown action ${action}`);
    else await act(process);
    response.json(cluster.snapshot());
  });
  router.patch("/nodes/:name/knobs", express.json({ limit: maxBody }), (request, response) => {
    const node = findNode(cluster, request.params["name"] ?? "");
    node.update(parseOverrides(request.body));
    response.json(cluster.snapshot());
  });
  router.use(faultRoutes(cluster), timeRoutes(cluster), programRoutes(cluster));
  router.use(storeRoutes(cluster));
  router.use(chainRoutes(cluster, clock, network));
  router.use((request) => {
    throw new NotFoundError(`there is no ${request.method} ${request.path} here`);
  });
  router.use(handleError);
  return {
    router,
    close: () => {
      for (const watcher of watchers) watcher.end();
    },
  };
}

/** Runs one dry-run workload for all streams that ask for it, until the last of them closes. */
function shareDryRuns(cluster: Cluster, clock: Clock): (response: Response) => void {
  let users = 0;
  let stop = () => {};
  return (response) => {
    if (++users === 1) stop = startDryRuns(cluster, clock);
    response.on("close", () => {
      if (--users === 0) stop();
    });
  };
}

async function transferLeadership(member: Cluster["etcd"]["members"][number]): Promise<void> {
  await member.moveLeader().catch((error: Error) => {
    throw new ConflictError(error.message);
  });
}

function findNode(cluster: Cluster, name: string): ClusterNode {
  const node = cluster.nodes.find((candidate) => candidate.name === name);
  if (node === undefined) {
    const names = [...cluster.nodes, ...cluster.etcd.members].map((one) => one.name).join(", ");
    throw new NotFoundError(`unknown node ${name}; there are ${names}`);
  }
  return node;
}

/** Sends an error as JSON. Express recognizes error handlers by their four parameters. */
const handleError: ErrorRequestHandler = (error, _request, response, _next) => {
  response
    .status(toHttpStatus(error))
    .json({ error: error instanceof Error ? error.message : "failed" });
};

function toHttpStatus(error: unknown): number {
  if (error instanceof NotFoundError) return 404;
  if (error instanceof NodeStateError) return 409;
  if (error instanceof TimeError || error instanceof ConflictError) return 409;
  if (error instanceof OverrideError || error instanceof FaultError) return 400;
  if (error instanceof BadRequestError || error instanceof RangeError) return 400;
  // Body parser errors (too large, invalid JSON) carry their own status.
  const { status } = (error ?? {}) as { readonly status?: unknown };
  return typeof status === "number" && status >= 400 && status < 500 ? status : 500;
}

function watch(cluster: Cluster, clock: Clock, response: Response, watchers: Set<Response>): void {
  response.writeHead(200, { "Content-Type": "text/event-stream", "Cache-Control": "no-store" });
  const send = (event: string, content: unknown) => {
    response.write(`event: ${event}\ndata: ${JSON.stringify(content)}\n\n`);
  };
  const sendSnapshot = () => send("snapshot", cluster.snapshot());
  for (const event of cluster.timeline.events.slice(-maxReplayed)) send("timeline", event);
  sendSnapshot();
  const stopTimeline = cluster.timeline.onEvent((event) => send("timeline", event));
  const stopChanges = cluster.onChange(sendSnapshot);
  let timer = clock.setTimer(refreshMs, refresh);
  function refresh() {
    if (response.writableLength > maxWaitingBytes) response.destroy();
    sendSnapshot();
    timer = clock.setTimer(refreshMs, refresh);
  }
  watchers.add(response);
  response.on("close", () => {
    watchers.delete(response);
    timer.cancel();
    stopTimeline();
    stopChanges();
  });
}
