import type { LabNode, NodeChanges, RunningLab } from "@leaderlab/lab";
import express, { type Request, type Router } from "express";
import { BadRequestError } from "../http/bad-request-error.ts";
import { ConflictError } from "../http/conflict-error.ts";
import { readFields, readFlag } from "../http/read-fields.ts";

/**
 * Routes that describe, change and stop the lab. They return 409 unless `leaderlab up` runs it.
 *
 *     GET    /lab              the nodes with their settings and logs, the channels, and hints
 *     GET    /network          balances, channels, invoices and payments; ?node=
 *     POST   /lab/stop         shuts the lab down
 *     POST   /peers            { name, alias, version, flags }
 *     DELETE /peers/NAME       closes its channels first; ?force=true
 *     PATCH  /nodes/NAME       { alias, version, flags }: restarts a node or peer with them
 *     DELETE /channels/POINT   ?force=true or always, ?by= and ?confirmed=false
 */
export function labRoutes(control: RunningLab | undefined): Router {
  const router = express.Router();
  const json = express.json({ limit: "16kb" });
  const requireLab = (): RunningLab => {
    if (control !== undefined) return control;
    throw new ConflictError("this route needs a lab that was started with `leaderlab up`");
  };
  const describeNode = ({ name }: LabNode) =>
    requireLab()
      .nodes.describe()
      .find((node) => node.name === name);
  router.get("/lab", (_request, response) => {
    response.setHeader("Cache-Control", "no-store");
    response.json(requireLab().status());
  });
  router.get("/network", (request, response) => {
    response.setHeader("Cache-Control", "no-store");
    response.json(requireLab().describeNetwork(readName(request, "node")));
  });
  router.post("/lab/stop", (_request, response) => {
    const lab = requireLab();
    response.on("close", () => lab.stop().catch(() => {})).json({ isRunning: false });
  });
  router.post("/peers", json, async (request, response) => {
    const { name, ...settings } = readFields(request, "name", "alias", "version", "flags");
    if (typeof name !== "string") throw new BadRequestError('expected a name, such as "bob"');
    response
      .status(201)
      .json(describeNode(await requireLab().addPeer(name, toNodeOptions(settings))));
  });
  router.delete("/peers/:name", async (request, response) => {
    response.json(
      await requireLab().removePeer(request.params.name, { force: readForce(request) }),
    );
  });
  router.patch("/nodes/:name", json, async (request, response) => {
    const changes = readFields(request, "alias", "version", "flags");
    if (Object.keys(changes).length === 0) {
      throw new BadRequestError("expected at least one of alias, version and flags");
    }
    response.json(
      describeNode(await requireLab().setNode(request.params.name, toNodeOptions(changes))),
    );
  });
  router.delete("/channels/:point", async (request, response) => {
    const { force, confirmed } = request.query;
    const options = {
      force: force === "always" ? force : readForce(request),
      by: readName(request, "by"),
      confirmed: readFlag("confirmed", confirmed, true),
    } as const;
    response.json(await requireLab().closeChannel(request.params.point, options));
  });
  return router;
}

function toNodeOptions(fields: { readonly [Name in keyof NodeChanges]: unknown }) {
  const { alias = "", version = "", flags = [] } = fields;
  for (const [name, value] of Object.entries({ alias, version })) {
    if (typeof value !== "string") throw new BadRequestError(`${name} must be a string`);
  }
  if (!Array.isArray(flags) || flags.some((flag) => typeof flag !== "string")) {
    throw new BadRequestError('flags must be a list of strings, such as ["--accept-keysend"]');
  }
  const changes = fields as NodeChanges;
  return { alias: changes.alias, lndVersion: changes.version, lndFlags: changes.flags };
}

function readForce({ query }: Request): boolean {
  return readFlag("force", query["force"], false);
}

function readName({ query }: Request, parameter: string): string | undefined {
  const name = query[parameter];
  if (name === undefined || typeof name === "string") return name;
  throw new BadRequestError(`${parameter} must be the name of one node`);
}
