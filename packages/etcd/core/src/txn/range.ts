import { EtcdError } from "../common/errors.ts";
import type { RangeRequest, SortOrder, SortTarget } from "../common/requests.ts";
import type { KeyValue, RangeResponse } from "../common/responses.ts";
import type { RangeResult } from "../mvcc/key-index.ts";
import type { ReadView } from "../mvcc/read-view.ts";

type Comparator = (a: KeyValue, b: KeyValue) => number;

const comparators: { readonly [T in SortTarget]: Comparator } = {
  key: (a, b) => compareBytes(a.key, b.key),
  version: (a, b) => a.version - b.version,
  create: (a, b) => a.createRevision - b.createRevision,
  mod: (a, b) => a.modRevision - b.modRevision,
  value: (a, b) => compareBytes(a.value, b.value),
};

const sortOrders: readonly unknown[] = ["none", "ascend", "descend"] satisfies SortOrder[];

/** Refuses an invalid request. Throws `emptyKey` and `invalidSortOption`. */
export function checkRange(request: RangeRequest): void {
  if (request.key === "") throw new EtcdError("emptyKey");
  const { sortOrder = "none", sortTarget = "key" } = request;
  if (!sortOrders.includes(sortOrder)) throw new EtcdError("invalidSortOption");
  if (!Object.hasOwn(comparators, sortTarget)) throw new EtcdError("invalidSortOption");
}

/**
 * Reads a range. `count` is the number of keys in the range before the limit and filters apply, and
 * `more` is true if the limit truncated the result. Throws `futureRevision` or `compacted`.
 *
 * Mirrors: executeRange in etcd server/etcdserver/txn/txn.go. Without a sort order, etcd reads only
 * `limit + 1` keys before it sorts. For example, a limit of 2 sorted by value returns two of the
 * first three keys. Deviates: records that tie on the sort target stay in key order, whereas etcd's
 * sort is unstable above twelve records.
 */
export function applyRange(view: ReadView, request: RangeRequest): RangeResponse {
  view.counters.countRange();
  const revision = revisionToRead(view, request.revision);
  if (request.countOnly) {
    const count = view.count(request, revision);
    return { revision: view.revision, kvs: [], more: false, count };
  }
  const { kvs, count } = read(view, request, revision);
  const limit = request.limit ?? 0;
  const more = limit > 0 && kvs.length > limit;
  const limited = more ? kvs.slice(0, limit) : kvs;
  return {
    revision: view.revision,
    kvs: request.keysOnly ? limited.map((kv) => ({ ...kv, value: "" })) : limited,
    more,
    count,
  };
}

function revisionToRead(view: ReadView, requested = 0): number {
  if (requested > view.revision) throw new EtcdError("futureRevision");
  if (requested <= 0) return view.revision;
  if (requested < view.compactRevision) throw new EtcdError("compacted");
  return requested;
}

/**
 * Reads and sorts the matching records. The result may exceed the limit, so that the caller can set
 * `more`.
 */
function read(view: ReadView, request: RangeRequest, revision: number): RangeResult {
  const { sortOrder = "none", sortTarget = "key", limit = 0 } = request;
  const needsAll = sortOrder !== "none" || hasBounds(request);
  const readLimit = needsAll || limit <= 0 ? 0 : limit + 1;
  const result = view.range(request, revision, readLimit);
  const kvs = hasBounds(request) ? result.kvs.filter((kv) => isWithin(kv, request)) : result.kvs;
  if (sortTarget === "key" && sortOrder !== "descend") return { kvs, count: result.count };
  const compare = comparators[sortTarget as SortTarget];
  const direction = sortOrder === "descend" ? -1 : 1;
  const sorted = kvs.toSorted((a, b) => direction * compare(a, b));
  return { kvs: sorted, count: result.count };
}

/**
 * Returns true if any revision filter is set. Only 0 means "no filter", so negative values count.
 */
function hasBounds(request: RangeRequest): boolean {
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = request;
  return !!(minModRevision || maxModRevision || minCreateRevision || maxCreateRevision);
}

function isWithin(kv: KeyValue, request: RangeRequest): boolean {
  return (
    kv.modRevision >= (request.minModRevision || -Infinity) &&
    kv.modRevision <= (request.maxModRevision || Infinity) &&
    kv.createRevision >= (request.minCreateRevision || -Infinity) &&
    kv.createRevision <= (request.maxCreateRevision || Infinity)
  );
}

function compareBytes(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
