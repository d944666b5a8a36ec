import { establishFacts, type Facts } from "@leaderlab/check-facts";
import {
  type DeclaredNode,
  type Deployment,
  enablesElection,
  findClusterGuard,
  findLastEntry,
  formatImageVersion,
  type Linted,
  type LintSettings,
  type LndSettings,
  type Notice,
  type RuleId,
  type Unjudged,
} from "@leaderlab/check-model";
import { hasUnknownRelease } from "@leaderlab/check-model/release";
import { latestRelease } from "@leaderlab/lnd-node/release";
import type { Violation } from "../rules/rule.ts";
import { runRules } from "../rules/run-rules.ts";
import { isUnjudged, toUnjudged } from "../rules/to-finding.ts";
import { describeClusters } from "./cluster-results.ts";
import { listUnverifiedFences } from "./fence-results.ts";
import { describePools } from "./pool-results.ts";
import { describeProbes } from "./probe-tables.ts";
import { describeRoutes } from "./route-results.ts";
import { describeStarts } from "./start-results.ts";

/** The results for one deployment, before its violations are formatted as findings. */
export interface Analysis extends Omit<Linted, "findings"> {
  readonly facts: Facts;
  readonly violations: readonly Violation[];
}

/**
 * Establishes the facts about a deployment, runs the rules over them, and collects the evidence.
 * `outer` is the deployment of the file that embeds this one.
 */
export async function analyzeDeployment(
  declared: Deployment,
  settings: LintSettings,
  outer?: Deployment,
): Promise<Analysis> {
  const facts = await establishFacts(declared, settings, outer);
  const matched = runRules(facts);
  const violations = matched.filter((match) => !isUnjudged(match));
  const { notices, unjudged = [], nodes = [] } = facts.deployment;
  const probes = describeProbes(facts, violations);
  const starts = describeStarts(facts, violations);
  const clusters = describeClusters(facts, violations);
  const pools = describePools(facts);
  const { routes, survivals, ...routed } = await describeRoutes(facts, clusters);
  const judged =
    probes.judged + nodes.filter(isJudgedNode).length + starts.judged + clusters.judged;
  const elections = nodes.flatMap(({ effective }) => effective?.election ?? []);
  const isSingleNode = elections.length > 0 && elections.every((election) => election === "no");
  return {
    ...probes,
    facts,
    violations,
    // A route is evidence even if none of its nodes has an election.
    judged: (judged || routes.length) + pools.judged,
    notices: [
      ...notices,
      ...probes.notices,
      ...clusters.notices,
      ...listPostgresNotices(nodes, settings.etcdLatencyMs),
      ...listUnverifiedFences(facts),
      ...pools.notices,
    ],
    unjudged: [
      ...withRule(listUnknownReleases(nodes), "START006"),
      ...withRule(unjudged, "ROUTE003"),
      ...withRule(probes.unjudged, "PROBE020"),
      ...withRule(clusters.unjudged, "ROLLOUT002"),
      ...withRule(starts.unjudged, "START003"),
      ...routed.unjudged,
      ...(facts.joint.unjudged ?? []),
      ...withRule(pools.unjudged, "PROXY001"),
      ...matched.filter(isUnjudged).map(toUnjudged),
    ],
    scenarios: [...starts.scenarios, ...routed.scenarios],
    survivals,
    mounted: facts.joint.mounted,
    nodes: pools.nodes,
    ...(routes.length > 0 && { routes }),
    ...(isSingleNode && { isSingleNode }),
  };
}

const withRule = (parts: readonly Unjudged[], rule: RuleId) =>
  parts.map((part) => ({ rule, ...part }));

/** Returns one notice for each version in an image that leaderlab does not know. */
function listUnknownReleases(nodes: readonly DeclaredNode[]): readonly Unjudged[] {
  const notices = new Map<string, Unjudged>();
  for (const { effective, launch } of nodes) {
    // An lnd.conf has the version of a node that is reported itself.
    if (!launch?.image || !effective?.version || !hasUnknownRelease(effective)) continue;
    const version = formatImageVersion(effective.version);
    const message = `what depends on the release, such as options and exit codes, because leaderlab does not know lnd ${version}: upgrade leaderlab, or pass --lnd-version with a release that behaves alike, up to ${latestRelease.version}`;
    if (!notices.has(version)) notices.set(version, { message, position: launch.position });
  }
  return [...notices.values()];
}

function isJudgedNode({ isFile, entries, effective }: DeclaredNode): boolean {
  return isFile === true
    ? entries.length > 0
    : enablesElection(entries) || effective?.election === "no";
}

/**
 * Returns a notice if a node uses Postgres and etcd has latency. Without the watchdog, rollouts are
 * simulated with the data in etcd, so their times would be too long.
 */
function listPostgresNotices(nodes: readonly LndSettings[], etcdLatencyMs = 0): readonly Notice[] {
  if (etcdLatencyMs === 0) return [];
  const entry = nodes
    .filter((node) => enablesElection(node.entries) && !findClusterGuard([node])?.fence)
    .map(({ entries }) => findLastEntry(entries, "db.backend"))
    .find((backend) => backend?.value === "postgres");
  const message =
    "rollout times with Postgres and a distant etcd, because check simulates rollouts with lnd's data in etcd: run leaderlab timing for the time of a failover";
  return entry === undefined ? [] : [{ message, position: entry.position }];
}
