import type { Survival } from "../../model/check-report.ts";
import type { Deployment } from "../../model/deployment/deployment.ts";
import type { Linted } from "../../model/file-kind.ts";
import { isSameFinding } from "../../model/finding.ts";
import type { ResolvedLink, ResolvedRoute } from "../../model/route/resolved-route.ts";
import type { RouteLink } from "../../model/route/route.ts";
import { failoverScenario } from "../rollouts/verdicts.ts";
import { findConsequence, limitSurvival } from "./consequences.ts";

/**
 * Applies the routes to one file's results. A route and its findings are reported in the file of its
 * first node, and limit the claims of every file that has one of its nodes.
 */
export async function addRouteResults(
  linted: Linted,
  { nodes = [] }: Deployment,
  routes: readonly ResolvedRoute[],
): Promise<Linted> {
  const files = new Set(nodes.map(({ launch }) => launch?.position.file));
  let result = linted;
  for (const route of routes) {
    const isInFile = route.group.nodes.map(({ launch }) => files.has(launch?.position.file));
    if (isInFile[0]) result = addRoute(result, route);
    if (isInFile.includes(true)) result = await addConsequence(result, route, isInFile[0] === true);
  }
  return result;
}

function addRoute(linted: Linted, { group, links }: ResolvedRoute): Linted {
  const findings = links
    .flatMap((link) => link.findings ?? [])
    .filter(
      (finding) =>
        !linted.findings.some(
          (other) => isSameFinding(finding, other) && finding.message === other.message,
        ),
    );
  const unreadable = links
    .filter(({ isUnreadable }) => isUnreadable)
    .map(({ text, advice, position }) => ({
      message: advice === undefined ? text : `${text}. ${advice}`,
      ...(position && { position }),
    }));
  return {
    ...linted,
    judged: Math.max(1, linted.judged),
    findings: [...findings, ...linted.findings],
    unjudged: [...(linted.unjudged ?? []), ...unreadable],
    routes: [...(linted.routes ?? []), { subject: group.subject, links: links.map(toRouteLink) }],
  };
}

async function addConsequence(
  linted: Linted,
  route: ResolvedRoute,
  isReportedHere: boolean,
): Promise<Linted> {
  const { subject } = route.group;
  const consequence = await findConsequence(route);
  const isAboutRoute = (other: { readonly subject: string }) =>
    other.subject.split(", ").some((name) => subject.split(", ").includes(name));
  const { survivals = [], scenarios = [] } = linted;
  const limited = survivals.map((item) =>
    isAboutRoute(item) ? limitSurvival(item, route, consequence) : item,
  );
  if (consequence === undefined) return { ...linted, survivals: limited };
  // The scenarios cannot show this failure: on Kubernetes they treat each election as its own cluster, and Compose has no scenarios.
  const [only, ...others] = limited.filter(isAboutRoute);
  const failover = { question: "failover", holds: false, detail: consequence.detail } as const;
  const answers = others.length === 0 ? (only?.answers.slice(1) ?? []) : [];
  const survival: Survival = { subject, answers: [failover, ...answers] };
  return {
    ...linted,
    survivals: [
      ...limited.filter((item) => !isAboutRoute(item)),
      ...(isReportedHere ? [survival] : []),
    ],
    scenarios: [
      ...scenarios.filter(
        (item) => !(isAboutRoute(item) && item.holds && item.scenario === failoverScenario),
      ),
      ...(isReportedHere && consequence.scenario ? [consequence.scenario] : []),
    ],
  };
}

function toRouteLink({ kind, status, text, position, advice }: ResolvedLink): RouteLink {
  return { kind, status, text, ...(position && { position }), ...(advice && { advice }) };
}
