import type { ByteString, KeyRange } from "./requests.ts";

/** The range end that means "every key from here on". */
const unbounded = "\0";

/** Whether a range names one key. */
export function isSingleKey(range: KeyRange): boolean {
  return range.rangeEnd === "";
}

/** Returns the exclusive end of a multi-key range, or undefined if the range is unbounded. */
export function upperBound(range: KeyRange): ByteString | undefined {
  return range.rangeEnd === unbounded ? undefined : range.rangeEnd;
}

/** Whether the range is empty, whatever the store contains. */
export function isEmptyRange(range: KeyRange): boolean {
  if (isSingleKey(range)) return false;
  const end = upperBound(range);
  return end !== undefined && range.key >= end;
}

/** Whether a key belongs to a range. */
export function rangeContains(range: KeyRange, key: ByteString): boolean {
  if (isSingleKey(range)) return range.key === key;
  if (key < range.key) return false;
  const end = upperBound(range);
  return end === undefined || key < end;
}
