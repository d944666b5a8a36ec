import type { Cluster } from "@leaderlab/cluster-core";
import * as z from "zod";
import { conflict, notFound } from "../../messages/refusals.ts";
import { readText } from "../http/read-body.ts";
import { fromDigits } from "../http/read-input.ts";
import { listOf, object, text } from "../schemas/json-schema.ts";
import { ref } from "../schemas/schemas.ts";
import { route } from "./route.ts";

/** The maximum number of keys in a response. */
const maxKeys = 1000;
/** Body limits for a value and for a dump, in Express's notation. */
const maxValueSize = "2mb";
const maxDumpSize = "256mb";
/** The limit on concurrent dump uploads, each of which is held in memory. */
const maxPendingLoads = 8;

const key = z.string().min(1, "at least one character");

/** The routes that read and write the data in the lab's etcd. */
export const storeRoutes = [
  route("GET /api/etcd/keys", {
    summary: "etcd's keys, in ascending order: at most 1,000.",
    query: z.object({
      prefix: z.string().default("").describe("Only keys with this prefix."),
      limit: fromDigits(z.int(`0 to ${maxKeys}`).min(0).max(maxKeys))
        .default(maxKeys)
        .describe(`The maximum number of keys, up to ${maxKeys} (the default).`),
    }),
    reply: listOf(ref("Key")),
    handle({ cluster }, { prefix, limit }) {
      const keys = cluster.etcd.store.list(prefix).slice(0, limit);
      return keys.map(({ keyBytes: _, valueBytes: __, lease, ...key }) => {
        return { ...key, lease: lease === 0n ? null : lease.toString(16) };
      });
    },
  }),
  route("PUT /api/etcd/keys", {
    summary: "Writes a key.",
    body: z.object({ key, value: z.string() }),
    maxBodySize: maxValueSize,
    reply: object({ revision: { type: "integer" } }),
    handle: ({ cluster }, { key, value }) => ({ revision: cluster.etcd.store.put(key, value) }),
  }),
  route("DELETE /api/etcd/keys", {
    summary: "Deletes a key.",
    query: z.object({ key: key.describe("The key.") }),
    reply: object({ deleted: text }),
    errors: [404],
    handle({ cluster }, { key }) {
      if (!cluster.etcd.store.delete(key)) throw notFound(`etcd has no key ${key}`);
      return { deleted: key };
    },
  }),
  route("GET /api/etcd/leases", {
    summary: "etcd's leases, in order of expiry.",
    reply: listOf(ref("Lease")),
    handle: ({ cluster }) => listLeases(cluster.etcd),
  }),
  route("DELETE /api/etcd/leases/{id}", {
    summary: "Expires a lease immediately.",
    params: { id: "In hexadecimal, as etcdctl prints it." },
    reply: listOf(ref("Lease")),
    errors: [404],
    handle({ cluster: { etcd }, params: { id } }) {
      const lease = etcd.store
        .leases()
        .find((candidate) => candidate.id.toString(16) === id.toLowerCase());
      if (lease === undefined) throw notFound(`etcd has no lease ${id}`);
      etcd.store.expireLease(lease.id);
      return listLeases(etcd);
    },
  }),
  route("GET /api/etcd/dump", {
    summary: "The whole state of etcd as JSON lines, including password hashes.",
    replyType: "application/jsonl",
    handle({ cluster, response }) {
      const dump = cluster.etcd.store.dump();
      response.type("application/jsonl").send(dump);
    },
  }),
  route("PUT /api/etcd/dump", {
    summary: "Restarts etcd from a dump; clients have to reconnect. The limit is 256 MiB.",
    bodyType: "application/jsonl",
    reply: listOf(ref("Lease")),
    errors: [409],
    async handle({ cluster: { etcd }, dumpLoads, request, response }) {
      if (dumpLoads.pending >= maxPendingLoads)
        throw conflict(`${maxPendingLoads} dumps are already being loaded; retry later`);
      dumpLoads.pending += 1;
      response.on("close", () => {
        dumpLoads.pending -= 1;
      });
      const dump = await readText(request, response, maxDumpSize);
      // Dumps load one at a time, so that each response reflects the dump from its own request.
      return dumpLoads.queue(async () => {
        await etcd.load(dump);
        // Another request may have stopped etcd right after the load.
        return etcd.isRunning ? listLeases(etcd) : [];
      });
    },
  }),
];

function listLeases({ store }: Cluster["etcd"]) {
  return store.leases().map(({ id, remainingMs, ...lease }) => {
    return { id: id.toString(16), ...lease, remainingMs: Math.round(remainingMs) };
  });
}
