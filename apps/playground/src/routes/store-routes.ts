import type { Cluster } from "@leaderlab/cluster";
import express, { type Router } from "express";
import { BadRequestError } from "../http/bad-request-error.ts";
import { NotFoundError } from "../http/not-found-error.ts";

/** How many keys a reply has at most. */
const maxKeys = 1000;
/** The largest value and the largest dump, in express' format. */
const maxValue = "2mb";
const maxDump = "1gb";

/**
 * What the lab's own etcd stores:
 *
 *     GET    /etcd/keys           the keys with ?prefix=, ascending, at most ?limit=
 *     PUT    /etcd/keys           { key, value }: writes it
 *     DELETE /etcd/keys           deletes the one that ?key= names
 *     GET    /etcd/leases         the leases, in order of expiry
 *     DELETE /etcd/leases/ID      ends one as if it had expired; ID is hexadecimal, as etcdctl prints it
 *     GET    /etcd/dump           the whole state as JSON lines, with the hashes of passwords
 *     PUT    /etcd/dump           starts etcd again with such a state
 */
export function storeRoutes({ etcd }: Cluster): Router {
  const router = express.Router();
  router.get("/etcd/keys", (request, response) => {
    const { prefix = "", limit } = request.query;
    const keys = etcd.store.list(textOf("prefix", prefix));
    response.json(
      keys.slice(0, limitOf(limit)).map(({ keyBytes: _, valueBytes: __, lease, ...key }) => {
        return { ...key, lease: lease === 0n ? null : lease.toString(16) };
      }),
    );
  });
  router.put("/etcd/keys", express.json({ limit: maxValue }), (request, response) => {
    const { key, value } = (request.body ?? {}) as Readonly<Record<string, unknown>>;
    const revision = etcd.store.put(keyOf(key), textOf("value", value));
    response.json({ revision });
  });
  router.delete("/etcd/keys", (request, response) => {
    const key = keyOf(request.query["key"]);
    if (!etcd.store.delete(key)) throw new NotFoundError(`etcd has no key ${key}`);
    response.json({ deleted: key });
  });
  router.get("/etcd/leases", (_request, response) => {
    response.json(leasesOf(etcd));
  });
  router.delete("/etcd/leases/:id", (request, response) => {
    const { id } = request.params;
    const lease = etcd.store.leases().find((one) => one.id.toString(16) === id.toLowerCase());
    if (lease === undefined) throw new NotFoundError(`etcd has no lease ${id}`);
    etcd.store.expireLease(lease.id);
    response.json(leasesOf(etcd));
  });
  router.get("/etcd/dump", (_request, response) => {
    response.type("application/jsonl").send(etcd.store.dump());
  });
  const readDump = express.text({ limit: maxDump, type: () => true });
  router.put("/etcd/dump", readDump, async (request, response) => {
    await etcd.load(typeof request.body === "string" ? request.body : "");
    response.json(leasesOf(etcd));
  });
  return router;
}

function leasesOf({ store }: Cluster["etcd"]) {
  return store.leases().map(({ id, remainingMs, ...lease }) => {
    return { id: id.toString(16), ...lease, remainingMs: Math.round(remainingMs) };
  });
}

function textOf(name: string, value: unknown): string {
  if (typeof value === "string") return value;
  throw new BadRequestError(`${name} is ${JSON.stringify(value) ?? "missing"}; it is a text`);
}

function keyOf(value: unknown): string {
  const key = textOf("key", value);
  if (key === "") throw new BadRequestError("key is empty; etcd has no such key");
  return key;
}

function limitOf(value: unknown): number {
  if (value === undefined) return maxKeys;
  const limit = Number(value);
  if (typeof value === "string" && /^\d+$/.test(value) && limit <= maxKeys) return limit;
  throw new BadRequestError(`limit is ${JSON.stringify(value)}; it is from 0 to ${maxKeys}`);
}
