import type { ClientAccess, Deployment, NodeGroup, ResolvedLink } from "@leaderlab/check-model";
import { resolveCertificateLink } from "./certificates/certificate-link.ts";
import { resolveDatabaseLink } from "./database-link.ts";
import { resolveElectionLink } from "./election-link.ts";
import { listMembers } from "./members.ts";
import { applyNodePolicies } from "./policies/node-policies.ts";
import { resolveUnlockLink } from "./unlock-link.ts";

/** Appends the election, database, unlock and certificate links to a route's entry links. */
export function addNodeLinks(
  entryLinks: readonly ResolvedLink[],
  { nodes }: NodeGroup,
  { infrastructure }: Pick<Deployment, "infrastructure">,
  access?: ClientAccess,
): readonly ResolvedLink[] {
  const [first, ...rest] = listMembers(nodes, infrastructure);
  if (first === undefined) return entryLinks;
  const members = [first, ...rest] as const;
  return [
    ...entryLinks,
    applyNodePolicies(resolveElectionLink(members, infrastructure), members, infrastructure),
    applyNodePolicies(resolveDatabaseLink(members, infrastructure), members, infrastructure),
    resolveUnlockLink(members, infrastructure),
    resolveCertificateLink(members, infrastructure, access),
  ];
}
