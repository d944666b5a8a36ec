import type { EtcdClient } from "@leaderlab/election-core";
import type { DatabaseName } from "./buckets.ts";

/** The part of an etcd client that a store uses. */
export type StoreClient = Pick<EtcdClient, "get" | "txn">;

/**
 * Returns a client that sends each request over the connection of the database that its first key
 * belongs to. lnd has a connection for each database, and each has its own backoff after an outage,
 * so a call that needs two databases waits for the slower one.
 */
export function routeByDatabase(
  clients: Readonly<Record<DatabaseName, StoreClient>>,
  prefix: string,
): StoreClient {
  const offset = Buffer.byteLength(prefix);
  const byInitial = new Map(
    Object.entries(clients).map(([name, client]) => [name.charCodeAt(0), client]),
  );
  const pick = (key: Uint8Array | undefined) =>
    byInitial.get(key?.[offset] ?? 0) ?? clients.channeldb;
  return {
    get: (request, signal) => pick(request.key).get(request, signal),
    txn: (request, signal) => pick(request.compare[0]?.key).txn(request, signal),
  };
}
