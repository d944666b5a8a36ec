import type { Control, InspectedKey, InspectedLease } from "@leaderlab/etcd-server";

/** Direct access to etcd's data, bypassing its client API and permissions. */
export interface EtcdStore extends Pick<Control, "put" | "delete" | "expireLease" | "dump"> {
  /** Returns the keys with this prefix, in ascending order. */
  list(prefix: string): readonly InspectedKey[];
  /** Returns the leases, in order of expiry. */
  leases(): readonly InspectedLease[];
}
