import type { HostEnvironment, KeyValueStore, LndConfig } from "@leaderlab/lnd-node";
import type { ManagedPostgres } from "../managed-postgres.ts";

/** What a node passes when it opens its database. */
export type StoreDeps = Parameters<NonNullable<HostEnvironment["openLocalStore"]>>[1];

/** The Postgres of a cluster on sockets, which each node reaches over its link `NODE:postgres`. */
export interface LinkedPostgres extends ManagedPostgres {
  /** Adds a node's link, unless it exists. */
  addLink(node: string): void;
  /** Opens `--db.backend=postgres` over the node's link. */
  openStore(node: string, config: LndConfig, deps: StoreDeps): Promise<KeyValueStore>;
}
