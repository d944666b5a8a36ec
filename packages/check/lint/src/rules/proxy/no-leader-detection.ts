import { listPatterns } from "@leaderlab/check-facts";
import type { PoolFacts } from "@leaderlab/check-model";
import { keyCase } from "../probe/key-case.ts";
import type { CheckRule } from "../rule.ts";

/** PROXY001: the health check cannot tell the leader from a standby. */
export const noLeaderDetection: CheckRule = {
  id: "PROXY001",
  family: "proxy",
  impact: { consequence: "standby-traffic" },
  title: "only the HTTP status of a backend is checked",
  reason:
    "lnd returns 200 for GET /v1/state in all six states, and a standby's ports are open too. A check of the status, of a connection, or of failed requests treats every node as the leader.",
  advice:
    'Match the body: `"state":"SERVER_ACTIVE"`. If the proxy cannot do that, put `leaderlab proxy` between it and the nodes.',
  example: {
    wrong: "option httpchk GET /v1/state",
    right: 'option httpchk GET /v1/state\nhttp-check expect string \'"state":"SERVER_ACTIVE"\'',
  },
  check: {
    *pool(facts, { earlier }) {
      if (!facts.isLoadBalanced) return;
      const { check, leak } = facts.pool;
      const message = earlier.some(({ rule }) => rule === keyCase)
        ? undefined
        : explainCheck(facts);
      if (message !== undefined) yield { message, position: check.position };
      if (leak !== undefined) yield leak;
    },
  },
};

function explainCheck({ pool, passingStates, isRefusedByStandby }: PoolFacts): string | undefined {
  const { kind } = pool.check;
  if (kind === "none") return "there is no health check to identify the leader";
  if (kind === "passive")
    return "servers are only judged by failed requests, and a standby answers too";
  if (kind === "tcp" && !isRefusedByStandby)
    return "the check only opens a connection, and a standby's ports are open too";
  const patterns = listPatterns(pool).join(", ");
  if (passingStates?.length === 0)
    return `${patterns || "the status"} does not match lnd's response in any state`;
  if (!passingStates?.includes("WAITING_TO_START")) return undefined;
  return patterns === ""
    ? "only the HTTP status is checked, and a standby returns 200 too"
    : `${patterns} also matches a standby's response (WAITING_TO_START)`;
}
