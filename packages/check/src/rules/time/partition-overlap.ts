import { explainAdviceLimit, listCosts, seconds, type TimingSettings } from "@leaderlab/lnd-timing";
import { getOverlapMs } from "../../facts/nodes/node-facts.ts";
import { atOption, type CheckRule } from "../rule.ts";

const maxTtlSeconds = 3600;

/** TIME004: a leader's shutdown can outlast its lease. */
export const partitionOverlap: CheckRule = {
  id: "TIME004",
  family: "time",
  impact: { consequence: "unavoidable" },
  title: "a partitioned leader keeps serving next to its successor",
  reason:
    "A leader that loses etcd notices at its next health check, and its shutdown then waits up to 65 s for etcd, or longer if it has channels. Its lease can expire after two thirds of the TTL. The figure is the worst case that `leaderlab timing` reports. The watchdog prevents this split brain.",
  advice:
    "A longer cluster.leader-session-ttl shortens the overlap, but slows down failover after a crash. A shorter healthcheck.leader.interval also shortens it, but causes more needless failovers after short outages. `leaderlab timing --max-overlap` suggests values.",
  example: {
    wrong: "cluster.leader-session-ttl=180",
    right: "cluster.leader-session-ttl=180\nhealthcheck.leader.interval=45s",
  },
  check: {
    *deployment({ partition }) {
      if (partition === undefined) return;
      const { node, timings, option, overlapMs } = partition;
      yield {
        about: { name: node.subject },
        message: `in a partition from etcd, the leader can keep serving next to its successor for ${seconds(overlapMs)}`,
        advice: adviseTtl(timings),
        ...atOption(option),
      };
    },
  },
};

/** Recommends the shortest TTL that rules out split brain in a partition, and lists its costs. */
function adviseTtl(current: TimingSettings): string | undefined {
  for (let ttlSeconds = current.ttlSeconds + 1; ttlSeconds <= maxTtlSeconds; ttlSeconds++) {
    const changed = { ...current, ttlSeconds };
    if (getOverlapMs(changed) > 0) continue;
    return `To rule it out in a partition, though not after a pause or if channels delay the shutdown, set cluster.leader-session-ttl=${ttlSeconds}. The cost: ${listCosts(current, changed).join("; ")}. The limit: ${explainAdviceLimit(changed)}.`;
  }
  return undefined;
}
