import { leaderDefaults } from "@leaderlab/lnd-timing";
import type { ClusterPlan } from "./cluster-plan.ts";

/** Returns the session TTL in seconds, for which a stopped standby stays in the election queue. */
export function getSessionTtl(flags: readonly string[] = []): number {
  const flag = flags.findLast((item) => item.startsWith("--cluster.leader-session-ttl="));
  const seconds = Number(flag?.split("=")[1]);
  return seconds > 0 ? seconds : leaderDefaults.ttlSeconds;
}

/** Returns the seconds until a stopped node's election key has surely expired: the longest TTL plus 10. */
export function getStaleKeySeconds({ workloads }: ClusterPlan): number {
  return Math.max(...workloads.map(({ flags }) => getSessionTtl(flags))) + 10;
}
