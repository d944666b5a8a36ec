import type { Facts } from "@leaderlab/check-facts";
import {
  type Impact,
  isTimed,
  leadsToLeaderProxy,
  proxyLimits,
  type Requirement,
  type RequirementId,
  type ScenarioVerdict,
} from "@leaderlab/check-model";
import { guessProtocol } from "@leaderlab/check-proxies";
import { explainsRequirement, isError, type NamedMatch } from "../rules/rule.ts";
import { rulesById } from "../rules/rules-by-id.ts";
import { findProxyCause } from "./proxy-causes.ts";

/** What is known from a proxy's configuration file. */
type FileFacts = Pick<Facts, "pools" | "ttlSeconds">;

const breach: Impact = { consequence: "breach" };

/**
 * Attributes each missed requirement of a proxy's scenarios to a rule, and gives each scenario its
 * final verdict. The command and `proxyContract` both use that verdict. `known` are the findings in
 * the proxy's file, and `facts` is undefined if there is no file.
 */
export function explainProxyScenarios(
  known: readonly NamedMatch[],
  verdicts: readonly ScenarioVerdict[],
  facts?: FileFacts,
) {
  const matches = [...known];
  /** The findings that were created for a run, by their rule, severity and advice. */
  const created = new Map<string, NamedMatch>();
  const explain = (requirement: Requirement, verdict: ScenarioVerdict, isRequired: boolean) => {
    const match = createMatch(requirement, verdict, { facts, isRequired });
    const explaining = matches.filter(
      (item) => ![...created.values()].includes(item) && explainsRequirement(item, requirement.id),
    );
    const found =
      explaining.find(isError) ?? explaining.find(({ rule }) => rule.id === match.rule.id);
    if (found !== undefined) {
      if (isError(found) || !isError(match)) return found;
      // The run has shown the harm of a finding that was only a warning or a note.
      const confirmed = { ...found, impact: breach };
      matches[matches.indexOf(found)] = confirmed;
      return confirmed;
    }
    const key = [match.rule.id, isError(match), match.advice, requirement.protocol].join();
    if (!created.has(key)) matches.push(match);
    created.set(key, created.get(key) ?? match);
    return match;
  };
  const scenarios = verdicts.map((verdict) => {
    const demands: Requirement[] = [];
    const tolerated = [...(verdict.tolerated ?? [])];
    for (const requirement of tolerated) explain(requirement, verdict, false);
    for (const requirement of verdict.demands) {
      const match = requirement.holds ? undefined : explain(requirement, verdict, true);
      if (match === undefined) demands.push(requirement);
      else if (isError(match)) demands.push({ ...requirement, rule: match.rule.id });
      else tolerated.push(requirement);
    }
    const holds = demands.every((demand) => demand.holds);
    // Drop the limits of tolerated requirements, which would otherwise fail the scenario by themselves.
    const measures = verdict.measures.map(({ limit, ...measure }) =>
      limit === undefined || (holds && measure.value > limit) ? measure : { ...measure, limit },
    );
    return { ...verdict, demands, measures, holds, ...(tolerated.length > 0 && { tolerated }) };
  });
  return { matches, scenarios };
}

interface MatchContext {
  readonly facts: FileFacts | undefined;
  /** Whether the harness failed the scenario for this requirement. */
  readonly isRequired: boolean;
}

/**
 * Creates the finding for a missed requirement. The lab's limits assume its own short TTL, so missing
 * one is only a delay if the proxy recovers within the TTL of the user's nodes.
 */
function createMatch(
  requirement: Requirement,
  { demands, scenario, subject }: ScenarioVerdict,
  { facts, isRequired }: MatchContext,
): NamedMatch {
  const isMissed = (other: RequirementId) =>
    demands.some(({ id, holds }) => id === other && !holds);
  const hasRecovered = demands.some(({ id, holds }) => id === "recovers" && holds);
  // Requests to a frozen leader hang for the same reason as its streams.
  const id =
    requirement.id === "fails-fast" && isMissed("closes-streams")
      ? "closes-streams"
      : requirement.id;
  const isDelay =
    facts !== undefined &&
    hasRecovered &&
    isTimed(id) &&
    (id !== "closes-streams" || closesStreamsLate(facts));
  const isMisrouted = isMissed("leader-responds");
  const hasOneNode =
    facts?.pools.every(({ pool }) => pool.servers.length === 1 && !leadsToLeaderProxy(pool)) ===
    true;
  const cause = findProxyCause(id, {
    isDelay,
    isMisrouted,
    hasOneNode,
    hasFile: facts !== undefined,
  });
  const rule = rulesById[cause.rule];
  const isBreach = isRequired && !isDelay;
  const recovery = isDelay
    ? `. The proxy recovered by itself, and the nodes' session TTL is ${facts.ttlSeconds} s`
    : "";
  // That a proxy never recovered says little without what its clients saw.
  const symptom =
    requirement.id === "recovers" && demands.find((other) => !other.holds && other !== requirement);
  const observed = symptom ? `. It also misses "${symptom.name}": ${symptom.detail}` : "";
  return {
    rule,
    impact: isBreach ? breach : (cause.impact ?? rule.impact),
    name: subject,
    requirement: requirement.id,
    message: `the scenario "${scenario}" misses the requirement "${requirement.name}": ${requirement.detail}${observed}${recovery}`,
    advice: cause.advice,
    position: facts && findPosition(requirement, facts),
  };
}

/** Returns whether the file closes a failed node's streams, but notices the failure too late for the run. */
function closesStreamsLate({ pools }: FileFacts): boolean {
  return (
    pools.every(({ pool }) => pool.cutsSessions) &&
    pools.some(({ pool }) => (pool.detectMs ?? 0) > proxyLimits.reachMs)
  );
}

/** Points at the backend that carries a requirement's protocol, or else at the health check. */
function findPosition({ protocol }: Requirement, facts: FileFacts) {
  const pools = facts.pools.map(({ pool }) => pool);
  if (protocol === undefined) return pools[0]?.check.position;
  const carrier = pools.find(({ servers, subject }) => {
    const ports = servers.map(({ port }) => port);
    return guessProtocol({ ports, names: [subject], otherwise: "grpc" }) === protocol;
  });
  return (carrier ?? pools[0])?.position;
}
