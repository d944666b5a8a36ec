import type { Infrastructure, ResolvedLink } from "@leaderlab/check-model";

/** Leaves the entry unverified if a network plugin's own policy may block the route. */
export function applyOtherPolicies(link: ResolvedLink, { network }: Infrastructure): ResolvedLink {
  const [policy] = network?.otherPolicies ?? [];
  if (policy === undefined || link.kind !== "entry" || link.status !== "sound") return link;
  const reason = `${policy.name} may block the route. check cannot evaluate it, and so evaluates no network policy. Test the running cluster with a drill.`;
  const assumption = [link.assumption, reason].filter(Boolean).join(" ");
  return { ...link, assumption, position: policy.position };
}
