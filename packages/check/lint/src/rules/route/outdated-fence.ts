import { listPostgresMembers } from "@leaderlab/check-facts";
import { findLastEntry, isEnabled } from "@leaderlab/check-model";
import type { CheckRule } from "../rule.ts";

const sqlWalletOption = "db.use-native-sql-wallet";
/** The first version of the fence that is made for lnd 0.22. */
const minVersion = 3;

/** ROUTE013: lnd 0.22 opens its wallet in ways that earlier versions of the fence do not know. */
export const outdatedFence: CheckRule = {
  id: "ROUTE013",
  family: "route",
  impact: { consequence: "no-recovery" },
  title: "a fence from before lnd 0.22",
  reason:
    "Before version 3, a takeover leaves lnd's SQL wallet with the old leader, so no other node can serve. With the default wallet, a deposed lnd 0.22 takes such a fence back when it unlocks, unless its watchdog has killed it.",
  advice: "Run the fence.sql of this leaderlab in lnd's database. lnd can keep running.",
  example: {
    wrong: "SELECT lnd_fence.version(); -- 2",
    right: `SELECT lnd_fence.version(); -- ${minVersion}`,
  },
  isUnsimulated: true,
  check: {
    *deployment({ routes, settings }) {
      const { version = minVersion } = settings.fence ?? {};
      if (version >= minVersion) return;
      for (const { group } of routes) {
        const members = listPostgresMembers(group.nodes);
        const about = { name: group.subject };
        const withSqlWallet = members.find(({ node }) => isEnabled(node, sqlWalletOption));
        const newer = members.find(({ node }) => (node.effective?.version?.minor ?? 0) >= 22);
        if (withSqlWallet !== undefined) {
          yield {
            about,
            message: `version ${version} of the fence does not pass on the SQL wallet of ${withSqlWallet.name}`,
            position: findLastEntry(withSqlWallet.node.entries, sqlWalletOption)?.position,
          };
        } else if (newer !== undefined) {
          const condition = "a deposed node unlocks its wallet before its watchdog kills it";
          yield {
            about,
            message: `version ${version} of the fence lets ${newer.name} take it back after a failover`,
            position: newer.node.launch?.position,
            impact: { consequence: "closed-channel", uncertainty: { condition, kind: "rare" } },
          };
        }
      }
    },
  },
};
