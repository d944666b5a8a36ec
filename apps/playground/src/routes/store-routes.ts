import type { Cluster } from "@leaderlab/cluster";
import express, { type RequestHandler, type Router } from "express";
import { BadRequestError } from "../http/bad-request-error.ts";
import { ConflictError } from "../http/conflict-error.ts";
import { NotFoundError } from "../http/not-found-error.ts";

/** The maximum number of keys in a response. */
const maxKeys = 1000;
/** Body limits for a value and for a dump, in Express's notation. */
const maxValueSize = "2mb";
const maxDumpSize = "256mb";
/** The limit on concurrent dump uploads, each of which is held in memory. */
const maxPendingLoads = 8;

/**
 * Routes that read and write the data in the lab's etcd:
 *
 *     GET    /etcd/keys           the keys with ?prefix=, ascending, at most ?limit=
 *     PUT    /etcd/keys           { key, value }: writes it
 *     DELETE /etcd/keys           deletes the key given in ?key=
 *     GET    /etcd/leases         the leases, in order of expiry
 *     DELETE /etcd/leases/ID      expires a lease; ID is hexadecimal, as etcdctl prints it
 *     GET    /etcd/dump           the whole state as JSON lines, including password hashes
 *     PUT    /etcd/dump           restarts etcd from a dump
 */
export function storeRoutes({ etcd }: Cluster): Router {
  const router = express.Router();
  router.get("/etcd/keys", (request, response) => {
    const { prefix = "", limit } = request.query;
    const keys = etcd.store.list(requireString("prefix", prefix));
    response.json(
      keys.slice(0, parseLimit(limit)).map(({ keyBytes: _, valueBytes: __, lease, ...key }) => {
        return { ...key, lease: lease === 0n ? null : lease.toString(16) };
      }),
    );
  });
  router.put("/etcd/keys", express.json({ limit: maxValueSize }), (request, response) => {
    const { key, value } = (request.body ?? {}) as Readonly<Record<string, unknown>>;
    const revision = etcd.store.put(requireKey(key), requireString("value", value));
    response.json({ revision });
  });
  router.delete("/etcd/keys", (request, response) => {
    const key = requireKey(request.query["key"]);
    if (!etcd.store.delete(key)) throw new NotFoundError(`etcd has no key ${key}`);
    response.json({ deleted: key });
  });
  router.get("/etcd/leases", (_request, response) => {
    response.json(listLeases(etcd));
  });
  router.delete("/etcd/leases/:id", (request, response) => {
    const { id } = request.params;
    const lease = etcd.store
      .leases()
      .find((candidate) => candidate.id.toString(16) === id.toLowerCase());
    if (lease === undefined) throw new NotFoundError(`etcd has no lease ${id}`);
    etcd.store.expireLease(lease.id);
    response.json(listLeases(etcd));
  });
  router.get("/etcd/dump", (_request, response) => {
    response.type("application/jsonl").send(etcd.store.dump());
  });
  router.put("/etcd/dump", loadDump(etcd));
  return router;
}

/**
 * Loads uploaded dumps one at a time, so that each response reflects the dump from its own request.
 */
function loadDump(etcd: Cluster["etcd"]): RequestHandler[] {
  let pendingLoads = 0;
  let lastLoad: Promise<unknown> = Promise.resolve();
  return [
    (_request, response, next) => {
      if (pendingLoads >= maxPendingLoads)
        throw new ConflictError(`${maxPendingLoads} dumps are already being loaded; retry later`);
      pendingLoads += 1;
      response.on("close", () => {
        pendingLoads -= 1;
      });
      next();
    },
    express.text({ limit: maxDumpSize, type: () => true }),
    async (request, response) => {
      const loaded = lastLoad.then(async () => {
        await etcd.load(typeof request.body === "string" ? request.body : "");
        // Another request may have stopped etcd right after the load.
        return etcd.isRunning ? listLeases(etcd) : [];
      });
      lastLoad = loaded.catch(() => {});
      response.json(await loaded);
    },
  ];
}

function listLeases({ store }: Cluster["etcd"]) {
  return store.leases().map(({ id, remainingMs, ...lease }) => {
    return { id: id.toString(16), ...lease, remainingMs: Math.round(remainingMs) };
  });
}

function requireString(name: string, value: unknown): string {
  if (typeof value === "string") return value;
  throw new BadRequestError(`${name} is ${JSON.stringify(value) ?? "missing"}; expected a string`);
}

function requireKey(value: unknown): string {
  const key = requireString("key", value);
  if (key === "") throw new BadRequestError("key must not be empty");
  return key;
}

function parseLimit(value: unknown): number {
  if (value === undefined) return maxKeys;
  const limit = Number(value);
  if (typeof value === "string" && /^\d+$/.test(value) && limit <= maxKeys) return limit;
  throw new BadRequestError(`limit is ${JSON.stringify(value)}; expected 0 to ${maxKeys}`);
}
