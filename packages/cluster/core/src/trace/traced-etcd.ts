import type { Etcd, ReplicatedEtcd } from "@leaderlab/etcd-core";
import type { MemberDisk } from "@leaderlab/etcd-member";

/** One member of a simulated etcd. A stopped member keeps its last state. */
export interface TracedMember {
  /** The member's name, or `etcd` if there is only one. */
  readonly name: string;
  readonly store: Pick<ReplicatedEtcd, "range" | "leaseTimeToLive" | "leaseCounter">;
  /** Whether it is the running leader, the only member that knows how long leases have left. */
  readonly isLeader: boolean;
  /** Undefined for a single-member etcd. */
  readonly log?: MemberDisk["log"];
}

/** What a tracer reads of a simulated etcd. Reading it advances no clock and changes nothing. */
export interface TracedEtcd {
  /** The cluster's committed state, regardless of which members are down. */
  readonly committed: Pick<Etcd, "range" | "leases" | "leaseTimeToLive">;
  readonly members: readonly TracedMember[];
}

/** Converts one of etcd-core's byte strings to text. */
export function decodeByteString(bytes: string): string {
  return Buffer.from(bytes, "latin1").toString("utf8");
}
