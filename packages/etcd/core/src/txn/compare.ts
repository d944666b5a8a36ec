import { isSingleKey } from "../common/key-range.ts";
import type { Compare, CompareResult } from "../common/requests.ts";
import type { KeyValue } from "../common/responses.ts";
import type { ReadView } from "../mvcc/read-view.ts";

const predicates: { readonly [R in CompareResult]: (order: number) => boolean } = {
  equal: (order) => order === 0,
  notEqual: (order) => order !== 0,
  greater: (order) => order > 0,
  less: (order) => order < 0,
};

/**
 * Returns true if the compare holds for every key in its range. An empty range is treated as one
 * missing key, whose version and revisions are 0. A value compare on a missing key always fails,
 * even with "notEqual".
 *
 * Mirrors: applyCompare in etcd server/etcdserver/txn/txn.go. As there, an unknown result always
 * holds, and an unknown target compares as equal.
 */
export function compareHolds(view: ReadView, compare: Compare): boolean {
  view.counters.countRange();
  if (isSingleKey(compare)) return recordHolds(view.get(compare.key), compare);
  const { kvs } = view.range(compare, view.revision);
  if (kvs.length === 0) return recordHolds(undefined, compare);
  return kvs.every((kv) => recordHolds(kv, compare));
}

function recordHolds(kv: KeyValue | undefined, compare: Compare): boolean {
  if (kv === undefined && compare.target === "value") return false;
  if (typeof compare.result === "number") return true;
  return predicates[compare.result](compareRecord(kv, compare));
}

/** Negative, 0 or positive, as the record is below, equal to or above what it is compared with. */
function compareRecord(kv: KeyValue | undefined, compare: Compare): number {
  switch (compare.target) {
    case "value":
      return compareValues(kv?.value ?? "", compare.operand);
    case "lease":
      return compareValues(kv?.lease ?? 0n, compare.operand);
    case "version":
      return compareValues(kv?.version ?? 0, compare.operand);
    case "create":
      return compareValues(kv?.createRevision ?? 0, compare.operand);
    case "mod":
      return compareValues(kv?.modRevision ?? 0, compare.operand);
    default:
      return 0;
  }
}

function compareValues<T extends string | number | bigint>(a: T, b: T): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
