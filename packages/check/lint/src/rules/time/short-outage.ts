import { explainSplitBrainOutage, splitBrainOutageMs, timingAdvice } from "@leaderlab/lnd-timing";
import { atOption, type CheckRule } from "../rule.ts";
import { profileExample } from "./advise-profile.ts";

/** A restart or upgrade of etcd can cause an outage of up to this length. */
const shortOutageMs = 60_000;

/** TIME003: a standby's session can expire unnoticed while etcd is away. */
export const shortOutage: CheckRule = {
  id: "TIME003",
  family: "time",
  impact: { consequence: "unavoidable" },
  title: "an etcd outage of less than a minute can cause split brain",
  reason:
    "After an etcd outage, gRPC's reconnect backoff can outlast a standby's session. lnd doesn't watch its session, so it can become leader although its election key has expired. `leaderlab scenario run three-leaders` shows how. A longer TTL tolerates longer outages, but slows down failover after a crash.",
  advice: timingAdvice,
  example: { wrong: "cluster.leader-session-ttl=90", right: profileExample },
  isReportedOnce: true,
  isSummarized: true,
  check: {
    *deployment({ soundTimings }) {
      for (const { node, timings, option } of soundTimings) {
        if (timings.watchdog || splitBrainOutageMs(timings) >= shortOutageMs) continue;
        yield {
          about: { name: node.subject },
          message: explainSplitBrainOutage(timings),
          ...atOption(option),
        };
      }
    },
  },
};
