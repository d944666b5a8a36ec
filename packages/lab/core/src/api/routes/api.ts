import { createClusterCounterparty } from "@leaderlab/cluster-core";
import express, { type Request, type Response, type Router } from "express";
import pLimit from "p-limit";
import { LabLifecycle } from "../../nodes/lab-lifecycle.ts";
import { parseBody, readText } from "../http/read-body.ts";
import { readInput } from "../http/read-input.ts";
import { unknownRoute } from "../http/unknown-route.ts";
import { chainRoutes } from "./chain-routes.ts";
import { clusterRoutes } from "./cluster-routes.ts";
import { counterpartyRoutes } from "./counterparty-routes.ts";
import { createEventStreams } from "./event-stream.ts";
import { faultRoutes } from "./fault-routes.ts";
import { labRoutes } from "./lab-routes.ts";
import { programRoutes } from "./program-routes.ts";
import type { ApiContext, ApiDeps, Route } from "./route.ts";
import { serviceRoutes } from "./service-routes.ts";
import { storeRoutes } from "./store-routes.ts";
import { sweepRoutes } from "./sweep-routes.ts";
import { timeRoutes } from "./time-routes.ts";
import { traceRoutes } from "./trace-routes.ts";

/** Every route, in the order of the reference page. */
export const routes: readonly Route[] = [
  ...serviceRoutes,
  ...clusterRoutes,
  ...faultRoutes,
  ...storeRoutes,
  ...chainRoutes,
  ...counterpartyRoutes,
  ...labRoutes,
  ...sweepRoutes,
  ...traceRoutes,
  ...programRoutes,
  ...timeRoutes,
];

/** The lab's HTTP API. */
export interface Api {
  readonly router: Router;
  /** Closes all event streams. */
  close(): void;
}

/** Serves `routes` for one cluster. */
export function createApi(deps: ApiDeps): Api {
  const { cluster, clock, network, lab } = deps;
  const context: ApiContext = {
    ...deps,
    lifecycle: lab?.lifecycle ?? new LabLifecycle(cluster, clock),
    counterparty: lab?.counterparty ?? createClusterCounterparty(cluster, network),
    eventStreams: createEventStreams(deps),
    programs: new Map(),
    dumpLoads: { pending: 0, queue: pLimit(1) },
    sweep: { id: 0 },
  };
  const router = express.Router();
  for (const route of routes) {
    const path = route.path.replaceAll(/\{(\w+)\}/g, ":$1");
    router[route.method](path, (request, response) => serve(route, context, request, response));
  }
  return { router, close: context.eventStreams.close };
}

async function serve(matched: Route, context: ApiContext, request: Request, response: Response) {
  const { actions } = matched;
  const params = request.params as Record<string, string>;
  if (actions && !actions.includes(params["action"] ?? "")) throw unknownRoute(request, actions);
  const { bodyType, maxBodySize } = matched;
  const body = bodyType ? {} : parseBody(await readText(request, response, maxBodySize));
  const route = matched.delegate?.(body) ?? matched;
  const input = readInput(route, request, body);
  const reply = await route.handle({ ...context, params, request, response }, input);
  if (route.replyType === undefined) response.status(route.status ?? 200).json(reply);
}
