import { toNodeFlags } from "../harness/lab/node-flags.ts";
import type { EvaluatedObjects } from "../model/cluster/evaluated-cluster.ts";
import type { Deployment } from "../model/deployment/deployment.ts";
import { joinDeployments } from "../model/deployment/join-deployments.ts";
import type { ParsedProbe } from "../model/deployment/read-probe.ts";
import type { Linted, LintSettings } from "../model/file-kind.ts";
import { lintPools } from "./lint-pools.ts";
import { lintProbes } from "./probes/lint-probes.ts";
import type { ProbeResults } from "./probes/probe-results.ts";
import { relaxStandbyRules } from "./relax-standby-rules.ts";
import { evaluateClusters, selectRolloutResults } from "./rollouts/evaluate-clusters.ts";
import { addStartupResults } from "./starts/startup-results.ts";

/** Runs a deployment's probes against simulated nodes, and applies all rules. */
export async function lintDeployment(
  deployment: Deployment,
  settings: LintSettings,
): Promise<Linted> {
  const probeResults = new Map<ParsedProbe, ProbeResults>();
  const probeLint = await lintProbes(deployment, settings, probeResults);
  const { kubernetes } = deployment;
  const clusters =
    kubernetes &&
    (settings.together ?? (await evaluateClusters(kubernetes, probeResults, settings)));
  const relaxed = relaxStandbyRules(probeLint, deployment, clusters?.objects);
  const linted = addRolloutResults(
    deployment,
    await addStartupResults(deployment, relaxed),
    clusters,
  );
  const { pools, nodes: lnds = [] } = deployment;
  if (pools === undefined) return linted;
  const flags = toNodeFlags(lnds[0]?.entries ?? []);
  const {
    findings,
    notices,
    unjudged = [],
    judged,
    nodes,
  } = await lintPools(pools, settings, flags);
  return {
    ...linted,
    findings: [...linted.findings, ...findings],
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
  const jointDeployment = joinDeployments(deployments);
  if (jointDeployment.kubernetes === undefined) return undefined;
  const probeResults = new Map<ParsedProbe, ProbeResults>();
  await lintProbes(jointDeployment, settings, probeResults);
  return evaluateClusters(jointDeployment.kubernetes, probeResults, settings);
}
