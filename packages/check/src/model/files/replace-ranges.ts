/** A range of offsets in a text, and the text that replaces it. */
export interface Replacement {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/** Replaces ranges of a text. If two overlap, the one that starts first wins. */
export function replaceRanges(text: string, replacements: readonly Replacement[]): string {
  let result = "";
  let at = 0;
  for (const { from, to, text: added } of replacements.toSorted((a, b) => a.from - b.from)) {
    if (from < at) continue;
    result += text.slice(at, from) + added;
    at = to;
  }
  return result + text.slice(at);
}
