import { isLocalBackend } from "@leaderlab/check-facts";
import { findLastEntry } from "@leaderlab/check-model";
import type { CheckRule } from "../rule.ts";
import { checkLink } from "./check-link.ts";

/** ROUTE004: a new leader needs the old one's wallet and channels. */
export const separateDatabases: CheckRule = {
  id: "ROUTE004",
  family: "route",
  impact: { consequence: "no-recovery" },
  title: "nodes that do not share one database",
  reason:
    "The election only decides which node runs. The wallet and the channels are in the database, so a new leader with a database of its own is a different Lightning node, or one with outdated channel state. The default backend, bolt, is a local file, and so is sqlite. The read-only Services of a CloudNativePG Cluster lead to replicas, which refuse writes.",
  advice: "Set db.backend to postgres, with the same database and network on every node.",
  example: {
    wrong: "db.backend=bolt",
    right: "db.backend=postgres\ndb.postgres.dsn=postgres://lnd@postgres:5432/lnd",
  },
  survivalDetail: "a new leader does not have the old one's wallet and channels",
  check: {
    link: checkLink("database"),
    // With `asCluster`, a node is checked as if it had an election. It has no route, so check it
    // here.
    *node({ node, election }, { facts: { settings, outer, joint } }) {
      const { entries, effective, launch, isFile } = node;
      // The unit has this file's options too.
      if (isFile && joint.hostNode !== undefined) return;
      const hasNoRoute = isFile ? election === undefined : effective?.replicas.length === 0;
      // A node next to an embedded lnd.conf has that file's options too.
      if (settings.asCluster === undefined || !hasNoRoute || outer?.nodes?.length) return;
      const backend = findLastEntry(entries, "db.backend");
      const isLocal =
        backend === undefined
          ? !effective?.unreadOptionSources.length
          : isLocalBackend(backend.value);
      if (!isLocal) return;
      const uncertainty = { condition: "nothing else sets db.backend" };
      yield {
        message: `db.backend ${backend ? `is ${backend.value}` : "is not set here and defaults to bolt"}, a local file that a cluster's nodes cannot share`,
        advice:
          "Migrate the data to a shared database first, from bolt with lndinit migrate-db. Then set db.backend on every node: by itself, that starts an empty database.",
        impact: backend ? undefined : { consequence: "no-recovery", uncertainty },
        position: backend?.position ?? launch?.position,
      };
    },
  },
};
