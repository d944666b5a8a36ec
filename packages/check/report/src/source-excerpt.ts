import type { Position } from "@leaderlab/check-model";

/** A line of a file, and the part of it to highlight. */
export interface SourceExcerpt {
  /** The line number, starting at 1. */
  readonly line: number;
  readonly text: string;
  /** The zero-based offset of the highlight in `text`. Its length is at least 1. */
  readonly at: number;
  readonly length: number;
}

const defaultColumns = 120;
const leadingColumns = 30;

/**
 * Returns the line on which a position starts, or undefined if the text has no such line. A long
 * line is truncated around the highlight, to at most `width` characters.
 */
export function getExcerpt(
  source: string | undefined,
  position: Position,
  width = defaultColumns,
): SourceExcerpt | undefined {
  const maxColumns = Math.max(leadingColumns + 1, Math.min(width, defaultColumns));
  const line = source?.split(/\r\n|\n|\r/)[position.line - 1];
  if (line === undefined) return undefined;
  const begin = Math.min(Math.max(0, position.column - 1), line.length);
  const end = position.endLine === position.line ? position.endColumn - 1 : line.length;
  const length = Math.max(1, Math.min(end, line.length) - begin);
  if (line.length <= maxColumns) return { line: position.line, text: line, at: begin, length };
  const from = Math.max(0, Math.min(begin - leadingColumns, line.length - maxColumns));
  const to = from + maxColumns;
  const prefix = from > 0 ? "…" : "";
  const suffix = to < line.length ? "…" : "";
  const text = prefix + line.slice(from, to) + suffix;
  const at = prefix.length + begin - from;
  return { line: position.line, text, at, length: Math.max(1, Math.min(length, to - begin)) };
}
