import { leaderDefaults } from "@leaderlab/lnd-timing";
import type { ClusterPlan } from "./cluster-plan.ts";

/** Returns the session TTL in seconds that a node has with these flags. A stopped standby stays in the election queue for this long. */
export function getSessionTtl(flags: readonly string[] = []): number {
  const flag = flags.findLast((item) => item.startsWith("--cluster.leader-session-ttl="));
  const seconds = Number(flag?.split("=")[1]);
  return seconds > 0 ? seconds : leaderDefaults.ttlSeconds;
}

/** Returns the seconds after which any stopped node of a cluster has left the election queue, with a margin. */
export function getStaleKeySeconds({ workloads }: ClusterPlan): number {
  return Math.max(...workloads.map(({ flags }) => getSessionTtl(flags))) + 10;
}
