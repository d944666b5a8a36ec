import {
  type DeclaredNode,
  type Deployment,
  getOwner,
  isOfficialImage,
  type LintSettings,
  type LndSettings,
  type Notice,
  type ParsedContainer,
} from "@leaderlab/check-model";
import { type ResolveSettings, resolveNode } from "./resolve-node.ts";

/**
 * Replaces each node of a deployment with its effective configuration, and derives from it which
 * workloads, services and probes have standbys.
 */
export async function resolveDeployment(
  deployment: Deployment,
  settings: ResolveSettings,
): Promise<Deployment> {
  const { kubernetes, project, unit } = deployment;
  const resolved = new Map<DeclaredNode, DeclaredNode>();
  for (const node of deployment.nodes ?? []) resolved.set(node, await resolveNode(node, settings));
  const nodes = [...resolved.values()];
  const launched = nodes.filter(({ effective }) => effective !== undefined);
  const isCluster = ({ effective, nodes: count = 1 }: DeclaredNode) =>
    effective?.election === "yes" || (effective?.election === "unknown" && count > 1);
  const clustered = launched.filter(isCluster);
  const unread = launched.filter((node) => !isCluster(node)).flatMap(listUnreadSources);
  const workloads = kubernetes?.workloads.map((workload) => {
    const lndNodes = workload.lndNodes.map((node) => resolved.get(node) ?? node);
    return { ...workload, lndNodes, replicas: lndNodes[0]?.nodes ?? workload.replicas };
  });
  const services = project?.services.map((service) => {
    const node = launched.find(({ subject }) => subject === `service ${service.name}`);
    if (node?.effective === undefined) return service;
    const { election, electionKey, flags } = node.effective;
    const isAssumed = election === "unknown" && node.launch?.looksClustered === true;
    return {
      ...service,
      electionKey,
      election: isAssumed ? ("yes" as const) : election,
      lndFlags: flags,
    };
  });
  const effective = launched[0]?.effective;
  return {
    ...deployment,
    nodes,
    containers: deployment.containers.map((container) =>
      resolveStandbys(container, launched, settings),
    ),
    notices: [...deployment.notices, ...unread, ...listDoubtfulElections(launched, unread)],
    unjudged: [
      ...(deployment.unjudged ?? []),
      ...clustered.flatMap((node) => node.effective?.unverified ?? []),
    ],
    ...(kubernetes && workloads && { kubernetes: { ...kubernetes, workloads } }),
    ...(services && { project: { services } }),
    ...(unit &&
      effective && { unit: { ...unit, election: effective.election, lndFlags: effective.flags } }),
  };
}

/**
 * Lists the unread configuration sources of a node that appears to have no leader election. Those
 * that could enable it are tagged with ROUTE003.
 */
function listUnreadSources({ effective, launch, isFile }: DeclaredNode): readonly Notice[] {
  const { unverified = [], unreadOptionSources = [], replicas = [] } = effective ?? {};
  const isContainer = launch?.image !== undefined || replicas[0]?.env.has("HOSTNAME") === true;
  const rule = "ROUTE003";
  const message =
    "the entrypoint of lnd's image was not read, and may switch the election on: set the container's entrypoint or command";
  const hasUnreadEntrypoint =
    launch?.isPartial === true && isFile !== true && isContainer && !isOfficialImage(launch.image);
  return [
    ...unverified.map(
      (notice): Notice => (unreadOptionSources.includes(notice) ? { ...notice, rule } : notice),
    ),
    ...(hasUnreadEntrypoint ? [{ message, position: launch.position, rule } as const] : []),
  ];
}

/**
 * Returns a notice for each node that may be part of a cluster, unless another notice already names
 * what was not read. A single node without any options is assumed to be standalone.
 */
function listDoubtfulElections(
  nodes: readonly DeclaredNode[],
  unread: readonly Notice[],
): readonly Notice[] {
  const doubtful = nodes.filter(({ effective }) => effective?.electionDoubt !== undefined);
  const replicas = doubtful.reduce((sum, { nodes: count = 1 }) => sum + count, 0);
  return doubtful.flatMap((node): readonly Notice[] => {
    const { effective, launch } = node;
    const isUnfinished = effective?.electionDoubt === "unfinished";
    const isReported =
      effective?.unreadOptionSources.length !== 0 ||
      unread.some(({ position }) => position === launch?.position);
    if (launch === undefined || isReported || (!isUnfinished && replicas < 2)) return [];
    const cause = isUnfinished
      ? "what writes its lnd.conf could not be followed to the end"
      : "its lnd.conf is not in the checked files";
    const message = `whether ${getOwner(node)} is part of a cluster, because ${cause}: check a copy that mounts the finished lnd.conf`;
    return [{ message, position: launch.position, rule: "ROUTE003" }];
  });
}

/** Returns the node that a container's probes query: its own, the one in its pod, or the only one. */
export function findProbedNode<Node extends LndSettings>(
  { name, owner = name }: Pick<ParsedContainer, "name" | "owner">,
  nodes: readonly Node[],
): Node | undefined {
  return (
    nodes.find(({ subject }) => subject === name) ??
    nodes.find((node) => getOwner(node) === owner) ??
    (nodes.length === 1 ? nodes[0] : undefined)
  );
}

function resolveStandbys(
  { standbys, ...container }: ParsedContainer,
  nodes: readonly DeclaredNode[],
  { asCluster, isSingleNode = false }: Pick<LintSettings, "asCluster" | "isSingleNode">,
): ParsedContainer {
  if (asCluster !== undefined) return container;
  const node = findProbedNode(container, nodes);
  const candidates = node === undefined ? nodes : [node];
  const hasNoStandbys =
    candidates.length === 0
      ? isSingleNode || standbys === "none"
      : candidates.every(({ effective }) => effective?.election === "no");
  return hasNoStandbys ? { ...container, standbys: "none" } : container;
}
