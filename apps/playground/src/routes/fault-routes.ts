import {
  type Cluster,
  describeActive,
  FaultError,
  faultKinds,
  faultNames,
  fieldsOfFault,
  parseFaultSpec,
  withLeaderName,
} from "@leaderlab/cluster";
import express, { type Router } from "express";
import { NotFoundError } from "../http/not-found-error.ts";

/** The request body limit, in Express's notation. */
const maxBodySize = "16kb";

/**
 * Routes for fault injection:
 *
 *     GET    /faults              lists the active faults
 *     POST   /faults              injects a fault (a FaultSpec, optionally with `forMs`); returns 201
 *     DELETE /faults/ID           undoes one fault
 *     DELETE /faults              undoes all faults, newest first
 *     GET    /faults/kinds        lists the fault kinds and their fields
 *     POST   /etcd/stop, /start   stops or starts the lab's etcd
 */
export function faultRoutes(cluster: Cluster): Router {
  const router = express.Router();
  router.get("/faults/kinds", (_request, response) => {
    response.json(
      faultNames.map((kind) => {
        const { on, summary, fabrics } = faultKinds[kind];
        return { kind, on, summary, fabrics, fields: fieldsOfFault(kind) };
      }),
    );
  });
  router.get("/faults", (_request, response) => {
    response.json(cluster.faults.map(describeActive));
  });
  router.post("/faults", express.json({ limit: maxBodySize }), async (request, response) => {
    const { forMs, ...spec } = (request.body ?? {}) as { readonly forMs?: unknown };
    const fault = await cluster.inject(
      withLeaderName(parseFaultSpec(spec), cluster),
      parseInjectOptions(forMs),
    );
    response.status(201).json(describeActive(fault));
  });
  router.delete("/faults/:id", async (request, response) => {
    const { id } = request.params;
    const fault = cluster.faults.find((active) => active.id === id);
    if (fault === undefined) throw new NotFoundError(`no active fault has the id ${id}`);
    await fault.undo();
    response.json(cluster.faults.map(describeActive));
  });
  router.delete("/faults", async (_request, response) => {
    for (const fault of [...cluster.faults].reverse()) await fault.undo();
    response.json(cluster.faults.map(describeActive));
  });
  router.post("/etcd/:action", async (request, response) => {
    const { action } = request.params;
    if (action === "stop") await cluster.etcd.stop();
    else if (action === "start") await cluster.etcd.start();
    else
      throw new NotFoundError(`unknown action ${action} of etcd; the actions are stop and start`);
    response.json(cluster.snapshot());
  });
  return router;
}

function parseInjectOptions(forMs: unknown): { readonly forMs?: number } {
  if (forMs === undefined) return {};
  if (typeof forMs === "number") return { forMs };
  throw new FaultError(`forMs is ${JSON.stringify(forMs)}; expected a number of milliseconds`);
}
