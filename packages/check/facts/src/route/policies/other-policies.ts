import type { Infrastructure, ResolvedLink } from "@leaderlab/check-model";
import { unknownLink } from "../create-link.ts";

/** Returns an unknown link for each policy of a network plugin's own API, which may block any route. */
export function listOtherPolicyLinks({ network }: Infrastructure): readonly ResolvedLink[] {
  return (network?.otherPolicies ?? []).map(({ name, position }) => {
    const advice = `${name} may block the route. check cannot evaluate it, and so evaluates no network policy. Test the running cluster with a drill.`;
    return unknownLink("entry", name, advice, position);
  });
}
