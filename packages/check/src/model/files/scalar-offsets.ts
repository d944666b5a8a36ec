import type { YamlScalar } from "./yaml-node.ts";

/**
 * The offset in the file of each character of a scalar's text, and finally that of its end. Undefined when the text
 * cannot be mapped to the source; then only the whole scalar has a position.
 */
export function scalarOffsets(source: string, scalar: YamlScalar): readonly number[] | undefined {
  const { style, text, range } = scalar;
  if (style === "literal" || style === "folded") return blockOffsets(source, scalar);
  const [start, end] = style === "plain" ? range : [range[0] + 1, range[1] - 1];
  const offsets = flowOffsets(source.slice(start, end), style).map((offset) => start + offset);
  return offsets.length === text.length ? [...offsets, end] : undefined;
}

/** Blanks, line ends with the indent after them, escapes, and the text between these. */
const parts = {
  plain: /[ \t]+|(?:\r?\n[ \t]*)+|[^ \t\r\n]+|\r/g,
  single: /[ \t]+|(?:\r?\n[ \t]*)+|''|[^ \t\r\n']+|\r/g,
  double: /[ \t]+|(?:\r?\n[ \t]*)+|\\(?:\r?\n[ \t]*|x..|u.{4}|U.{8}|[\s\S])|[^ \t\r\n\\]+|\r/g,
} as const;

/** Where each character of a plain or quoted text is written. */
function flowOffsets(written: string, style: keyof typeof parts): readonly number[] {
  return [...written.matchAll(parts[style])].flatMap(({ 0: part, index }) => {
    const each = () => Array.from({ length: part.length }, (_, at) => index + at);
    // Blanks at the end of a line are left out.
    if (/^[ \t]/.test(part)) return /[\r\n]/.test(written[index + part.length] ?? "") ? [] : each();
    if (/^\r?\n/.test(part)) {
      // One line end becomes a blank, several become one fewer.
      const ends = [...part.matchAll(/\n/g)].map((end) => index + end.index);
      return ends.length === 1 ? ends : ends.slice(1);
    }
    if (style === "single" && part === "''") return [index];
    if (style !== "double" || !part.startsWith("\\")) return each();
    if (/^\\[\r\n]/.test(part)) return [];
    const isPair = part.startsWith("\\U") && Number.parseInt(part.slice(2), 16) > 0xffff;
    return isPair ? [index, index] : [index];
  });
}

/** The same for a block, whose lines have an indent. A folded one has fewer line ends in its text. */
function blockOffsets(
  source: string,
  { text, range: [start, end] }: YamlScalar,
): readonly number[] | undefined {
  const header = source.indexOf("\n", start) + 1;
  const indent = indentOf(source.slice(header, end)) - indentOf(text);
  const body = text.replace(/\n+$/, "");
  const offsets: number[] = [];
  let at = header;
  const skipIndent = () => {
    for (const from = at; at < from + indent && source[at] === " "; ) at++;
  };
  skipIndent();
  for (const char of body.split("")) {
    while (lineEnd(source, at) > 0 && char !== "\n" && char !== " ") {
      at += lineEnd(source, at);
      skipIndent();
    }
    const length = lineEnd(source, at);
    if (length === 0 && source[at] !== char) return undefined;
    offsets.push(at);
    at += length || 1;
    if (length > 0) skipIndent();
  }
  const after = (offsets.at(-1) ?? start) + 1;
  const rest = Array.from({ length: text.length - body.length + 1 }, (_, index) => after + index);
  return [...offsets, ...rest.map((offset) => Math.min(offset, end))];
}

/** The blanks before the first line that has more than blanks. */
const indentOf = (text: string) => /^( *)[^ \r\n]/m.exec(text)?.[1]?.length ?? 0;

/** The length of the line break at an offset; 0 if there is no line break. */
const lineEnd = (source: string, at: number) =>
  source[at] === "\n" ? 1 : source.startsWith("\r\n", at) ? 2 : 0;
