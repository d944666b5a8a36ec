import { type Facts, listUnevaluated, listUnknownCheckNotices } from "@leaderlab/check-facts";
import {
  isPeerPool,
  leadsToLeaderProxy,
  type Notice,
  type ProxiedPool,
} from "@leaderlab/check-model";

/** Reports the pools that were skipped or could not be evaluated, and the size of the largest pool. */
export function describePools({ deployment, pools }: Facts) {
  const checked = pools.map(({ pool }) => pool);
  const direct = checked.filter((pool) => !leadsToLeaderProxy(pool));
  const nodes = direct.length === 0 ? undefined : countNodes(direct);
  const skipped = (deployment.pools ?? []).filter((pool) => !checked.includes(pool));
  return {
    nodes,
    judged: pools.length,
    notices: [
      ...skipped.map(toSkippedNotice),
      ...pools.filter(({ isLoadBalanced }) => !isLoadBalanced).flatMap(listUnknownCheckNotices),
      ...(nodes === 1 ? direct.slice(0, 1).map(toSingleNodeNotice) : []),
    ],
    // An unknown health check prevents a verdict only if the proxy relies on it to find the leader.
    unjudged: [
      ...pools.filter(({ isLoadBalanced }) => isLoadBalanced).flatMap(listUnknownCheckNotices),
      ...listUnevaluated(checked),
    ],
  };
}

/** A `server-template` often has spare slots, so its size counts only if no pool lists the nodes. */
function countNodes(pools: readonly ProxiedPool[]): number {
  const lists = pools.filter(({ servers }) => new Set(servers.map(({ name }) => name)).size > 1);
  return Math.max(...(lists.length > 0 ? lists : pools).map(({ servers }) => servers.length));
}

function toSkippedNotice(pool: ProxiedPool): Notice {
  const message = isPeerPool(pool)
    ? `${pool.subject} leads to the peer port, which simulated nodes do not have: leaderlab drill tests whether channels come back`
    : `${pool.subject} is not checked: it does not appear to point at lnd's gRPC or REST port`;
  return { message, position: pool.position };
}

function toSingleNodeNotice({ subject, position }: ProxiedPool): Notice {
  return {
    message: `${subject} names one node, so failovers do not apply. For a cluster, list every node, or forward to \`leaderlab proxy\` and put leaderlab in the backend's name`,
    position,
  };
}
