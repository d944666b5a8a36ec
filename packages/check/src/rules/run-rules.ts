import type { Facts } from "../facts/establish-facts.ts";
import { describeFollowUps } from "../facts/probes/follow-ups.ts";
import { isSamePosition } from "../model/finding.ts";
import { type Impact, weigh } from "../model/policy.ts";
import { allRules } from "./all-rules.ts";
import type { CheckRule, Checks, RuleContext, RuleMatch, Violation } from "./rule.ts";
import { getAdvice } from "./rule.ts";
import type { Subject, Subjects } from "./subjects.ts";
import { listSubjects } from "./subjects.ts";

/** Runs every rule over every subject. */
export function runRules(facts: Facts, groups = listSubjects(facts)): readonly Violation[] {
  const reported = new Set<CheckRule>();
  return groups.flatMap((group) => {
    const found = group.flatMap((subject) => checkSubject(subject, facts, reported));
    return found.filter((item) => item === found.find((other) => isRepeated(item, other)));
  });
}

function checkSubject(
  subject: Subject,
  facts: Facts,
  reported: Set<CheckRule>,
): readonly Violation[] {
  const earlier: Violation[] = [];
  for (const rule of allRules) {
    for (const match of applyCheck(rule.check, subject, { facts, earlier })) {
      if (rule.isReportedOnce === true && reported.has(rule)) break;
      reported.add(rule);
      earlier.push(toViolation(rule, subject, match, facts));
    }
  }
  return earlier;
}

function toViolation(rule: CheckRule, subject: Subject, match: RuleMatch, facts: Facts): Violation {
  const { about = subject } = match;
  const impact = adjustForWaiter(match.impact ?? rule.impact, subject);
  // Only the reader of a proxy's format knows how to write a fix in it.
  const fix = subject.kind === "pool" ? subject.pool.fixes[rule.id] : undefined;
  const advice =
    fix?.advice ?? match.advice ?? getAdvice(rule, "commands" in subject ? subject : undefined);
  const changesReadiness =
    subject.kind === "probe" && subject.probe.role === "readiness" && subject.standbys !== "ready";
  const followUps =
    changesReadiness && weigh(impact) !== "note"
      ? describeFollowUps(
          subject.container.owner ?? subject.container.name,
          facts.joint.clusters,
          facts.compose,
        )
      : "";
  return {
    ...match,
    ...fix,
    rule,
    subject,
    impact,
    name: about.name,
    advice: advice + followUps,
  };
}

/**
 * Makes the harm conditional for a waiter: it routes no traffic, so ending early matters only if
 * the next step does not retry.
 */
function adjustForWaiter(impact: Impact, subject: Subject): Impact {
  const isWaiter = subject.kind === "probe" && subject.probe.role === "waiter";
  if (!isWaiter || impact.consequence !== "standby-traffic") return impact;
  return { doubt: { condition: "what follows the wait does not try again" }, ...impact };
}

function isRepeated(a: Violation, b: Violation): boolean {
  return a.rule === b.rule && a.message === b.message && isSamePosition(a.position, b.position);
}

/** The type parameter lets the compiler pair each kind of subject with its check. */
function applyCheck<Kind extends keyof Subjects>(
  checks: Checks,
  subject: Subject<Kind>,
  context: RuleContext,
): Iterable<RuleMatch> {
  const check: Checks[Kind] = checks[subject.kind];
  return check?.(subject, context) ?? [];
}
