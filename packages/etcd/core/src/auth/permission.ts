import { isEmptyRange, isSingleKey } from "../common/key-range.ts";
import type { KeyRange } from "../common/requests.ts";

/** What a permission allows for the keys of its range. */
export type PermissionType = "read" | "write" | "readWrite";

/** Allows access to a range of keys. */
export interface Permission extends KeyRange {
  /** The access type. An unknown type is stored as its number and grants nothing. */
  readonly type: PermissionType | number;
}

/**
 * Returns true if the range is valid for a permission: its start key is set and the range is not
 * empty.
 *
 * Mirrors: isValidPermissionRange in etcd server/auth/range_perm_cache.go.
 */
export function isGrantable(range: KeyRange): boolean {
  return range.key !== "" && (isSingleKey(range) || !isEmptyRange(range));
}
