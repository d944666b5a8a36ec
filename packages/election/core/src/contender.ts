import { type Bytes, joinBytes, prefixEnd, toBytes } from "./bytes.ts";
import type { Compare, KeyRange, LeaseId, RangeRequest } from "./etcd-client.ts";

/**
 * Every contender of an election or a lock has one key under a prefix, attached to its lease. The oldest key, by create
 * revision, leads; the others queue behind it:
 *
 *     cluster-leader/228fa2081821f403   created at  2   leads
 *     cluster-leader/228fa2081821f419   created at  7   waits for the key created at 2
 *     cluster-leader/228fa2081821f5cb   created at 30   waits for the key created at 7
 */

/**
 * Returns the key prefix of an election. A slash is always appended, so `/leader/` becomes
 * `/leader//`.
 */
export function contenderPrefix(name: string | Bytes): Bytes {
  return joinBytes(toBytes(name), toBytes("/"));
}

/**
 * Returns a contender's key: the prefix followed by the lease id in unpadded lower-case hex, like
 * Go's %x.
 */
export function contenderKey(prefix: Bytes, lease: LeaseId): Bytes {
  return joinBytes(prefix, toBytes(lease.toString(16)));
}

/** Returns the range that contains every contender's key. */
export function contenders(prefix: Bytes): KeyRange {
  return { key: prefix, rangeEnd: prefixEnd(prefix) };
}

/** Builds the request for the leader's key. Mirrors: etcd clientv3 WithFirstCreate. */
export function oldestContender(prefix: Bytes): RangeRequest {
  return { ...contenders(prefix), limit: 1, sortOrder: "ascend", sortTarget: "create" };
}

/**
 * Builds the request for the newest key created at or before `maxCreateRevision`. Mirrors: etcd
 * clientv3 WithLastCreate.
 */
export function newestContender(prefix: Bytes, maxCreateRevision: number): RangeRequest {
  const order = { limit: 1, sortOrder: "descend", sortTarget: "create" } as const;
  return { ...contenders(prefix), ...order, maxCreateRevision };
}

/**
 * Builds a compare that holds if the key was created at `revision`. Revision 0 means that the key
 * does not exist.
 */
export function createdAt(key: Bytes, revision: number): Compare {
  return { key, target: "create", result: "equal", operand: revision };
}
