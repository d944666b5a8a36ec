import { findLastEntry } from "@leaderlab/check-model";
import { atOption, type CheckRule } from "../rule.ts";

/** ROUTE012: lnd is giving up etcd as a database, and an existing node cannot leave it. */
export const dataInEtcd: CheckRule = {
  id: "ROUTE012",
  family: "route",
  impact: { consequence: "unavoidable" },
  title: "lnd's data is in etcd",
  reason:
    "lnd 0.22's release notes announce that the next release will deprecate etcd as a database. No tool moves a node's data out of etcd, so such a node can reach Postgres only by closing its channels. The leader election through etcd stays.",
  advice:
    "For a new node, set db.backend=postgres, and keep etcd for the election. Do not change db.backend of an existing node, which would start on an empty database.",
  example: {
    wrong: "db.backend=etcd",
    right: "db.backend=postgres\ndb.postgres.dsn=postgres://lnd@postgres:5432/lnd",
  },
  isReportedOnce: true,
  isUnsimulated: true,
  check: {
    *node({ node }) {
      const backend = findLastEntry(node.entries, "db.backend");
      if (backend?.value !== "etcd") return;
      yield {
        message:
          "lnd will deprecate db.backend=etcd in its next release, and no tool moves data out of it. The election through etcd stays",
        ...atOption(backend),
      };
    },
  },
};
