import type { ElectionFacts } from "@leaderlab/check-facts";
import { findLastEntry, hasWatchdog, type LndSettings } from "@leaderlab/check-model";
import {
  explainTimingProblem,
  findBadCheck,
  type TimingSettings,
  timingAdvice,
} from "@leaderlab/lnd-timing";
import { atOption, type CheckRule, type RuleMatch } from "../rule.ts";
import { adviseProfile, editProfile, profileExample } from "./advise-profile.ts";

/** TIME001: a leader has to notice that it has lost etcd before its lease expires. */
export const lateLeaderCheck: CheckRule = {
  id: "TIME001",
  family: "time",
  impact: { consequence: "split-brain" },
  title: "the session TTL can expire before the leader health check fails",
  reason:
    "A leader regularly checks whether it still leads, and stops when all attempts have failed. If its lease expires before that, the next node becomes leader while the old one is still serving (split brain), and has not even begun to shut down. The TTL must exceed healthcheck.leader.interval + timeout × attempts + backoff × (attempts − 1). Settings that pass this rule shorten split brain; TIME004 reports what remains. The watchdog kills a leader before its lease expires, so a node under it passes with any valid settings.",
  advice: timingAdvice,
  example: { wrong: "cluster.leader-session-ttl=30", right: profileExample },
  check: {
    *node({ node, election }) {
      if (election === undefined) return;
      const { hasLeaderCheck, enabled, invalidOption, timings } = election;
      if (!hasLeaderCheck) {
        if (hasWatchdog(node)) return;
        yield {
          message:
            "lnd before 0.18.3 never checks whether it still leads: a leader that loses etcd keeps running next to its successor",
          position: enabled.position,
          advice: "Upgrade the image to lnd 0.18.3 or later.",
        };
      } else if (invalidOption !== undefined) {
        const { name, value, position, isSecret } = invalidOption;
        // A value with a variable is only known when the node starts.
        if (/\$|\{\{/.test(value)) return;
        yield {
          message: `lnd refuses to start: it cannot read ${isSecret ? name : `${name}=${value}`}`,
          position,
          advice:
            "Write the TTL and the attempts as whole numbers, such as 90, and the other times with a unit, such as 30s.",
        };
      } else if (timings !== undefined) yield* checkTimings(node, election, timings);
    },
  },
};

function* checkTimings(
  node: LndSettings,
  { options, enabled }: ElectionFacts,
  timings: TimingSettings,
): Iterable<RuleMatch> {
  const checks = options.filter(({ name }) => name.startsWith("healthcheck."));
  const likelyCause =
    timings.leaderCheck.attempts <= 0
      ? "healthcheck.leader.attempts"
      : "cluster.leader-session-ttl";
  const anchor = findLastEntry(options, likelyCause) ?? checks.at(-1) ?? enabled;
  const message = explainTimingProblem(timings);
  if (message === undefined) return;
  const badCheck = findBadCheck(timings);
  if (badCheck !== undefined) {
    const badOption = checks.find(({ name }) => name === badCheck.option) ?? anchor;
    // This message quotes no value, so it can be shown for a Secret too.
    yield { message, position: badOption.position };
  } else if (!hasWatchdog(node)) {
    const isPostgres = findLastEntry(node.entries, "db.backend")?.value === "postgres";
    const advice = adviseProfile({ ...timings, database: isPostgres ? "postgres" : "etcd" });
    yield { message, advice, edits: editProfile(timings, node), ...atOption(anchor) };
  }
}
