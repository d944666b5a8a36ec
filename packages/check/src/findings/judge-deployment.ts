import type { JudgedObjects } from "../model/cluster/judged-cluster.ts";
import type { Deployment } from "../model/deployment/deployment.ts";
import { joinDeployments } from "../model/deployment/join-deployments.ts";
import type { ReadProbe } from "../model/deployment/read-probe.ts";
import type { Linted, LintSettings } from "../model/file-kind.ts";
import { toNodeFlags } from "../play/lab/node-flags.ts";
import { judgePools } from "./judge-pool.ts";
import { lintProbes } from "./probes/lint-probes.ts";
import type { PlayedProbe } from "./probes/played-probe.ts";
import { judgeClusters, judgeRollouts } from "./rollouts/judge-rollouts.ts";
import { withStarts } from "./starts/judge-starts.ts";
import { withoutStandbys } from "./without-standbys.ts";

/** Runs a deployment's probes against simulated nodes, and applies all rules. */
export async function judgeDeployment(
  deployment: Deployment,
  settings: LintSettings,
): Promise<Linted> {
  const played = new Map<ReadProbe, PlayedProbe>();
  const read = await lintProbes(deployment, settings, played);
  const { kubernetes } = deployment;
  const clusters =
    kubernetes && (settings.together ?? (await judgeClusters(kubernetes, played, settings)));
  const probed = withoutStandbys(read, deployment, clusters?.objects);
  const linted = withRollouts(deployment, await withStarts(deployment, probed), clusters);
  const { pools, nodes: lnds = [] } = deployment;
  if (pools === undefined) return linted;
  const flags = toNodeFlags(lnds[0]?.entries ?? []);
  const {
    findings,
    notices,
    unjudged = [],
    judged,
    nodes,
  } = await judgePools(pools, settings, flags);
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
function withRollouts(
  deployment: Deployment,
  linted: Linted,
  clusters: JudgedObjects | undefined,
): Linted {
  if (clusters === undefined) return linted;
  const rollouts = judgeRollouts(deployment, clusters);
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
export async function judgeTogether(
  deployments: readonly Deployment[],
  settings: LintSettings,
): Promise<JudgedObjects | undefined> {
  const whole = joinDeployments(deployments);
  if (whole.kubernetes === undefined) return undefined;
  const played = new Map<ReadProbe, PlayedProbe>();
  await lintProbes(whole, settings, played);
  return judgeClusters(whole.kubernetes, played, settings);
}
