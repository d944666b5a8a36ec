import { isEmptyRange, isSingleKey } from "../common/key-range.ts";
import type { KeyRange } from "../common/requests.ts";

/** What a permission allows for the keys of its range. */
export type PermissionType = "read" | "write" | "readWrite";

/** Allows access to a range of keys. */
export interface Permission extends KeyRange {
  /** A number is a type unknown to etcd: it is stored, and grants nothing. */
  readonly type: PermissionType | number;
}

/**
 * Whether a range can be granted: it needs a first key and at least one key.
 *
 * Mirrors: isValidPermissionRange in etcd server/auth/range_perm_cache.go.
 */
export function isGrantable(range: KeyRange): boolean {
  return range.key !== "" && (isSingleKey(range) || !isEmptyRange(range));
}
