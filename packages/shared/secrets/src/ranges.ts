/** A part of a text. The end is exclusive. */
export type Range = readonly [start: number, end: number];

/** Replaces ranges of a text. Overlapping and adjacent ranges are merged first. */
export function replaceRanges(
  text: string,
  ranges: readonly Range[],
  replace: (part: string) => string,
): string {
  const merged: [number, number][] = [];
  for (const [start, end] of ranges.toSorted(([a], [b]) => a - b)) {
    const last = merged.at(-1);
    if (last !== undefined && start <= last[1]) last[1] = Math.max(last[1], end);
    else merged.push([start, end]);
  }
  let result = "";
  let offset = 0;
  for (const [start, end] of merged) {
    result += text.slice(offset, start) + replace(text.slice(start, end));
    offset = end;
  }
  return result + text.slice(offset);
}
