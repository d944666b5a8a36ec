import type { Position } from "../findings/finding.ts";
import type { SourceText } from "./source-text.ts";

/** Converts between offsets and line and column numbers. Both count UTF-16 code units. */
export class SourcePositions {
  readonly #file: string;
  readonly #length: number;
  /** The offset at which each line starts. */
  readonly #lineStarts: readonly number[];

  constructor({ file, text }: SourceText) {
    this.#file = file;
    this.#length = text.length;
    const starts = [0];
    for (let at = text.indexOf("\n"); at >= 0; at = text.indexOf("\n", at + 1)) starts.push(at + 1);
    this.#lineStarts = starts;
  }

  /** Returns the position of the range between two offsets, clamped to the text. */
  between(start: number, end: number): Position {
    const from = this.#locate(start);
    const to = this.#locate(Math.max(start, end));
    return {
      file: this.#file,
      line: from.line,
      column: from.column,
      endLine: to.line,
      endColumn: to.column,
    };
  }

  /** Returns the offset of a line and column, both counted from 1. */
  offsetOf(line: number, column: number): number {
    const start = this.#lineStarts[Math.max(0, line - 1)] ?? this.#length;
    return Math.min(start + column - 1, this.#length);
  }

  offsetsOf(position: Position): readonly [start: number, end: number] {
    return [
      this.offsetOf(position.line, position.column),
      this.offsetOf(position.endLine, position.endColumn),
    ];
  }

  #locate(requestedOffset: number): { line: number; column: number } {
    const offset = Math.min(Math.max(0, requestedOffset), this.#length);
    let [low, high] = [0, this.#lineStarts.length - 1];
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if ((this.#lineStarts[middle] ?? 0) <= offset) low = middle;
      else high = middle - 1;
    }
    return { line: low + 1, column: offset - (this.#lineStarts[low] ?? 0) + 1 };
  }
}
