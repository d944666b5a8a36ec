import { toNodeFlags } from "../harness/lab/node-flags.ts";
import { resolveDeployment } from "../harness/launch/resolve-deployment.ts";
import type { EvaluatedObjects } from "../model/cluster/evaluated-cluster.ts";
import type { Deployment } from "../model/deployment/deployment.ts";
import { joinDeployments } from "../model/deployment/join-deployments.ts";
import type { ParsedProbe } from "../model/deployment/read-probe.ts";
import type { Linted, LintSettings } from "../model/file-kind.ts";
import { completeAdvice } from "./complete-advice.ts";
import { lintPools } from "./lint-pools.ts";
import { fitCommands } from "./probes/fit-commands.ts";
import { lintProbes } from "./probes/lint-probes.ts";
import type { ProbeResults } from "./probes/probe-results.ts";
import { relaxStandbyRules } from "./relax-standby-rules.ts";
import {
  evaluateClusters,
  findUnsimulatedClusters,
  selectRolloutResults,
} from "./rollouts/evaluate-clusters.ts";
import { locateMountedFiles } from "./route/mounted-files.ts";
import { resolveRoutes } from "./route/resolve-routes.ts";
import { addRouteResults } from "./route/route-results.ts";
import { findStartDeadlocks, suggestProbe } from "./starts/lint-pods.ts";
import { addStartupResults } from "./starts/startup-results.ts";

/** Runs a deployment's probes against simulated nodes, and applies all rules. */
export async function lintDeployment(
  declared: Deployment,
  settings: LintSettings,
): Promise<Linted> {
  const deployment = await resolveDeployment(declared, settings);
  const probeResults = new Map<ParsedProbe, ProbeResults>();
  const probeLint = await lintProbes(deployment, settings, probeResults);
  const { kubernetes } = deployment;
  const together = kubernetes && settings.together;
  const routes = together?.routes ?? (await resolveRoutes(deployment, { settings, probeResults }));
  const clusters =
    kubernetes &&
    (together ?? (await evaluateClusters(kubernetes, probeResults, settings, routes)));
  const findings = [
    ...probeLint.findings,
    ...findStartDeadlocks(deployment, clusters?.objects.services ?? [], probeResults),
    ...suggestProbe(deployment),
  ];
  const elections = (deployment.nodes ?? []).flatMap(({ effective }) => effective?.election ?? []);
  const isSingleNode = elections.length > 0 && elections.every((election) => election === "no");
  const relaxed = relaxStandbyRules(
    { ...probeLint, findings, ...(isSingleNode && { isSingleNode }) },
    deployment,
    routes,
  );
  const routed = await addRouteResults(
    addRolloutResults(deployment, await addStartupResults(deployment, relaxed), clusters),
    deployment,
    routes,
  );
  const mounted = together?.mounted ?? locateMountedFiles(deployment);
  const advised = completeAdvice(routed, deployment, clusters?.clusters);
  const linted = { ...fitCommands(advised, deployment, probeResults, settings.contract), mounted };
  const { pools, nodes: lnds = [] } = deployment;
  if (pools === undefined) return linted;
  const flags = toNodeFlags(lnds[0]?.entries ?? []);
  const {
    findings: poolFindings,
    notices,
    unjudged = [],
    judged,
    nodes,
  } = await lintPools(pools, settings, flags);
  return {
    ...linted,
    findings: [...linted.findings, ...poolFindings],
    notices: [...linted.notices, ...notices],
    unjudged: [...(linted.unjudged ?? []), ...unjudged],
    judged: linted.judged + judged,
    nodes,
  };
}

/** Adds the results of simulating the deployment's Kubernetes clusters. */
function addRolloutResults(
  deployment: Deployment,
  linted: Linted,
  clusters: EvaluatedObjects | undefined,
): Linted {
  if (clusters === undefined) return linted;
  const rollouts = selectRolloutResults(deployment, clusters);
  return {
    ...linted,
    ...rollouts,
    judged: linted.judged + rollouts.judged,
    unjudged: [...(linted.unjudged ?? []), ...findUnsimulatedClusters(deployment, clusters)],
    findings: [...linted.findings, ...rollouts.findings],
    scenarios: [...(linted.scenarios ?? []), ...rollouts.scenarios],
  };
}

/**
 * Simulates the clusters of several files as one deployment, because a cluster's Service,
 * disruption budget and configuration are often in separate files. The result is passed to each
 * file as `settings.together`.
 */
export async function simulateJointDeployment(
  deployments: readonly Deployment[],
  settings: LintSettings,
): Promise<EvaluatedObjects | undefined> {
  const jointDeployment = await resolveDeployment(joinDeployments(deployments), settings);
  if (jointDeployment.kubernetes === undefined) return undefined;
  const probeResults = new Map<ParsedProbe, ProbeResults>();
  await lintProbes(jointDeployment, settings, probeResults);
  const routes = await resolveRoutes(jointDeployment, { settings, probeResults });
  return {
    ...(await evaluateClusters(jointDeployment.kubernetes, probeResults, settings, routes)),
    routes,
    mounted: locateMountedFiles(jointDeployment),
  };
}
