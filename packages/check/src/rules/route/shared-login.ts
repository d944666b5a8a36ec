import { findSharedLogin } from "../../facts/route/database-login.ts";
import { getEntry, listMembers } from "../../facts/route/members.ts";
import type { CheckRule } from "../rule.ts";

/** ROUTE007: the fence tells the nodes apart by their logins. */
export const sharedLogin: CheckRule = {
  id: "ROUTE007",
  family: "route",
  impact: { consequence: "unavoidable" },
  title: "nodes that share a Postgres login cannot be fenced",
  reason:
    "lnd does not check that it still leads when it writes, so an old leader can corrupt a channel. Postgres can refuse such a write, but only if each node has a login of its own. The files do not show whether the fence is installed; `leaderlab drill` tests that.",
  advice:
    "Give each node its own login, and install the fence and the watchdog as docs/guides/one-node-to-cluster.md describes. Until then, kill a frozen or partitioned leader before it can reach Postgres again.",
  example: {
    wrong: "db.postgres.dsn=postgres://lnd@postgres:5432/lnd",
    right: "db.postgres.dsn=postgres://lnd_1@postgres:5432/lnd",
  },
  isUnsimulated: true,
  check: {
    *deployment({ routes, deployment }) {
      for (const { group } of routes) {
        const [one, other] = findSharedLogin(listMembers(group.nodes, deployment.surroundings));
        if (one === undefined || other === undefined) continue;
        yield {
          about: { name: group.subject },
          message: `${one.name} and ${other.name} have the same Postgres login, so the database cannot refuse an old leader`,
          position: getEntry(other, "db.postgres.dsn")?.position,
        };
      }
    },
  },
};
