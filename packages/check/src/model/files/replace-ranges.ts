/** A range of offsets in a text, and the text that replaces it. */
export interface Replacement {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/** Replaces ranges of a text. If two overlap, the one that starts first wins. */
export function replaceRanges(text: string, replacements: readonly Replacement[]): string {
  let result = "";
  let offset = 0;
  for (const replacement of replacements.toSorted((a, b) => a.from - b.from)) {
    if (replacement.from < offset) continue;
    result += text.slice(offset, replacement.from) + replacement.text;
    offset = replacement.to;
  }
  return result + text.slice(offset);
}
