import type { Edit, Position } from "../findings/finding.ts";
import type { ScriptText } from "./script-text.ts";
import type { Range } from "./shell-syntax.ts";

interface Piece {
  /** Its offsets in the joined text. */
  readonly from: number;
  readonly to: number;
  readonly origin: ScriptText;
  readonly range: Range;
  readonly isVerbatim: boolean;
}

/** A text that is joined from parts of several files, and that maps its ranges back to them. */
export class JoinedText {
  readonly #main: ScriptText;
  readonly #pieces: Piece[] = [];
  #text = "";

  constructor(main: ScriptText) {
    this.#main = main;
  }

  get text(): string {
    return this.#text;
  }

  append(origin: ScriptText, range: Range, replacement?: string): void {
    const from = this.#text.length;
    this.#text += replacement ?? origin.text.slice(...range);
    this.#pieces.push({
      from,
      to: this.#text.length,
      origin,
      range,
      isVerbatim: replacement === undefined,
    });
  }

  position([start, end]: Range): Position {
    const first = this.#pieces.findLast(({ from }) => from <= start);
    if (first === undefined) return this.#main.position([0, 0]);
    const last =
      this.#pieces.findLast(({ from, origin }) => from < end && origin === first.origin) ?? first;
    return first.origin.position([
      first.isVerbatim ? toOrigin(first, start) : first.range[0],
      last.isVerbatim ? toOrigin(last, end) : last.range[1],
    ]);
  }

  /** Returns an edit that replaces a range, or undefined if it was not copied verbatim from one file. */
  edit([start, end]: Range, text: string): Edit | undefined {
    const piece = this.#pieces.find(
      ({ from, to, isVerbatim }) => isVerbatim && from <= start && end <= to,
    );
    return piece?.origin.edit([toOrigin(piece, start), toOrigin(piece, end)], text);
  }
}

const toOrigin = ({ from, range }: Piece, offset: number) =>
  Math.min(range[0] + offset - from, range[1]);
