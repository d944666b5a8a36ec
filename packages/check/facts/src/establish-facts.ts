import { resolveDeployment } from "@leaderlab/check-launch";
import {
  type DeclaredNode,
  type Deployment,
  type EvaluatedCluster,
  findRestApi,
  formatImageVersion,
  getOwner,
  hasWatchdog,
  type ImageVersion,
  type JointFacts,
  joinDeployments,
  type LintSettings,
  listFlagErrors,
  lndPools,
  markLeaderProxies,
  type Notice,
  noObjects,
  type PoolFacts,
  type ResolvedRoute,
  SubjectTree,
} from "@leaderlab/check-model";
import {
  findPartitionOverlap,
  findShortestTtl,
  listSoundTimings,
  type NodeFacts,
  type PartitionFacts,
  readNodeFacts,
  type SoundTimings,
} from "./nodes/node-facts.ts";
import { listLndAddresses, markLndPools } from "./pools/lnd-addresses.ts";
import { observePools } from "./pools/pool-facts.ts";
import { buildTruthTable } from "./probes/build-truth-table.ts";
import { type ProbeFacts, toProbeFacts } from "./probes/probe-facts.ts";
import { type EvaluatedProbe, runProbes } from "./probes/run-probes.ts";
import { evaluateClusters } from "./rollouts/evaluate-clusters.ts";
import { locateMountedFiles } from "./route/mounted-files.ts";
import { resolveRoutes } from "./route/resolve-routes.ts";
import { type ComposeFacts, observeCompose } from "./starts/compose-facts.ts";
import { observeUnit, type UnitFacts } from "./starts/unit-facts.ts";

/** Everything that is known about one file's deployment. Rules read it, and run nothing themselves. */
export interface Facts {
  readonly deployment: Deployment;
  readonly subjects: SubjectTree;
  readonly settings: LintSettings;
  /** The deployment of the YAML file that this file is embedded in. */
  readonly outer: Deployment | undefined;
  /** The objects, routes and clusters of all files that are checked together with this one. */
  readonly joint: Required<JointFacts>;
  /** The routes to any of this file's nodes. */
  readonly nodeRoutes: readonly ResolvedRoute[];
  /** The routes whose first node this file defines. Each is reported with one file only. */
  readonly routes: readonly ResolvedRoute[];
  readonly clusters: readonly EvaluatedCluster[];
  readonly probes: readonly ProbeFacts[];
  readonly nodes: readonly NodeFacts[];
  readonly soundTimings: readonly SoundTimings[];
  /** The shortest session TTL of the nodes that are checked with this file, or else lnd's default. */
  readonly ttlSeconds: number;
  readonly partition: PartitionFacts | undefined;
  readonly compose: ComposeFacts | undefined;
  readonly unit: UnitFacts | undefined;
  /** This file's pools that point at lnd. The pools of mounted proxies are in `routes`. */
  readonly pools: readonly PoolFacts[];
}

/** Resolves a deployment's nodes and routes, and simulates its probes, starts, rollouts and pools. */
export async function establishFacts(
  declared: Deployment,
  settings: LintSettings,
  outer?: Deployment,
): Promise<Facts> {
  const { hostNode, leaderPorts } = settings.together ?? {};
  const starters = hostNode ? [hostNode] : listOuterNodes(outer, settings);
  const resolved = await resolveDeployment(markLeaderProxies(declared, leaderPorts), {
    ...settings,
    inheritedVersion: findCommonVersion(starters),
  });
  const deployment = withKnownPools(withHostNode(resolved, hostNode), outer, settings);
  const { kubernetes, project, unit, pools = [], nodes: lndNodes = [] } = deployment;
  const probes = await runProbes(deployment, settings);
  const together = (kubernetes ?? hostNode) && settings.together;
  const joint = {
    routes: [],
    mounted: [],
    repeatedIds: [],
    leaderPorts: [],
    unjudged: settings.together?.unjudged ?? [],
    hostNode,
    ...(together ?? (await establishJointFacts(deployment, probes, settings))),
  };
  const nodes = lndNodes.map((node) =>
    readNodeFacts(inheritGuard(node, starters), settings.etcdLatencyMs),
  );
  // The flags of a node next to an embedded lnd.conf can override its timings.
  const soundTimings = outer?.nodes?.length ? [] : listSoundTimings(nodes);
  const listTables = () =>
    probes
      .flatMap(({ parts }) => parts.filter(({ isAboutLnd }) => isAboutLnd))
      .flatMap((part) => buildTruthTable(part) ?? []);
  const nodeFiles = new Set(lndNodes.map(({ launch }) => launch?.position.file));
  // On a plain host, `joint.routes` already contains only this file's route.
  const isInThisFile = ({ launch }: DeclaredNode) =>
    hostNode !== undefined || nodeFiles.has(launch?.position.file);
  const workloadFiles = new Set<string | undefined>(
    kubernetes?.workloads.map(({ position }) => position.file),
  );
  const routedNodes = joint.routes.flatMap(({ group }) => group.nodes);
  const nearbyNodes = [...lndNodes, ...(outer?.nodes ?? []), ...routedNodes];
  const restApi = findRestApi(nearbyNodes) ?? settings.restApi;
  return {
    deployment,
    subjects: new SubjectTree(deployment, [
      ...joint.routes.map(({ group }) => [...new Set(group.nodes.map(getOwner))]),
      ...joint.clusters.map(({ cluster }) => cluster.workloads.map(({ name }) => name)),
    ]),
    settings,
    outer,
    joint,
    nodeRoutes: joint.routes.filter(({ group }) => group.nodes.some(isInThisFile)),
    routes: joint.routes.filter(({ group }) => group.nodes.slice(0, 1).some(isInThisFile)),
    clusters: joint.clusters.filter(({ cluster }) =>
      workloadFiles.has(cluster.workloads[0]?.position.file),
    ),
    probes: toProbeFacts(probes, joint.routes),
    nodes,
    soundTimings,
    ttlSeconds: findShortestTtl([...nearbyNodes, ...(hostNode ? [hostNode] : [])]),
    partition: findPartitionOverlap(soundTimings),
    compose: project && (await observeCompose(project, listTables())),
    unit: unit && (await observeUnit(unit, listTables())),
    pools: await observePools(lndPools(pools), lndNodes[0]?.entries ?? [], restApi),
  };
}

