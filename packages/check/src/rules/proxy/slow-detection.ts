import { formatRoundedSeconds } from "@leaderlab/clock";
import type { CheckRule } from "../rule.ts";

/** PROXY002: a dead leader still gets traffic when its successor already serves. */
export const slowDetection: CheckRule = {
  id: "PROXY002",
  family: "proxy",
  impact: { consequence: "delay" },
  title: "a failed backend is removed more slowly than a standby takes over",
  reason:
    "A dead node keeps getting traffic until it reaches the proxy's failure threshold. The next node may lead as soon as the dead one's lease has expired: after 60 to 90 s with lnd's default TTL.",
  advice: "Check every second or two, and mark a node down after two or three failures.",
  example: {
    wrong: "default-server check inter 30s fall 3",
    right: "default-server check inter 1s fastinter 500ms fall 2",
  },
  explainsRequirements: ["reaches-new-leader", "fails-fast", "closes-streams"],
  isFixedAsNote: true,
  check: {
    *pool({ pool, isLoadBalanced }, { facts }) {
      if (!isLoadBalanced) return;
      const { detectMs, detectPosition, detectFormula, position } = pool;
      // A standby can take over as soon as the dead leader's lease expires.
      const { ttlSeconds } = facts;
      const ttlMs = ttlSeconds * 1000;
      // The last keep-alive was at most a third of the TTL ago.
      const earliestFailoverMs = ttlMs - ttlMs / 3;
      if (detectMs === undefined || detectMs <= earliestFailoverMs) return;
      const formula = detectFormula === undefined ? "" : ` (${detectFormula})`;
      const message =
        `a dead server is removed after ${formatRoundedSeconds(detectMs, 1)}${formula}, but the next one may lead after ` +
        `${formatRoundedSeconds(earliestFailoverMs, 1)} (session TTL ${ttlSeconds} s less a keep-alive)`;
      yield { message, position: detectPosition ?? position };
    },
  },
};
