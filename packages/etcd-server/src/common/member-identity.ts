import { createHash } from "node:crypto";

/** The ids of the only member and of its cluster, as unsigned 64-bit integers. */
export interface MemberIdentity {
  readonly memberId: bigint;
  readonly clusterId: bigint;
}

/**
 * The ids that etcd computes from its flags: the same flags give the same ids. A member's id is the start of the SHA-1
 * over its sorted peer URLs and the cluster's token; the cluster's id that over its members' ids. Mirrors: etcd
 * server/etcdserver/api/membership computeMemberID, genID.
 */
export function memberIdentity(peerUrls: readonly string[], clusterToken: string): MemberIdentity {
  const memberId = firstEightBytes([...peerUrls].sort().join("") + clusterToken);
  return { memberId, clusterId: computeClusterId([memberId]) };
}

/** The id of a cluster that these members found. */
export function computeClusterId(memberIds: readonly bigint[]): bigint {
  const bytes = Buffer.alloc(8 * memberIds.length);
  const sorted = memberIds.toSorted((a, b) => (a < b ? -1 : 1));
  for (const [index, id] of sorted.entries()) bytes.writeBigUInt64BE(id, 8 * index);
  return firstEightBytes(bytes);
}

/**
 * The id of a member that is added while the cluster runs: computed from the current second instead of the cluster's
 * token. The URLs are sorted. Mirrors: computeMemberID.
 */
export function addedMemberId(peerUrls: readonly string[], unixSeconds: number): bigint {
  return firstEightBytes(`${peerUrls.join("")}${unixSeconds}`);
}

function firstEightBytes(hashed: string | Buffer): bigint {
  return createHash("sha1").update(hashed).digest().readBigUInt64BE(0);
}
