import type { Edit, Position } from "../findings/finding.ts";
import { scalarOffsets } from "./scalar-offsets.ts";
import type { Range } from "./shell-syntax.ts";
import type { SourcePositions } from "./source-positions.ts";
import type { SourceText } from "./source-text.ts";
import type { YamlScalar } from "./yaml-node.ts";

/** A script as the shell receives it, with a mapping from its characters back to the file. */
export class ScriptText {
  readonly text: string;
  readonly #positions: SourcePositions;
  /** The file offset of each character and of the end. Undefined if only the full range is known. */
  readonly #offsets: readonly number[] | undefined;
  readonly #fullRange: Range;
  /** Escapes a text for insertion into the file. Returns undefined if that is impossible. */
  readonly #encode: (text: string) => string | undefined;

  constructor(
    text: string,
    positions: SourcePositions,
    original: {
      readonly offsets: readonly number[] | undefined;
      readonly whole: Range;
      encode(text: string): string | undefined;
    },
  ) {
    this.text = text;
    this.#positions = positions;
    this.#offsets = original.offsets;
    this.#fullRange = original.whole;
    this.#encode = original.encode;
  }

  position(range: Range): Position {
    return this.#positions.between(...this.#fileRange(range));
  }

  edit(range: Range, text: string): Edit | undefined {
    if (this.#offsets === undefined) return undefined;
    // Substituted text, such as that of a sourced file, is not in the file.
    const [start, end] = this.#fileRange(range);
    if (start === end && this.#offsets[range[0] + 1] === start) return undefined;
    const encoded = this.#encode(text);
    return encoded === undefined ? undefined : { position: this.position(range), text: encoded };
  }

  /** Returns the script that is nested in this one at `start`, as in `sh -c '…'`. */
  within(text: string, start: number, encode: (text: string) => string | undefined): ScriptText {
    const isVerbatim = this.text.startsWith(text, start);
    const range: Range = [start, start + text.length];
    return new ScriptText(text, this.#positions, {
      offsets: isVerbatim ? this.#offsets?.slice(start, start + text.length + 1) : undefined,
      whole: this.#fileRange(isVerbatim ? range : [start, start]),
      encode: (inner) => {
        const encoded = encode(inner);
        return encoded === undefined ? undefined : this.#encode(encoded);
      },
    });
  }

  /** Returns a script made of ranges of this one and of new text. The ranges keep their positions. */
  compose(pieces: readonly (Range | string)[]): ScriptText {
    const indexes: number[] = [];
    let text = "";
    let cursor = 0;
    for (const piece of pieces) {
      const isNew = typeof piece === "string";
      const part = isNew ? piece : this.text.slice(...piece);
      for (let index = 0; index < part.length; index++)
        indexes.push(isNew ? cursor : piece[0] + index);
      if (!isNew) cursor = piece[1];
      text += part;
    }
    const offsets = this.#offsets;
    return new ScriptText(text, this.#positions, {
      offsets: offsets && [...indexes, cursor].map((index) => offsets[index] ?? 0),
      whole: this.#fullRange,
      encode: this.#encode,
    });
  }

  #fileRange([start, end]: Range): Range {
    const [from, to] = [this.#offsets?.[start], this.#offsets?.[end]];
    return from === undefined || to === undefined ? this.#fullRange : [from, to];
  }
}

/** Treats a whole file as a script. */
export function scriptFromFile(
  source: SourceText,
  positions: SourcePositions,
  substitution?: Substitution,
): ScriptText {
  return scriptFromRange(source, positions, [0, source.text.length], substitution);
}

/** Treats a range of a file as a script. */
export function scriptFromRange(
  source: SourceText,
  positions: SourcePositions,
  range: Range,
  substitution?: Substitution,
): ScriptText {
  const text = source.text.slice(...range);
  const whole = {
    text,
    offsets: Array.from({ length: text.length + 1 }, (_, index) => range[0] + index),
  };
  const mapped = substitution === undefined ? whole : substitute(whole, substitution);
  return new ScriptText(mapped.text, positions, {
    offsets: mapped.offsets,
    whole: range,
    encode: (inner) => substitution?.escape(inner) ?? inner,
  });
}

/** Converts Windows line endings to the Unix ones that a shell needs. */
export const unixLines = (): Substitution => ({
  pattern: /\r\n/g,
  replace: () => "\n",
  escape: (text) => text.replaceAll("\n", "\r\n"),
});

/** A replacement that is made before the shell sees a script, such as `$$` to `$`. */
export interface Substitution {
  readonly pattern: RegExp;
  /** Returns the replacement for a match, or undefined to keep it. */
  replace(match: RegExpExecArray): string | undefined;
  escape(text: string): string;
}

/** Treats a YAML scalar as a script. */
export function scriptFromScalar(
  source: SourceText,
  positions: SourcePositions,
  scalar: YamlScalar,
  substitution?: Substitution,
): ScriptText {
  const original = { text: scalar.text, offsets: scalarOffsets(source.text, scalar) };
  const { text, offsets } =
    substitution === undefined ? original : substitute(original, substitution);
  return new ScriptText(text, positions, {
    offsets,
    whole: scalar.range,
    encode: (inner) => {
      const escaped = substitution === undefined ? inner : substitution.escape(inner);
      return escapeForScalar(source.text, scalar, escaped);
    },
  });
}

interface MappedText {
  readonly text: string;
  readonly offsets: readonly number[] | undefined;
}

function substitute({ text, offsets }: MappedText, { pattern, replace }: Substitution): MappedText {
  let output = "";
  const mappedOffsets: (number | undefined)[] = [];
  let cursor = 0;
  const copy = (end: number) => {
    for (; cursor < end; cursor++) {
      output += text[cursor] ?? "";
      mappedOffsets.push(offsets?.[cursor]);
    }
  };
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    const replaced = replace(match);
    if (replaced === undefined) continue;
    copy(match.index);
    for (const char of replaced) {
      output += char;
      for (let unit = 0; unit < char.length; unit++) mappedOffsets.push(offsets?.[cursor]);
    }
    cursor = match.index + match[0].length;
  }
  copy(text.length);
  mappedOffsets.push(offsets?.[text.length]);
  const isMapped = mappedOffsets.every((offset): offset is number => offset !== undefined);
  return { text: output, offsets: isMapped ? mappedOffsets : undefined };
}

/** Escapes text for insertion into a scalar. Returns undefined if its style cannot express the text. */
function escapeForScalar(
  source: string,
  { style, range }: YamlScalar,
  text: string,
): string | undefined {
  const isMultiline = text.includes("\n");
  if (style === "double") return JSON.stringify(text).slice(1, -1);
  if (style === "single") return isMultiline ? undefined : text.replaceAll("'", "''");
  if (style === "plain") return isMultiline || !isValidPlainScalar(text) ? undefined : text;
  if (style === "folded") return isMultiline ? undefined : text;
  const body = source.slice(source.indexOf("\n", range[0]) + 1);
  const leadingBlankLines = /^(?:[^\S\n]*\n)+/;
  const indent = /^[^\S\n]*/.exec(body.replace(leadingBlankLines, ""))?.[0] ?? "";
  return text.replaceAll("\n", `\n${indent}`);
}

function isValidPlainScalar(text: string): boolean {
  return !/: |:$| #|[[\]{},]|^[!&*?|>@`"'%#-]/.test(text);
}
