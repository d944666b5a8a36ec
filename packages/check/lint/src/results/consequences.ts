import { listMembers, simulateMisconfiguration } from "@leaderlab/check-facts";
import type {
  Requirement,
  ResolvedLink,
  ResolvedRoute,
  ScenarioVerdict,
  Survival,
  SurvivalAnswer,
} from "@leaderlab/check-model";
import { isError, type Violation } from "../rules/rule.ts";

/** A link, with the violations that the rules found in it and in its proxies. */
export type JudgedLink = ResolvedLink & { readonly violations: readonly Violation[] };

export interface JudgedRoute extends ResolvedRoute {
  readonly links: readonly JudgedLink[];
}

/** What a broken route does to its cluster. */
export interface RouteFailure {
  /** What the lab observed, or else the finding's message. */
  readonly detail: string;
  /** The failed scenario. Omitted for a warning, because a failed scenario would fail the whole check. */
  readonly scenario?: ScenarioVerdict;
}

/** Simulates a cluster with its most severe broken link. Returns undefined if no link is broken. */
export async function findConsequence({
  group,
  links,
}: JudgedRoute): Promise<RouteFailure | undefined> {
  const broken = links.filter(({ status }) => status === "broken");
  const link = broken.find(findError) ?? broken[0];
  if (link === undefined) return undefined;
  const error = findError(link);
  const { message = link.text, impact } = error ?? link.violations[0] ?? {};
  const { uncertainty = {} } = impact ?? {};
  const condition = "condition" in uncertainty ? `, if ${uncertainty.condition}` : "";
  const nodes = listMembers(group.nodes, undefined).map(({ name, node }, index) => {
    return { name, timings: node.effective?.flags ?? [], ...link.misconfigurations?.[index] };
  });
  const isMisconfigured = (node: (typeof nodes)[number]) =>
    Boolean(node.isPartitioned || node.hasOwnDatabase || node.password) ||
    `${node.flags}` !== `${nodes[0]?.flags}`;
  // A healthy node leads first, so that the faulty one has to take over.
  const [leader, ...others] = nodes.toSorted(
    (a, b) => Number(isMisconfigured(a)) - Number(isMisconfigured(b)),
  );
  const standby = others.find(isMisconfigured);
  if (leader === undefined || standby === undefined) return { detail: message + condition };
  const { problem, lanes } = await simulateMisconfiguration([leader, standby]);
  if (problem === undefined) return { detail: message + condition };
  if (error === undefined) return { detail: problem + condition };
  const requirement: Requirement = {
    id: "one-node-serves",
    name: "one node serves, before and after",
    holds: false,
    detail: `${problem}, because ${message}`,
    rule: error.rule.id,
  };
  return {
    detail: problem,
    scenario: {
      scenario: "failover with this wiring",
      subject: group.subject,
      holds: false,
      demands: [requirement],
      measures: [],
      lanes,
    },
  };
}

const findError = ({ violations }: JudgedLink) => violations.find(isError);

/**
 * Marks survival answers as failed if the route is broken, or as unknown if it is unverified. The
 * Kubernetes scenarios cannot do this, because they assume a sound route.
 */
export function limitSurvival(
  { subject, answers }: Survival,
  { links }: ResolvedRoute,
  consequence: RouteFailure | undefined,
): Survival {
  const isComplete = links.every(({ status }) => status === "sound");
  const limit = (answer: SurvivalAnswer): SurvivalAnswer => {
    if (isComplete || !answer.holds) return answer;
    if (consequence === undefined)
      return {
        ...answer,
        holds: false,
        isUnknown: true,
        detail: `if the rest of the route is sound, ${answer.detail}`,
      };
    const detail = answer.question === "failover" ? consequence.detail : "it involves a failover";
    return { ...answer, holds: false, detail };
  };
  return { subject, answers: answers.map(limit) };
}
