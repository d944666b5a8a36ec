/** A range of offsets in a text, and the text that replaces it. */
export interface Replacement {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/**
 * Replaces ranges of a text. If two overlap, the one that starts first wins. Insertions at one place
 * are joined in their order, and the same one is made only once.
 */
export function replaceRanges(text: string, replacements: readonly Replacement[]): string {
  const distinct = new Map(
    replacements.map((item) => [`${item.from} ${item.to} ${item.text}`, item]),
  );
  const rank = ({ from, to }: Replacement) => Number(to > from);
  const sorted = [...distinct.values()].toSorted((a, b) => a.from - b.from || rank(a) - rank(b));
  let result = "";
  let offset = 0;
  for (const replacement of sorted) {
    if (replacement.from < offset) continue;
    result += text.slice(offset, replacement.from) + replacement.text;
    offset = replacement.to;
  }
  return result + text.slice(offset);
}
