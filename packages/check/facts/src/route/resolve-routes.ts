import type {
  Deployment,
  NodeGroup,
  Position,
  ProxiedPool,
  ResolvedLink,
  ResolvedRoute,
} from "@leaderlab/check-model";
import type { ResultsByProbe } from "../probes/probe-results.ts";
import { resolveHostEntry } from "./entry/host-entry.ts";
import { createTopology } from "./entry/topology.ts";
import { resolveEntryLinks } from "./entry-links.ts";
import { listMembers } from "./members.ts";
import { groupNodes } from "./node-groups.ts";
import { addNodeLinks } from "./node-links.ts";
import { listNodeBlocks } from "./policies/node-policies.ts";
import { listPolicyLinks } from "./policies/policy-links.ts";

/** Resolves the route of each cluster in a deployment whose nodes have their effective configuration. */
export async function resolveRoutes(
  deployment: Deployment,
  probeResults: ResultsByProbe,
): Promise<readonly ResolvedRoute[]> {
  const groups = groupNodes(deployment);
  const { infrastructure } = deployment;
  if (infrastructure === undefined) return groups.map((group) => resolveHostRoute(group));
  const routes: ResolvedRoute[] = [];
  for (const group of groups) {
    const { links, blocks, access, ...entry } = await resolveEntryLinks(
      group,
      deployment,
      probeResults,
    );
    const [host] = createTopology(group, deployment).nodes.keys();
    const nodeBlocks = listNodeBlocks(listMembers(group.nodes, infrastructure), infrastructure);
    const allLinks = [
      ...addNodeLinks(links, group, deployment, access),
      ...listPolicyLinks(infrastructure, [...blocks, ...nodeBlocks]),
    ];
    routes.push({ ...entry, group, links: anchorLinks(allLinks, host?.position) });
  }
  return routes;
}

/** The other files in the check, for nodes that run on plain hosts. */
export interface HostContext {
  readonly proxies: readonly Deployment[];
  /** The pools of the systemd units that run `leaderlab proxy`. */
  readonly leaderPools?: readonly ProxiedPool[];
  readonly hasEtcdCluster: boolean;
}

/** Resolves the route of nodes on plain hosts. It is partial, because their addresses are unknown. */
export function resolveHostRoute(
  group: NodeGroup,
  anchor = group.nodes[0]?.launch?.position,
  { proxies, leaderPools = [], hasEtcdCluster }: HostContext = {
    proxies: [],
    hasEtcdCluster: false,
  },
): ResolvedRoute {
  const entryLinks = resolveHostEntry(group.nodes, proxies, leaderPools);
  const links = addNodeLinks(entryLinks, group, {}).map((link) => {
    const dialsEtcd = link.kind === "election" || link.kind === "database";
    if (!hasEtcdCluster || !dialsEtcd || link.needsEtcdCluster !== true) return link;
    const { advice: _advice, ...rest } = link;
    const assumption = "The files set up an etcd cluster, but do not show that the nodes dial it.";
    return { ...rest, status: "sound" as const, assumption };
  });
  return { group, links: anchorLinks(links, anchor), isPartial: true };
}

/**
 * Moves each unverified link to `anchor`: the head of the nodes' workload, service or lnd.conf. A user
 * vouches for a link with a comment at its position. An option's own line would not do, because the
 * comment would also silence a later mistake in that option, and the line may be inside a string.
 * An entry link that already has a position keeps it.
 */
function anchorLinks(
  links: readonly ResolvedLink[],
  anchor: Position | undefined,
): readonly ResolvedLink[] {
  return links.map((link) => {
    const isUnverified =
      link.status === "unknown" || (link.status === "sound" && link.assumption !== undefined);
    const hasOwnLine = link.kind === "entry" && link.position !== undefined;
    return anchor && isUnverified && !hasOwnLine ? { ...link, position: anchor } : link;
  });
}
