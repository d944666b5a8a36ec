import type { ScenarioVerdict } from "../model/check-report.ts";
import { getSeverity } from "../model/policy.ts";
import { isError, type NamedMatch } from "../rules/rule.ts";
import { rulesById } from "../rules/rules-by-id.ts";
import { asBreach, type ProbeRunContext } from "./explain-states.ts";

/**
 * Attributes each failed probe or pod scenario to a rule, unless there is already an error. A
 * scenario whose cause is only a warning or a note is dropped, since that finding reports it.
 */
export function explainProbeScenarios(
  known: readonly NamedMatch[],
  scenarios: readonly ScenarioVerdict[],
  { probes, subjects, isContractRequired }: ProbeRunContext,
) {
  if (known.some(isError)) return { matches: known, scenarios };
  let matches = known;
  const kept = scenarios.filter((scenario) => {
    if (scenario.holds) return true;
    const isInScenario = (name: string) => subjects.sharesOwner(name, scenario.subject);
    const observed: NamedMatch = {
      ...describeFailure(scenario),
      name: scenario.subject,
      position: probes.find(({ name }) => isInScenario(name))?.position,
    };
    const found = matches.find((match) => isInScenario(match.name) && mayCause(match, observed));
    const cause = found ?? observed;
    const resolved = isContractRequired && !isError(cause) ? asBreach(cause) : cause;
    matches = found
      ? matches.map((item) => (item === found ? resolved : item))
      : [...matches, resolved];
    return isError(resolved);
  });
  return { matches, scenarios: kept };
}

/** Returns whether a match has the failure's rule, or one that affects the probe's timing or results. */
function mayCause({ rule, impact }: NamedMatch, observed: NamedMatch): boolean {
  const changesResults = rule.explainsState !== undefined && getSeverity(impact) !== "note";
  return rule === observed.rule || rule.explainsTiming === true || changesResults;
}

function describeFailure({ scenario, demands, measures }: ScenarioVerdict) {
  const unmet = demands.find(({ holds }) => !holds);
  if (unmet === undefined) {
    const exceeded = measures.find(({ value, limit = value }) => value > limit);
    return {
      rule: rulesById.PROBE009,
      impact: { consequence: "delay" },
      message: `in the scenario "${scenario}", the time for "${exceeded?.name}" is longer than the probe's period and thresholds explain`,
    } as const;
  }
  const rule = unmet.id === "no-needless-restarts" ? rulesById.PROBE006 : rulesById.PROBE020;
  return { rule, impact: rule.impact, message: `in the scenario "${scenario}", ${unmet.detail}` };
}
