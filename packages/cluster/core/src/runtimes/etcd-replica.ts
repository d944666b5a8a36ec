import type { Etcd } from "@leaderlab/etcd-core";

/** One member's own copy of the data in a simulated etcd. */
export interface EtcdReplica {
  /** The member's name, or `etcd` if there is only one. */
  readonly name: string;
  /** The member's store, which must not be modified. A stopped member keeps its last state. */
  readonly store: Pick<Etcd, "range" | "leaseRemainingMs" | "leaseTimeToLive">;
  /** Whether it is the running leader, the only member that knows how long leases have left. */
  readonly isLeader: boolean;
}
