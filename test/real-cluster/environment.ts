import type { EtcdCluster } from "./etcd-cluster.ts";

/** A temporary folder, and a function that registers a resource for cleanup. */
export interface Resources {
  readonly folder: string;
  defer<T extends AsyncDisposable>(resource: T): T;
}

/** Where lnd keeps its invoices and payments in Postgres. */
export const tableKinds = ["native-sql", "key-value"] as const;
export type Tables = (typeof tableKinds)[number];

/** Where lnd keeps its on-chain wallet in Postgres. */
export const walletKinds = ["key-value", "sql"] as const;

/** The node and the database with which a cluster starts. */
export interface Setup {
  readonly tables: Tables;
  /** Default: key-value. */
  readonly wallet?: (typeof walletKinds)[number] | undefined;
  /** The folder of a snapshot of a used node. Default: a new node. */
  readonly snapshot?: string | undefined;
  /** The lnd that the nodes start with, before an upgrade. Default: the one under test. */
  readonly earlierLnd?: string | undefined;
  /** The delay to add to each round trip between lnd and Postgres. Default: none. */
  readonly latencyMs?: number | undefined;
}

/** Returns the flags that choose a setup's tables and wallet. */
export function listStoreFlags({ tables, wallet }: Setup): string[] {
  return [
    ...(tables === "native-sql" ? ["--db.use-native-sql"] : []),
    ...(wallet === "sql" ? ["--db.use-native-sql-wallet"] : []),
  ];
}

/** What an incident of a cluster runs in. */
export interface Environment extends Resources {
  readonly etcd: EtcdCluster;
  readonly setup: Setup;
}