/** Marks the pools that lead to a node of this file, of the file around it, or of another checked file. */
function withKnownPools(
  deployment: Deployment,
  outer: Deployment | undefined,
  { lndAddresses = [] }: LintSettings,
): Deployment {
  if (!deployment.pools?.length) return deployment;
  const own = listLndAddresses([outer ?? deployment]);
  return { ...deployment, pools: markLndPools(deployment.pools, [...own, ...lndAddresses]) };
}

/** Lists the nodes that may load an embedded file: those of its manifest, or else of all checked files. */
function listOuterNodes(outer: Deployment | undefined, { together }: LintSettings) {
  if (outer === undefined) return [];
  if (outer.nodes?.length) return outer.nodes;
  return together?.routes?.flatMap(({ group }) => group.nodes) ?? [];
}

/** Returns the version of lnd that all of some nodes have. */
function findCommonVersion(nodes: readonly DeclaredNode[]): ImageVersion | undefined {
  const versions = nodes.map(({ effective }) => effective?.version);
  const names = new Set(versions.map((version) => version && formatImageVersion(version)));
  return names.size === 1 ? versions[0] : undefined;
}

/** Puts an lnd.conf under the watchdog, if all nodes that may load it run under one. */
function inheritGuard(node: DeclaredNode, starters: readonly DeclaredNode[]): DeclaredNode {
  const guard = starters.every(hasWatchdog) ? starters[0]?.effective?.guard : undefined;
  if (node.isFile !== true || node.effective === undefined || guard === undefined) return node;
  return { ...node, effective: { ...node.effective, guard } };
}

/** Completes a systemd unit with an lnd.conf from elsewhere in the checked folder. */
function withHostNode(deployment: Deployment, node: DeclaredNode | undefined): Deployment {
  const { unit, nodes = [], notices, unjudged = [] } = deployment;
  if (unit === undefined || node?.effective === undefined) return deployment;
  const { election, flags, unverified, replicas } = node.effective;
  // The unit alone left these parts unverified, but its lnd.conf settles them.
  const resolved = (nodes[0]?.effective?.unverified ?? []).filter(
    (part) => !unverified.some(({ message }) => message === part.message),
  );
  const isUnresolved = (notice: Notice) =>
    !resolved.some(({ message }) => message === notice.message);
  const completeNode = (unitNode: DeclaredNode): DeclaredNode => {
    // With `asCluster`, the lnd.conf has no election of its own, so its options are checked here.
    const entries = replicas.length === 0 ? node.entries : unitNode.entries;
    // A host's EnvironmentFile may set a flag to a value that lnd rejects.
    const effective =
      unitNode.effective?.configErrors.length === 0
        ? { ...unitNode.effective, configErrors: listFlagErrors(node) }
        : unitNode.effective;
    return { ...unitNode, entries, ...(effective && { effective }) };
  };
  return {
    ...deployment,
    nodes: nodes.map(completeNode),
    unit: { ...unit, election, lndFlags: flags },
    notices: notices.filter(isUnresolved),
    unjudged: unjudged.filter(isUnresolved),
  };
}

/**
 * Simulates several files as one deployment, because a cluster is often spread over them. The
 * result is passed to each file as `settings.together`.
 */
export async function simulateJointDeployment(
  deployments: readonly Deployment[],
  settings: LintSettings,
): Promise<JointFacts | undefined> {
  const deployment = await resolveDeployment(joinDeployments(deployments), settings);
  if (deployment.kubernetes === undefined) return undefined;
  return establishJointFacts(deployment, await runProbes(deployment, settings), settings);
}

async function establishJointFacts(
  deployment: Deployment,
  probes: readonly EvaluatedProbe[],
  settings: LintSettings,
): Promise<JointFacts> {
  const results = new Map(probes.map(({ declared, last }) => [declared, last]));
  const routes = await resolveRoutes(deployment, results);
  const clusters = await evaluateClusters(
    deployment.kubernetes ?? noObjects,
    results,
    settings,
    routes,
  );
  return { ...clusters, routes, mounted: locateMountedFiles(deployment) };
}
