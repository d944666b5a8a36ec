import type { ScenarioVerdict } from "../model/check-report.ts";
import type { Position } from "../model/finding.ts";
import { classifyImpact, type Impact } from "../model/policy.ts";
import type { Requirement, RequirementId } from "../model/requirement.ts";
import type { RuleId } from "../model/rule-id.ts";
import { isError, type NamedMatch } from "../rules/rule.ts";
import { rulesById } from "../rules/rules-by-id.ts";

interface ProxyRunContext {
  readonly position?: Position;
  /** The session TTL of the user's nodes. Without it, every unmet requirement is an error. */
  readonly ttlSeconds?: number;
}

interface Cause {
  readonly rule: RuleId;
  /** Default: the rule's. */
  readonly impact?: Impact;
  readonly advice?: string;
}

const delay: Cause = { rule: "PROXY002" };

const misrouting: Cause = {
  rule: "PROXY001",
  advice:
    "Send requests only to the node whose /v1/state contains SERVER_ACTIVE. The configurations from `leaderlab generate` show how.",
};

/** The cause to report for each unmet requirement when the proxy does not recover. */
const causes: { readonly [Id in RequirementId]?: Cause } = {
  "fails-fast": delay,
  "closes-streams": { rule: "PROXY003" },
  "idle-streams": { rule: "PROXY004" },
  "streams-start": {
    rule: "PROXY004",
    impact: {
      consequence: "no-recovery",
      uncertainty: { condition: "a client uses such a stream" },
    },
    advice: "Pass each message on as it arrives: turn the proxy's buffering of responses off.",
  },
  "single-leader": {
    rule: "TIME004",
    advice: "Keep clients on one node, as the configurations from `leaderlab generate` do.",
  },
};

function findCause({ id }: Requirement, hasRecovered: boolean): Cause {
  const cause = (id && causes[id]) ?? misrouting;
  // A static rule reports a proxy that never closes connections, so this one is merely slow.
  return hasRecovered && (cause === misrouting || id === "closes-streams") ? delay : cause;
}

/**
 * Attributes each unmet requirement of a proxy's scenarios to a rule. The lab's limits assume its
 * own short TTL, so exceeding them counts as a delay if the proxy recovers within the user's TTL. A
 * requirement whose cause is only a warning or a note is dropped, since that finding reports it.
 */
export function explainProxyScenarios(
  known: readonly NamedMatch[],
  verdicts: readonly ScenarioVerdict[],
  { position, ttlSeconds }: ProxyRunContext,
) {
  const matches = [...known];
  const explain = (requirement: Requirement, verdict: ScenarioVerdict): NamedMatch => {
    const hasRecovered = verdict.demands.some(({ id, holds }) => id === "recovers" && holds);
    const { rule: id, ...cause } = findCause(requirement, hasRecovered);
    const rule = rulesById[id];
    const impact: Impact =
      ttlSeconds === undefined ? { consequence: "breach" } : (cause.impact ?? rule.impact);
    const explaining = known.filter((match) => explainsRequirement(match, requirement));
    const found =
      explaining.find(isError) ??
      explaining.find((match) => match.impact.consequence === "unavoidable") ??
      matches.find(
        (match) => match.rule.id === id && classifyImpact(match.impact) === classifyImpact(impact),
      );
    if (found !== undefined) return found;
    const recoveryNote =
      id === "PROXY002" && hasRecovered
        ? `. The proxy recovered by itself, and the nodes' session TTL is ${ttlSeconds} s`
        : "";
    const match: NamedMatch = {
      rule,
      impact,
      name: verdict.subject,
      message: `the scenario "${verdict.scenario}" misses the requirement "${requirement.name}": ${requirement.detail}${recoveryNote}`,
      advice: cause.advice,
      position,
    };
    matches.push(match);
    return match;
  };
  const scenarios = verdicts.map((verdict) => {
    if (verdict.holds) return verdict;
    const demands = verdict.demands.flatMap((requirement) => {
      if (requirement.holds) return [requirement];
      const match = explain(requirement, verdict);
      return isError(match) ? [{ ...requirement, rule: match.rule.id }] : [];
    });
    // Drop exceeded limits, which would otherwise fail the scenario by themselves.
    const measures = verdict.measures.map(({ limit, ...measure }) =>
      limit === undefined || (measure.value > limit && ttlSeconds !== undefined)
        ? measure
        : { ...measure, limit },
    );
    return { ...verdict, demands, measures, holds: demands.every(({ holds }) => holds) };
  });
  return { matches, scenarios };
}

function explainsRequirement({ rule }: NamedMatch, { id }: Requirement): boolean {
  return rule.explainsRequirements?.some((explained) => explained === id) ?? true;
}
