import type { Alarm } from "./alarm/alarm-store.ts";
import type { AuthState } from "./auth/auth-records.ts";
import type { ClusterVersionState } from "./cluster/cluster-version.ts";
import type { MembershipState } from "./cluster/member.ts";
import type { LeaseState } from "./lease/lease.ts";
import type { History } from "./mvcc/restored-history.ts";

/**
 * The complete contents of a store as immutable plain values, used for snapshots, files and dumps.
 * A store that imports the state responds to every request exactly like the store that exported it.
 * Watchers are not included.
 */
export interface EtcdState extends History {
  /** The leases in grant order, which breaks ties between leases that expire at the same time. */
  readonly leases: readonly LeaseState[];
  readonly alarms: readonly Alarm[];
  readonly membership: MembershipState;
  readonly clusterVersion: ClusterVersionState;
  /** The users, roles and auth status. Tokens are not included. */
  readonly auth: AuthState;
  /** How many requests went through the log. */
  readonly proposals: number;
}
