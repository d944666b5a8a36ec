import { type Clock, withTimeout } from "@leaderlab/clock";
import {
  type Cluster,
  type ClusterNode,
  createClusterCounterparty,
  type LabNetwork,
  parseOverrides,
  startDryRuns,
  writeTimeline,
} from "@leaderlab/cluster";
import type { RunningLab } from "@leaderlab/lab";
import { controlNode, findNode, nodeActions } from "@leaderlab/lab";
import express, { type Response, type Router } from "express";
import { ConflictError } from "../http/conflict-error.ts";
import { NotFoundError } from "../http/not-found-error.ts";
import { chainRoutes } from "./chain-routes.ts";
import { type ConnectionOptions, connectionRoutes } from "./connection-routes.ts";
import { counterpartyRoutes, runPeerAction } from "./counterparty-routes.ts";
import { streamEvents } from "./event-stream.ts";
import { faultRoutes } from "./fault-routes.ts";
import { labRoutes } from "./lab-routes.ts";
import { programRoutes } from "./program-routes.ts";
import { storeRoutes } from "./store-routes.ts";
import { timeRoutes } from "./time-routes.ts";

/** How long a request waits for a node action. A partitioned leader takes 35 s to stop. */
const actionTimeoutMs = 60_000;
/** The request body limit, in Express's notation. */
const maxBodySize = "16kb";
/** The maximum number of concurrent event streams. */
const maxEventStreams = 100;

/** The playground's HTTP API. */
export interface Api {
  readonly router: Router;
  /** Closes all event streams. */
  close(): void;
}

/**
 * Creates the HTTP API. See `openapi/describe-api.ts` for all routes. This file defines:
 *
 *     GET   /snapshot            the cluster's current state
 *     GET   /timeline            all events; ?format=jsonl returns a timeline file, and
 *                                ?format=state adds the state before the oldest event
 *     GET   /invariants          the verdict, the status of each invariant, and the windows
 *     GET   /events              server-sent `timeline` and `snapshot` events
 *     POST  /nodes/NAME/ACTION   kills, stops, starts, restarts, pauses or resumes a node, peer or member
 *     PATCH /nodes/NAME/knobs    changes a node's simulation-only settings
 */
export function createApi(
  cluster: Cluster,
  clock: Clock,
  network?: LabNetwork,
  connection?: ConnectionOptions,
  lab?: RunningLab,
): Api {
  const counterparty = lab?.counterparty ?? createClusterCounterparty(cluster, network);
  const eventStreams = new Set<Response>();
  const measureWhileOpen = shareDryRuns(cluster, clock);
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
    if (eventStreams.size >= maxEventStreams)
      response
        .status(503)
        .json({ error: "too many clients are connected to the event stream; close one and retry" });
    else {
      streamEvents(cluster, clock, response);
      eventStreams.add(response);
      response.on("close", () => eventStreams.delete(response));
      if (request.query["measure"] === "service") measureWhileOpen(response);
    }
  });
  router.post("/nodes/:name/:action", async (request, response) => {
    const { name, action } = request.params;
    const node = findNode(cluster, name);
    const isAdopted = node === undefined && cluster.peers.all.some((peer) => peer.name === name);
    await (isAdopted
      ? runPeerAction(counterparty, name, action)
      : runNodeAction(cluster, clock, node ?? name, action));
    response.json({ ...cluster.snapshot(), node: node?.name ?? name });
  });
  router.patch("/nodes/:name/knobs", express.json({ limit: maxBodySize }), (request, response) => {
    findNodeWithKnobs(cluster, request.params["name"] ?? "").override(parseOverrides(request.body));
    response.json(cluster.snapshot());
  });
  router.use(faultRoutes(cluster), timeRoutes(cluster), programRoutes(cluster));
  router.use(storeRoutes(cluster));
  router.use(counterpartyRoutes(counterparty), connectionRoutes(cluster, connection));
  router.use(chainRoutes(cluster, clock, network), labRoutes(lab));
  router.use((request) => {
    throw new NotFoundError(`there is no ${request.method} ${request.path} here`);
  });

  return {
    router,
    close: () => {
      for (const stream of eventStreams) stream.end();
    },
  };
}

/**
 * Returns a function that keeps the dry-run workload (see `startDryRuns`) running while a response
 * is open. All event streams share one workload.
 */
function shareDryRuns(cluster: Cluster, clock: Clock): (response: Response) => void {
  let subscribers = 0;
  let stop = () => {};
  return (response) => {
    if (++subscribers === 1) stop = startDryRuns(cluster, clock);
    response.on("close", () => {
      if (--subscribers === 0) stop();
    });
  };
}

/** Applies an action to a node or peer, or to the etcd member with this name. */
async function runNodeAction(
  cluster: Cluster,
  clock: Clock,
  target: ClusterNode | string,
  verb: string,
) {
  const isMember = typeof target === "string";
  const member = isMember ? requireMember(cluster, target) : undefined;
  if (member && Object.hasOwn(memberActions, verb)) return runMemberAction(member, verb);
  const action = nodeActions.find((candidate) => candidate === verb);
  if (action === undefined) throw new NotFoundError(`unknown action ${verb}`);
  const work = isMember ? cluster.process(target)[action]() : controlNode(cluster, target, action);
  const message = `${action} of ${isMember ? target : target.name} is still in progress; check that the node and the clock are not paused`;
  await withTimeout(clock, actionTimeoutMs, work, {
    createError: () => new ConflictError(message),
  });
}

type EtcdMember = Cluster["etcd"]["members"][number];

/** Actions on etcd members. Their errors are reported as HTTP 409. */
const memberActions: { readonly [action: string]: (member: EtcdMember) => Promise<void> } = {
  lead: (member) => member.moveLeader(),
  start: (member) => member.start(),
  join: (member) => member.start({ initialClusterState: "existing" }),
  wipe: (member) =>
    member.wipe?.() ?? Promise.reject(new Error("a simulated member cannot be wiped")),
};

async function runMemberAction(member: EtcdMember, action: string): Promise<void> {
  await memberActions[action]?.(member).catch((error: Error) => {
    throw new ConflictError(error.message);
  });
}

function findNodeWithKnobs(cluster: Cluster, name: string): ClusterNode {
  const node = findNode(cluster, name);
  if (node !== undefined) return node;
  const names = cluster.nodes.map((candidate) => candidate.name).join(", ");
  const hint = names === "" ? "this lab has none" : `the nodes with knobs are ${names}`;
  throw new NotFoundError(`${name} is not a node of the cluster; ${hint}`);
}

function requireMember({ nodes, peers, etcd }: Cluster, name: string): EtcdMember {
  const member = etcd.members.find((candidate) => candidate.name === name);
  if (member !== undefined) return member;
  const names = [...nodes, ...peers.all, ...etcd.members].map((target) => target.name).join(", ");
  throw new NotFoundError(`unknown node ${name}; there are ${names}`);
}
