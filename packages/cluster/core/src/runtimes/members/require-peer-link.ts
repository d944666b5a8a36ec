import { type AppliedToxic, FaultError, formatLinkName } from "@leaderlab/cluster-faults";

/**
 * Throws a FaultError unless the link joins two different members and the fault can apply to peer
 * traffic.
 */
export function requirePeerLink(
  { link, toxic }: AppliedToxic,
  members: readonly { readonly name: string }[],
): void {
  if (toxic.readsContent === true || toxic.changeBytes !== undefined) {
    throw new FaultError(
      "this fault only applies to client links. Links between members can be cut, reset or slowed down",
    );
  }
  const isMember = (candidate: string) => members.some(({ name }) => name === candidate);
  const { from, to } = link;
  const joinsMembers = (from === "*" || isMember(from)) && isMember(to);
  if (joinsMembers && from !== to) return;
  const names = members.map(({ name }) => name).join(", ");
  throw new FaultError(
    members.length === 0
      ? `unknown link ${formatLinkName(link)}: this etcd has one member; start the lab with several`
      : `unknown link ${formatLinkName(link)}; the members of etcd are ${names}`,
  );
}

/** Returns what to append to a list of links for those between members. Empty unless there are several. */
export function describePeerLinks(members: readonly { readonly name: string }[]): string {
  const [from, to] = members.map(({ name }) => name);
  if (from === undefined || to === undefined) return "";
  return `; etcd's members also have links, such as ${formatLinkName({ from, to })}`;
}
