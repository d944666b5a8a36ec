import { seconds, timingAdvice } from "@leaderlab/lnd-timing";
import { atOption, type CheckRule } from "../rule.ts";
import { adviseProfile, profileExample } from "./advise-profile.ts";

/** TIME004: a leader's shutdown can outlast its lease. */
export const partitionOverlap: CheckRule = {
  id: "TIME004",
  family: "time",
  impact: { consequence: "unavoidable" },
  title: "a partitioned leader keeps serving next to its successor",
  reason:
    "A leader that loses etcd notices at its next health check, and only then begins to shut down. With its data in etcd, that has taken 200 s. Its lease can expire after two thirds of the TTL. The figure is the worst case that `leaderlab timing` reports. The watchdog prevents this split brain. A long TTL with a frequent leader check shortens it, and prevents it if the data is in a Postgres that the leader still reaches.",
  advice: timingAdvice,
  example: {
    wrong: "cluster.leader-session-ttl=180",
    right: `db.backend=postgres\n${profileExample}`,
  },
  check: {
    *deployment({ partition }) {
      if (partition === undefined) return;
      const { node, timings, option, overlapMs } = partition;
      yield {
        about: { name: node.subject },
        message: `in a partition from etcd, the leader can keep serving next to its successor for ${seconds(overlapMs)}`,
        advice: adviseProfile(timings),
        ...atOption(option),
      };
    },
  },
};
