import { createHash } from "node:crypto";

/** The ids of a member and of its cluster, as unsigned 64-bit integers. */
export interface MemberIdentity {
  readonly memberId: bigint;
  readonly clusterId: bigint;
}

/**
 * Computes the ids of a single-member cluster as etcd does, so the same flags give the same ids.
 * The member id is the first 8 bytes of the SHA-1 of its sorted peer URLs and the cluster token.
 * Mirrors: etcd server/etcdserver/api/membership computeMemberID, genID.
 */
export function memberIdentity(peerUrls: readonly string[], clusterToken: string): MemberIdentity {
  const memberId = hashToUint64([...peerUrls].sort().join("") + clusterToken);
  return { memberId, clusterId: computeClusterId([memberId]) };
}

/** Computes a cluster's id from the ids of its initial members. */
export function computeClusterId(memberIds: readonly bigint[]): bigint {
  const bytes = Buffer.alloc(8 * memberIds.length);
  const sorted = memberIds.toSorted((a, b) => (a < b ? -1 : 1));
  for (const [index, id] of sorted.entries()) bytes.writeBigUInt64BE(id, 8 * index);
  return hashToUint64(bytes);
}

/**
 * Computes the id of a member added at runtime, which hashes the current time instead of the
 * cluster token. `peerUrls` must be sorted. Mirrors: computeMemberID.
 */
export function addedMemberId(peerUrls: readonly string[], unixSeconds: number): bigint {
  return hashToUint64(`${peerUrls.join("")}${unixSeconds}`);
}

function hashToUint64(input: string | Buffer): bigint {
  return createHash("sha1").update(input).digest().readBigUInt64BE(0);
}
