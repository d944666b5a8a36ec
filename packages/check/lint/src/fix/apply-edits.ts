import {
  type Edit,
  type Replacement,
  replaceRanges,
  SourcePositions,
  type SourceText,
} from "@leaderlab/check-model";

/**
 * Applies edits to a text and leaves the rest unchanged. If two edits overlap, the first one wins.
 * Insertions at one place are joined.
 */
export function applyEdits(source: SourceText, edits: readonly Edit[]): string {
  const positions = new SourcePositions(source);
  const kept: Replacement[] = [];
  for (const { position, text: written } of edits) {
    const [from, to] = positions.offsetsOf(position);
    const text = hasCrlf(source.text, to) ? written.replace(/(?<!\r)\n/g, "\r\n") : written;
    if (kept.every((other) => to <= other.from || from >= other.to)) kept.push({ from, to, text });
  }
  return replaceRanges(source.text, kept);
}

/** Returns whether the line at an offset ends with CRLF. An unterminated last line takes after the one above. */
function hasCrlf(text: string, offset: number): boolean {
  const next = text.indexOf("\n", offset);
  return text[(next < 0 ? text.lastIndexOf("\n") : next) - 1] === "\r";
}
