/** The most members that etcd recommends. */
export const maxMembers = 7;

/** A member that founds a cluster in this process. */
export interface Founder {
  /** `etcd-1` */
  readonly name: string;
  /** Only the list of members shows it: no port is opened there. */
  readonly peerUrl: string;
}

const firstPeerPort = 2380;
const peerPortStep = 10_000;

/** The members that found a cluster of this size. */
export function listFounders(members: number): readonly Founder[] {
  return Array.from({ length: members }, (_, index) => ({
    name: memberName(index),
    peerUrl: `http://localhost:${firstPeerPort + index * peerPortStep}`,
  }));
}

/** `etcd-1` for index 0. */
export const memberName = (index: number): string => `etcd-${index + 1}`;
