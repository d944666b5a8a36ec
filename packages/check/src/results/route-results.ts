import type { Facts } from "../facts/establish-facts.ts";
import { breakLink } from "../facts/route/create-link.ts";
import type { Survival } from "../model/check-report.ts";
import type { Linted } from "../model/file-kind.ts";
import type { ResolvedLink } from "../model/route/resolved-route.ts";
import { linkRules, type RouteLink } from "../model/route/route.ts";
import type { SubjectTree } from "../model/subject.ts";
import { isError } from "../rules/rule.ts";
import { listLinkInputs } from "../rules/rule-inputs.ts";
import { runRules } from "../rules/run-rules.ts";
import { isUnjudged } from "../rules/to-finding.ts";
import {
  findConsequence,
  type JudgedLink,
  type JudgedRoute,
  limitSurvival,
} from "./consequences.ts";

type Claims = Required<Pick<Linted, "scenarios" | "survivals">>;

/**
 * Describes the file's routes, and limits the claims of its scenarios to what they support. A route
 * limits the claims of every file that has one of its nodes, although only one file reports it.
 */
export async function describeRoutes(facts: Facts, claims: Claims) {
  const reported: JudgedRoute[] = [];
  let limited = claims;
  for (const route of facts.nodeRoutes) {
    const judged = { ...route, links: route.links.map((link) => judgeLink(link, facts)) };
    const isReportedHere = facts.routes.includes(route);
    if (isReportedHere) reported.push(judged);
    limited = await limitClaims(limited, judged, isReportedHere, facts.subjects);
  }
  const unreadable = reported.flatMap(({ links }) =>
    links.filter((link) => link.kind === "entry" && link.isUnreadable),
  );
  return {
    ...limited,
    routes: reported.map(({ group, links, isPartial }) => ({
      subject: group.subject,
      links: links.map(toRouteLink),
      ...(isPartial && { isPartial }),
    })),
    unjudged: unreadable.map(({ kind, text, advice, position }) => ({
      rule: linkRules[kind],
      message: advice === undefined ? text : `${text}. ${advice}`,
      ...(position && { position }),
    })),
  };
}

/**
 * Determines a link's status. It is sound only if its proxy has no error and nothing was assumed.
 * An unjudged defect makes it unknown.
 */
function judgeLink(link: ResolvedLink, facts: Facts): JudgedLink {
  const { status, assumption } = link;
  const violations = runRules(facts, [listLinkInputs(link)]);
  const error = violations.find(isError);
  if (status !== "broken" && error !== undefined)
    return { ...breakLink(link, error.position), violations };
  const unread = violations.find(isUnjudged);
  const hasSharedIds = link.kind === "election" && link.sharedIds !== undefined;
  if (unread !== undefined && violations.every(isUnjudged) && !hasSharedIds)
    return { ...link, status: "unknown", advice: unread.advice, violations };
  if (status === "sound" && assumption !== undefined)
    return {
      ...link,
      status: "unknown",
      advice: assumption,
      isAssumed: link.kind !== "entry",
      violations,
    };
  return { ...link, violations };
}

async function limitClaims(
  { scenarios, survivals }: Claims,
  route: JudgedRoute,
  isReportedHere: boolean,
  subjects: SubjectTree,
): Promise<Claims> {
  const { subject } = route.group;
  const consequence = await findConsequence(route);
  const isAboutRoute = (other: { readonly subject: string }) =>
    subjects.sharesOwner(other.subject, subject);

  const limited = survivals.map((item) =>
    isAboutRoute(item) ? limitSurvival(item, route, consequence) : item,
  );
  if (consequence === undefined) return { scenarios, survivals: limited };
  // The scenarios cannot show this failure: on Kubernetes they treat each election as its own cluster, and Compose has no scenarios.
  const [only, ...others] = limited.filter(isAboutRoute);
  const failover = { question: "failover", holds: false, detail: consequence.detail } as const;
  const answers = others.length === 0 ? (only?.answers.slice(1) ?? []) : [];
  const survival: Survival = { subject, answers: [failover, ...answers] };
  return {
    survivals: [
      ...limited.filter((item) => !isAboutRoute(item)),
      ...(isReportedHere ? [survival] : []),
    ],
    scenarios: [
      ...scenarios.filter(
        (item) =>
          !(
            isAboutRoute(item) &&
            item.holds &&
            item.demands.some(({ id }) => id === "pod-failover")
          ),
      ),
      ...(isReportedHere && consequence.scenario ? [consequence.scenario] : []),
    ],
  };
}

function toRouteLink({ kind, status, text, position, advice, isAssumed }: ResolvedLink): RouteLink {
  return {
    kind,
    status,
    text,
    ...(position && { position }),
    ...(advice && { advice }),
    ...(isAssumed && { isAssumed }),
  };
}
