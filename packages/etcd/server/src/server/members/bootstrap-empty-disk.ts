import type { Member as MemberInfo } from "@leaderlab/etcd-core";
import { foundingDisk, joiningDisk, type Member, type MemberDisk } from "@leaderlab/etcd-member";
import { configTexts } from "../../common/config-texts.ts";

/**
 * Returns the disk that a member starts with after it has lost its data, or throws etcd's error.
 * `state` is its --initial-cluster-state, and defaults to the value used at its first start.
 *
 * With "new", the member refuses to start if a peer has seen it run, because it has lost its votes
 * and the entries that it acknowledged. With "existing" there is no such check, and raft panics
 * when the leader refers to one of those entries.
 *
 * Mirrors: bootstrapNewClusterNoWAL and bootstrapExistingClusterNoWAL in etcd
 * server/etcdserver/bootstrap.go.
 */
export function bootstrapEmptyDisk(
  id: bigint,
  initialMembers: readonly MemberInfo[],
  peers: readonly Member[],
  state: "new" | "existing" | undefined,
): MemberDisk {
  const voters = initialMembers.map((member) => member.id);
  if (state === "existing" || (state === undefined && !voters.includes(id))) {
    if (peers.length === 0) throw new Error(configTexts.noPeers);
    return joiningDisk();
  }
  if (peers.some(({ core }) => core.members.get(id)?.clientUrls.length)) {
    throw new Error(`member ${id.toString(16)} has already been bootstrapped`);
  }
  return voters.includes(id) ? foundingDisk(voters) : joiningDisk();
}
