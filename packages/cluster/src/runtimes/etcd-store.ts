import type { Control, InspectedKey, InspectedLease } from "@leaderlab/etcd-server";

/** What etcd stores, as the lab reads and changes it past etcd's clients and their permissions. */
export interface EtcdStore extends Pick<Control, "put" | "delete" | "expireLease" | "dump"> {
  /** Every key with this prefix, ascending. */
  list(prefix: string): readonly InspectedKey[];
  /** The one that expires first at the front. */
  leases(): readonly InspectedLease[];
}
