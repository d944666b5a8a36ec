import type { YamlScalar } from "./yaml-node.ts";

/**
 * Maps each character of a scalar's value to its offset in the file, followed by the offset of its
 * end. Returns undefined if the value cannot be mapped, in which case only the whole scalar has a
 * position.
 */
export function scalarOffsets(source: string, scalar: YamlScalar): readonly number[] | undefined {
  const { style, text, range } = scalar;
  if (style === "literal" || style === "folded") {
    if (!blockCache.has(scalar)) blockCache.set(scalar, blockOffsets(source, scalar));
    return blockCache.get(scalar);
  }
  const [start, end] = style === "plain" ? range : [range[0] + 1, range[1] - 1];
  const offsets = flowOffsets(source.slice(start, end), style).map((offset) => start + offset);
  return offsets.length === text.length ? [...offsets, end] : undefined;
}

/** A ConfigMap's script is long, and is mapped again for each container that mounts it. */
const blockCache = new WeakMap<YamlScalar, readonly number[] | undefined>();

/** Tokenizers for each style: spaces, line breaks with their indentation, escapes, and other text. */
const tokenizers = {
  plain: /[ \t]+|(?:\r?\n[ \t]*)+|[^ \t\r\n]+|\r/g,
  single: /[ \t]+|(?:\r?\n[ \t]*)+|''|[^ \t\r\n']+|\r/g,
  double: /[ \t]+|(?:\r?\n[ \t]*)+|\\(?:\r?\n[ \t]*|x..|u.{4}|U.{8}|[\s\S])|[^ \t\r\n\\]+|\r/g,
} as const;

function flowOffsets(rawText: string, style: keyof typeof tokenizers): readonly number[] {
  return [...rawText.matchAll(tokenizers[style])].flatMap(({ 0: part, index }) => {
    const charOffsets = () => Array.from({ length: part.length }, (_, cursor) => index + cursor);
    // Trailing spaces are not part of the value.
    if (/^[ \t]/.test(part))
      return /[\r\n]/.test(rawText[index + part.length] ?? "") ? [] : charOffsets();
    if (/^\r?\n/.test(part)) {
      // YAML folds a single line break into a space, and drops the first of several.
      const ends = [...part.matchAll(/\n/g)].map((end) => index + end.index);
      return ends.length === 1 ? ends : ends.slice(1);
    }
    if (style === "single" && part === "''") return [index];
    if (style !== "double" || !part.startsWith("\\")) return charOffsets();
    if (/^\\[\r\n]/.test(part)) return [];
    const isSurrogatePair = part.startsWith("\\U") && Number.parseInt(part.slice(2), 16) > 0xffff;
    return isSurrogatePair ? [index, index] : [index];
  });
}

function blockOffsets(
  source: string,
  { text, range: [start, end] }: YamlScalar,
): readonly number[] | undefined {
  const header = source.indexOf("\n", start) + 1;
  const indent = measureIndent(source.slice(header, end)) - measureIndent(text);
  const body = text.replace(/\n+$/, "");
  const offsets: number[] = [];
  let cursor = header;
  const skipIndent = () => {
    for (const from = cursor; cursor < from + indent && source[cursor] === " ";) cursor++;
  };
  skipIndent();
  for (const char of body.split("")) {
    while (lineBreakLength(source, cursor) > 0 && char !== "\n" && char !== " ") {
      cursor += lineBreakLength(source, cursor);
      skipIndent();
    }
    const length = lineBreakLength(source, cursor);
    if (length === 0 && source[cursor] !== char) return undefined;
    offsets.push(cursor);
    cursor += length || 1;
    if (length > 0) skipIndent();
  }
  const bodyEnd = (offsets.at(-1) ?? start) + 1;
  const rest = Array.from({ length: text.length - body.length + 1 }, (_, index) => bodyEnd + index);
  return [...offsets, ...rest.map((offset) => Math.min(offset, end))];
}

/** Returns the indentation of the first non-blank line. */
const measureIndent = (text: string) => /^( *)[^ \r\n]/m.exec(text)?.[1]?.length ?? 0;

/** Returns the length of the line break at an offset, or 0 if there is none. */
const lineBreakLength = (source: string, cursor: number) =>
  source[cursor] === "\n" ? 1 : source.startsWith("\r\n", cursor) ? 2 : 0;
