import type { Facts } from "@leaderlab/check-facts";
import {
  type CheckReport,
  obstacleRequirementIds,
  routingRequirementIds,
} from "@leaderlab/check-model";
import type { NamedMatch } from "../rules/rule.ts";
import { explainProbeScenarios } from "./explain-probe-scenarios.ts";
import { explainProxyScenarios } from "./explain-proxy-scenarios.ts";
import { explainStates } from "./explain-states.ts";

type Runs = Pick<CheckReport, "probes" | "tables" | "scenarios">;

/**
 * Attributes every failed state and scenario to a rule, which supplies its advice and severity. A
 * result still fails only if that severity is `error`. `matches` come from the static checks.
 */
export function explainRuns(
  matches: readonly NamedMatch[],
  { probes, tables, scenarios }: Runs,
  facts: Facts,
): Omit<Runs, "probes"> & { readonly matches: readonly NamedMatch[] } {
  const { isContractRequired = false } = facts.settings;
  const context = { probes, subjects: facts.subjects, isContractRequired };
  const states = explainStates(matches, tables, context);
  // A deployment has pools too, such as an Ingress, but its scenarios are about its pods.
  const isProxyRun = scenarios.some(({ demands }) =>
    demands.some(({ id }) =>
      [...routingRequirementIds, ...obstacleRequirementIds].some((other) => other === id),
    ),
  );
  const runs =
    isProxyRun && facts.pools.length > 0
      ? explainProxyScenarios(states.matches, scenarios, facts)
      : explainProbeScenarios(states.matches, scenarios, context);
  return { ...runs, tables: states.tables };
}
