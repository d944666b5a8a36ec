import { describeDependentChanges, type Facts } from "@leaderlab/check-facts";
import { classifyImpact, type Impact, isSamePosition } from "@leaderlab/check-model";
import { allRules } from "./all-rules.ts";
import {
  type CheckRule,
  type Checks,
  getAdvice,
  type RuleContext,
  type RuleMatch,
  type Violation,
} from "./rule.ts";
import { listRuleInputs, type RuleInput, type RuleInputs } from "./rule-inputs.ts";

/** Runs every rule over every input. */
export function runRules(facts: Facts, groups = listRuleInputs(facts)): readonly Violation[] {
  const reported = new Set<CheckRule>();
  return groups.flatMap((group) => {
    const found = group.flatMap((input) => checkInput(input, facts, reported));
    return found.filter((item) => item === found.find((other) => isRepeated(item, other)));
  });
}

function checkInput(
  input: RuleInput,
  facts: Facts,
  reported: Set<CheckRule>,
): readonly Violation[] {
  const earlier: Violation[] = [];
  for (const rule of allRules) {
    for (const match of applyCheck(rule.check, input, { facts, earlier })) {
      if (rule.isReportedOnce === true && reported.has(rule)) break;
      reported.add(rule);
      earlier.push(toViolation(rule, input, match, facts));
    }
  }
  return earlier;
}

function toViolation(rule: CheckRule, input: RuleInput, match: RuleMatch, facts: Facts): Violation {
  const { about = input } = match;
  const impact = adjustForWaiter(match.impact ?? rule.impact, input);
  // The fix for a pool comes from the proxy's parser, which knows the syntax.
  const fix = input.kind === "pool" ? input.pool.fixes[rule.id] : undefined;
  const advice =
    match.advice ?? fix?.advice ?? getAdvice(rule, "commands" in input ? input : undefined);
  const changesReadiness =
    input.kind === "probe" && input.probe.role === "readiness" && input.standbys !== "ready";
  const dependentChanges =
    changesReadiness && classifyImpact(impact) !== "note"
      ? describeDependentChanges(
          input.container.owner ?? input.container.name,
          facts.joint.clusters,
          facts.compose,
        )
      : "";
  return {
    ...fix,
    ...match,
    rule,
    input,
    impact,
    name: about.name,
    advice:
      ("commands" in input ? input.commands.withPrerequisite(advice) : advice) + dependentChanges,
  };
}

/** A waiter routes no traffic, so passing on a standby matters only if the next step does not retry. */
function adjustForWaiter(impact: Impact, input: RuleInput): Impact {
  const isWaiter = input.kind === "probe" && input.probe.role === "waiter";
  if (!isWaiter || impact.consequence !== "standby-traffic") return impact;
  return { uncertainty: { condition: "what follows the wait does not try again" }, ...impact };
}

function isRepeated(a: Violation, b: Violation): boolean {
  return a.rule === b.rule && a.message === b.message && isSamePosition(a.position, b.position);
}

/** The type parameter lets the compiler pair each kind of input with its check. */
function applyCheck<Kind extends keyof RuleInputs>(
  checks: Checks,
  input: RuleInput<Kind>,
  context: RuleContext,
): Iterable<RuleMatch> {
  const check: Checks[Kind] = checks[input.kind];
  return check?.(input, context) ?? [];
}
