import { type Replacement, replaceRanges } from "../../model/files/replace-ranges.ts";
import { SourcePositions } from "../../model/files/source-positions.ts";
import type { SourceText } from "../../model/files/source-text.ts";
import type { Edit } from "../../model/finding.ts";

/** Applies edits to a text and leaves the rest unchanged. If two edits overlap, the first one wins. */
export function applyEdits(source: SourceText, edits: readonly Edit[]): string {
  const positions = new SourcePositions(source);
  const kept: Replacement[] = [];
  const lineEnding = /\r?\n/.exec(source.text)?.[0] ?? "\n";
  for (const { position, text: written } of edits) {
    const text = written.replace(/(?<!\r)\n/g, lineEnding);
    const [from, to] = positions.offsetsOf(position);
    if (kept.every((other) => to < other.from || from > other.to)) kept.push({ from, to, text });
  }
  return replaceRanges(source.text, kept);
}
