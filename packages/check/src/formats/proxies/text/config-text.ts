import { SourcePositions } from "../../../model/files/source-positions.ts";
import type { SourceText } from "../../../model/files/source-text.ts";
import type { Edit, Position } from "../../../model/finding.ts";

/** A word without its quotes. Offsets are those in the text, quotes included. */
export interface Word {
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

/** A configuration's text, and the positions of its offsets. */
export interface ConfigText {
  readonly text: string;
  readonly at: (from: number, to: number) => Position;
}

/** A text whose offsets can be converted to positions. */
export function configText(source: SourceText): ConfigText {
  const positions = new SourcePositions(source);
  return { text: source.text, at: (from, to) => positions.between(from, to) };
}

/** Replaces a range of a configuration; no edit when there is no such range. */
export function putAt(
  { at }: ConfigText,
  range: Pick<Word, "from" | "to"> | undefined,
  text: string,
): readonly Edit[] {
  return range === undefined ? [] : [{ position: at(range.from, range.to), text }];
}

/** A part of a configuration with the comment above it, which may say what it is for. */
export function withComment({ text }: ConfigText, from: number, to: number): string {
  const above = text.slice(0, text.lastIndexOf("\n", from - 1) + 1).split("\n");
  above.pop();
  const first = above.findLastIndex((line) => !/^\s*#/.test(line)) + 1;
  return [...above.slice(first), text.slice(from, to)].join("\n");
}
