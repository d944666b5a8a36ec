/** The largest cluster size that etcd recommends. */
export const maxMembers = 7;

/** One of the initial members of an in-process cluster. */
export interface InitialMember {
  /** The member's name, such as `etcd-1`. */
  readonly name: string;
  /** The peer URL shown in the member list. Nothing listens on it. */
  readonly peerUrl: string;
}

const firstPeerPort = 2380;
const peerPortStep = 10_000;

/** Returns the initial members of a cluster of this size. */
export function listInitialMembers(members: number): readonly InitialMember[] {
  return Array.from({ length: members }, (_, index) => ({
    name: memberName(index),
    peerUrl: `http://localhost:${firstPeerPort + index * peerPortStep}`,
  }));
}

/** Returns the name for a zero-based member index: `etcd-1` for 0. */
export const memberName = (index: number): string => `etcd-${index + 1}`;
