import { isSingleKey, upperBound } from "../common/key-range.ts";
import type { ByteString, KeyRange } from "../common/requests.ts";
import type { Permission } from "./permission.ts";

/** Keys from `begin` up to `end`; undefined means no end. */
interface Span {
  readonly begin: ByteString;
  readonly end: ByteString | undefined;
}

/**
 * The key ranges that a user may read and write, merged over all the user's roles. Adjacent ranges
 * count as one, so a user who may read [a, c) and [c, e) may also read [b, d).
 *
 * Mirrors: unifiedRangePermissions in etcd server/auth/range_perm_cache.go. As there, an empty
 * range is allowed if its first key is.
 */
export class RangePermissions {
  readonly #readable: readonly Span[];
  readonly #writable: readonly Span[];

  constructor(permissions: readonly Permission[]) {
    this.#readable = mergeSpans(
      permissions.filter(({ type }) => type === "read" || isReadWrite(type)),
    );
    this.#writable = mergeSpans(
      permissions.filter(({ type }) => type === "write" || isReadWrite(type)),
    );
  }

  mayRead(range: KeyRange): boolean {
    return covers(this.#readable, range);
  }

  mayWrite(range: KeyRange): boolean {
    return covers(this.#writable, range);
  }
}

function isReadWrite(type: Permission["type"]): boolean {
  return type === "readWrite";
}

function toSpan(range: KeyRange): Span {
  const end = isSingleKey(range) ? `${range.key}\0` : upperBound(range);
  return { begin: range.key, end };
}

/** Merges ranges into disjoint spans in ascending order. */
function mergeSpans(ranges: readonly KeyRange[]): Span[] {
  const sorted = ranges.map(toSpan).sort((a, b) => (a.begin < b.begin ? -1 : 1));
  const merged: Span[] = [];
  for (const span of sorted) {
    const last = merged.at(-1);
    if (last === undefined || endsBefore(last.end, span.begin)) merged.push(span);
    else if (isBeyond(span.end, last.end)) merged[merged.length - 1] = { ...last, end: span.end };
  }
  return merged;
}

function covers(spans: readonly Span[], range: KeyRange): boolean {
  const { begin, end } = toSpan(range);
  const span = findSpanAtOrBefore(spans, begin);
  if (span === undefined || !isBeyond(span.end, begin)) return false;
  return !isBeyond(end, span.end);
}

/** The last span that begins at a key or before it. */
function findSpanAtOrBefore(spans: readonly Span[], key: ByteString): Span | undefined {
  let [low, high] = [0, spans.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((spans[middle] as Span).begin <= key) low = middle + 1;
    else high = middle;
  }
  return spans[low - 1];
}

function endsBefore(end: ByteString | undefined, key: ByteString): boolean {
  return end !== undefined && end < key;
}

/** Returns whether `end` is greater than `other`. Undefined means unbounded. */
function isBeyond(end: ByteString | undefined, other: ByteString | undefined): boolean {
  if (other === undefined) return false;
  return end === undefined || end > other;
}
