import { SourceError } from "./source-error.ts";
import type { SourcePositions } from "./source-positions.ts";
import type { YamlScalar } from "./yaml-node.ts";

/** Unicode spaces and zero-width characters, which YAML treats as text rather than whitespace. */
const unicodeSpace = "[\\u00a0\\u2000-\\u200b\\u202f\\u205f\\u2060\\u3000\\ufeff]";
/** Matches a tab or Unicode space in a line's indentation, or a Unicode space after its key. */
const badIndentPattern = new RegExp(
  `^(?!\\ufeff)(?: *(?:- +)*\\t(?=\\s*[^\\s#])|[ -]*${unicodeSpace}|[ -]*[\\w./"'-]+:${unicodeSpace})`,
);
/** Matches a Unicode space that was meant as a separator in a plain scalar, as after `-` or `key:`. */
const badSeparatorPattern = new RegExp(
  `^-?${unicodeSpace}|^[\\w./-]+:${unicodeSpace}|^[!-~]+${unicodeSpace}(?=${unicodeSpace}*(?:#|$))|\\n[ -]*${unicodeSpace}`,
);

/** Returns a clearer error if a tab or Unicode space near `offset` may have caused a syntax error. */
export function explainOddWhitespace(
  text: string,
  offset: number,
  positions: SourcePositions,
): SourceError | undefined {
  const { line } = positions.between(offset, offset);
  for (const candidate of [line, line + 1, line - 1]) {
    const start = positions.offsetOf(candidate, 1);
    const match = badIndentPattern.exec(text.slice(start, positions.offsetOf(candidate + 1, 1)));
    if (match !== null) return createError(match, start, positions);
  }
  return undefined;
}

/** Throws if a key or plain value has a Unicode space as a separator, which YAML silently misreads. */
export function assertNoOddWhitespace(
  text: string,
  { style, range }: YamlScalar,
  positions: SourcePositions,
): void {
  const match = style === "plain" ? badSeparatorPattern.exec(text.slice(...range)) : null;
  if (match !== null) throw createError(match, range[0], positions);
}

function createError(match: RegExpExecArray, start: number, positions: SourcePositions) {
  const end = start + match.index + match[0].length;
  const code = match[0].charCodeAt(match[0].length - 1);
  const name = code === 0xa0 || code === 0x202f ? "a no-break space" : "an invisible character";
  const message =
    code === 0x09
      ? "invalid YAML: this line is indented with a tab; indent it with spaces"
      : `this line has ${name} (U+${code.toString(16).toUpperCase().padStart(4, "0")}), which YAML reads as text; replace it with an ordinary space`;
  return new SourceError(message, positions.between(end - 1, end));
}
