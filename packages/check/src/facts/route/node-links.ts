import type { Deployment } from "../../model/deployment/deployment.ts";
import type { ClientAccess, NodeGroup, ResolvedLink } from "../../model/route/resolved-route.ts";
import { resolveCertificateLink } from "./certificate-link.ts";
import { resolveDatabaseLink } from "./database-link.ts";
import { resolveElectionLink } from "./election-link.ts";
import { listMembers } from "./members.ts";
import { applyNodePolicies } from "./policies/node-policies.ts";
import { resolveUnlockLink } from "./unlock-link.ts";

/** Completes a route's entry links with those from the election to the certificate. */
export function addNodeLinks(
  entryLinks: readonly ResolvedLink[],
  { nodes }: NodeGroup,
  { surroundings }: Pick<Deployment, "surroundings">,
  access?: ClientAccess,
): readonly ResolvedLink[] {
  const [first, ...rest] = listMembers(nodes, surroundings);
  if (first === undefined) return entryLinks;
  const members = [first, ...rest] as const;
  return [
    ...entryLinks,
    applyNodePolicies(resolveElectionLink(members, surroundings), members, surroundings),
    applyNodePolicies(resolveDatabaseLink(members, surroundings), members, surroundings),
    resolveUnlockLink(members, surroundings),
    resolveCertificateLink(members, surroundings, access),
  ];
}
