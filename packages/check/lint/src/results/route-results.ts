import { breakLink, type Facts } from "@leaderlab/check-facts";
import {
  type Linted,
  linkRules,
  type NodeGroup,
  type ResolvedLink,
  type RouteLink,
  type SubjectTree,
  type Survival,
} from "@leaderlab/check-model";
import { classifyTables, latestRelease } from "@leaderlab/lnd-node/release";
import { describeTables, type TableKind } from "@leaderlab/lnd-timing";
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

type ScenarioResults = Required<Pick<Linted, "scenarios" | "survivals">>;

/**
 * Describes the file's routes, and downgrades scenario results that a broken or unknown route
 * undermines. Only one file reports a route, but it affects every file that defines one of its
 * nodes.
 */
export async function describeRoutes(facts: Facts, results: ScenarioResults) {
  const reported: JudgedRoute[] = [];
  let limited = results;
  for (const route of facts.nodeRoutes) {
    const judged = { ...route, links: route.links.map((link) => judgeLink(link, facts)) };
    const isReportedHere = facts.routes.includes(route);
    if (isReportedHere) reported.push(judged);
    limited = await applyRoute(limited, judged, isReportedHere, facts.subjects);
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
      takeover: describeTables(findSlowestTables(group)),
    })),
    unjudged: unreadable.map(({ kind, text, advice, position }) => ({
      rule: linkRules[kind],
      message: advice === undefined ? text : `${text}. ${advice}`,
      ...(position && { position }),
    })),
  };
}

/** Any node may be the successor, so one that is known to be slow decides, then an unknown one. */
function findSlowestTables({ nodes }: NodeGroup): TableKind {
  const kinds = nodes.map(({ effective }) =>
    effective?.database
      ? classifyTables({ ...effective.database, release: effective.release ?? latestRelease })
      : "unknown",
  );
  const slow = kinds.filter((kind) => kind !== "native-sql");
  return slow.find((kind) => kind !== "unknown") ?? slow[0] ?? "native-sql";
}

/** Runs the rules on a link. An error breaks it, and an assumption or unread value makes it unknown. */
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
  const isAssumed = link.kind !== "entry";
  if (status === "sound" && assumption !== undefined)
    return { ...link, status: "unknown", advice: assumption, isAssumed, violations };
  return { ...link, violations };
}

async function applyRoute(
  { scenarios, survivals }: ScenarioResults,
  route: JudgedRoute,
  isReportedHere: boolean,
  subjects: SubjectTree,
): Promise<ScenarioResults> {
  const { subject } = route.group;
  const consequence = await findConsequence(route);
  const isAboutRoute = (other: { readonly subject: string }) =>
    subjects.sharesOwner(other.subject, subject);

  const limited = survivals.map((item) =>
    isAboutRoute(item) ? limitSurvival(item, route, consequence) : item,
  );
  if (consequence === undefined) return { scenarios, survivals: limited };
  // The other scenarios assume a sound route, so replace their failover result with this failure.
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
      ...scenarios.filter((item) => !(isAboutRoute(item) && isPassedFailover(item))),
      ...(isReportedHere && consequence.scenario ? [consequence.scenario] : []),
    ],
  };
}

const isPassedFailover = ({ holds, demands }: ScenarioResults["scenarios"][number]) =>
  holds && demands.some(({ id }) => id === "pod-failover");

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
