import type { Deployment } from "../../model/deployment/deployment.ts";
import type { ResolvedRoute } from "../../model/route/resolved-route.ts";
import type { ResultsByProbe } from "../probes/probe-results.ts";
import { resolveEntryLinks } from "./entry-links.ts";
import { groupNodes } from "./node-groups.ts";
import { addNodeLinks } from "./node-links.ts";

/** Resolves the route of each cluster in a deployment whose nodes have their effective configuration. */
export async function resolveRoutes(
  deployment: Deployment,
  probeResults: ResultsByProbe,
): Promise<readonly ResolvedRoute[]> {
  const routes: ResolvedRoute[] = [];
  for (const group of groupNodes(deployment)) {
    const entryLinks = await resolveEntryLinks(group, deployment, probeResults);
    routes.push({ group, links: addNodeLinks(entryLinks, group, deployment) });
  }
  return routes;
}
