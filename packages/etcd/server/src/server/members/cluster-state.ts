import { createEtcd, type EtcdState, type Member } from "@leaderlab/etcd-core";
import type { StateSnapshot } from "../../storage/durable-state.ts";
import type { MemberHost } from "./member-host.ts";

/**
 * Returns the state of the member that has applied the most entries, whether or not it is running.
 * It contains every acknowledged write, because a member applies a write before it responds.
 */
export function exportNewestState(members: readonly MemberHost[]): StateSnapshot {
  const [newest] = members.toSorted(
    // Break ties in favor of the leader, since only the leader tracks the leases' remaining TTLs.
    (a, b) => b.disk.appliedIndex - a.disk.appliedIndex || Number(b.isLeader) - Number(a.isLeader),
  );
  const state = newest?.exportState() ?? createEtcd().exportState();
  const leases = state.leases.map((lease) =>
    Number.isFinite(lease.remainingMs)
      ? lease
      : { ...lease, remainingMs: lease.grantedTtlSeconds * 1000 },
  );
  const { appliedIndex: raftIndex = 0, appliedTerm: raftTerm = 0 } = newest?.disk ?? {};
  return { state: { ...state, leases }, position: { raftIndex, raftTerm } };
}

/**
 * Turns a saved state into the initial state of a new cluster of `initialMembers`, as `etcdutl snapshot
 * restore` does. Throws if the state is inconsistent.
 */
export function toBootstrapState(
  saved: Omit<EtcdState, "proposals">,
  initialMembers: readonly Member[],
): { readonly state: EtcdState; readonly keyCount: number } {
  const core = createEtcd({ peers: [] });
  const { clusterVersion } = core.exportState();
  const membership = { members: initialMembers, removedIds: [] };
  const state = { ...saved, membership, clusterVersion, proposals: 0 };
  core.importState(state);
  return { state, keyCount: core.counts.keys };
}
