import type { CheckRule } from "../rule.ts";
import { checkLink } from "./check-link.ts";

/** ROUTE004: a new leader needs the old one's wallet and channels. */
export const separateDatabases: CheckRule = {
  id: "ROUTE004",
  family: "route",
  severity: "error",
  title: "nodes that do not share one database",
  reason:
    "The election only decides which node runs. The wallet and the channels are in the database, so a new leader with a database of its own is a different Lightning node, or one with outdated channel state. The default backend, bolt, is a local file, and so is sqlite. The read-only Services of a CloudNativePG Cluster lead to replicas, which refuse writes.",
  advice: "Set db.backend to postgres or etcd, with the same database and network on every node.",
  example: {
    wrong: "db.backend=bolt",
    right: "db.backend=postgres\ndb.postgres.dsn=postgres://lnd@postgres:5432/lnd",
  },
  check: {
    link: checkLink("database"),
  },
};
