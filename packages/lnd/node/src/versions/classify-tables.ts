import type { TableKind } from "@leaderlab/lnd-timing";
import type { LndRelease } from "@leaderlab/proto/lnd-history";
import { getDatabaseFormat } from "./database-changes.ts";

/** What is known about a node's database. */
export interface DatabaseOptions {
  /** The value of `db.backend`. Undefined if it is not known. */
  readonly backend: string | undefined;
  /** Whether `db.use-native-sql` is on. Undefined if that is not known. */
  readonly usesNativeSql: boolean | undefined;
  readonly release: LndRelease;
}

/** Returns the kind of tables that a node reads when it takes over. */
export function classifyTables({ backend, usesNativeSql, release }: DatabaseOptions): TableKind {
  if (backend === "etcd") return "etcd";
  if (backend !== "postgres") return "unknown";
  const { sqlData } = getDatabaseFormat(release);
  if (usesNativeSql === false) return "key-value";
  // In an old release, the graph or the payments stay behind whether or not the option is on.
  if (!sqlData.includes("graph")) return "key-value-graph";
  if (!sqlData.includes("payments")) return usesNativeSql ? "key-value-payments" : "unknown";
  return usesNativeSql ? "native-sql" : "unknown";
}
