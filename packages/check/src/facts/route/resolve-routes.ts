import type { Deployment } from "../../model/deployment/deployment.ts";
import type { NodeGroup, ResolvedRoute } from "../../model/route/resolved-route.ts";
import type { ResultsByProbe } from "../probes/probe-results.ts";
import { unknownLink } from "./create-link.ts";
import { resolveEntryLinks } from "./entry-links.ts";
import { groupNodes } from "./node-groups.ts";
import { addNodeLinks } from "./node-links.ts";

/** Resolves the route of each cluster in a deployment whose nodes have their effective configuration. */
export async function resolveRoutes(
  deployment: Deployment,
  probeResults: ResultsByProbe,
): Promise<readonly ResolvedRoute[]> {
  const groups = groupNodes(deployment);
  if (deployment.surroundings === undefined) return groups.map(resolveHostRoute);
  const routes: ResolvedRoute[] = [];
  for (const group of groups) {
    const entryLinks = await resolveEntryLinks(group, deployment, probeResults);
    routes.push({ group, links: addNodeLinks(entryLinks, group, deployment) });
  }
  return routes;
}

/** Resolves the links between nodes on plain hosts. Their files do not say which address is which host. */
export function resolveHostRoute(group: NodeGroup): ResolvedRoute {
  const advice =
    "On plain hosts, a proxy's addresses and ports are not compared with those of the nodes.";
  const entry = unknownLink("entry", "how clients reach them", advice, undefined);
  return { group, links: addNodeLinks([entry], group, {}), isPartial: true };
}
