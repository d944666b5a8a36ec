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

/** A character of a YAML file that looks like a space, but is not one. */
interface OddWhitespace {
  readonly offset: number;
  /** Names the character, and says what to do. */
  readonly message: string;
}

/** Finds a tab or Unicode space that may have caused a syntax error at `offset`, on its line or the next or previous one. */
export function findOddIndent(text: string, offset: number): OddWhitespace | undefined {
  const findLineStart = (end: number) => text.slice(0, Math.max(0, end)).lastIndexOf("\n") + 1;
  const own = findLineStart(offset);
  for (const start of [own, text.indexOf("\n", own) + 1 || own, findLineStart(own - 1)]) {
    const [line = ""] = text.slice(start).split("\n", 1);
    const match = badIndentPattern.exec(line);
    if (match !== null) return describe(match, start);
  }
  return undefined;
}

/** Finds a Unicode space that stands for a separator in a plain scalar, which YAML silently misreads. */
export function findOddSeparator(
  text: string,
  start: number,
  end: number,
): OddWhitespace | undefined {
  const match = badSeparatorPattern.exec(text.slice(start, end));
  return match === null ? undefined : describe(match, start);
}

function describe(match: RegExpExecArray, start: number): OddWhitespace {
  const code = match[0].charCodeAt(match[0].length - 1);
  const name = code === 0xa0 || code === 0x202f ? "a no-break space" : "an invisible character";
  const message =
    code === 0x09
      ? "invalid YAML: this line is indented with a tab; indent it with spaces"
      : `this line has ${name} (U+${code.toString(16).toUpperCase().padStart(4, "0")}), which YAML reads as text; replace it with an ordinary space`;
  return { offset: start + match.index + match[0].length - 1, message };
}
