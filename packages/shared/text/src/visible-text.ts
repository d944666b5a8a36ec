/**
 * Matches characters that are invisible, invalid in XML or able to control a terminal: control
 * characters, bidirectional overrides and lone surrogates.
 */
const invisible =
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for.
  /[\u0000-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028\u2029\u202a-\u202e\u2066-\u2069\ufeff\ufffe\uffff]|\p{Surrogate}/gu;

const namedEscapes: { readonly [character: string]: string } = {
  "\n": "\\n",
  "\r": "\\r",
  "\t": "\\t",
};

/**
 * Makes text safe to print on one line, by replacing invisible characters and lone surrogates with
 * escapes such as `\x1b`. Everything else is unchanged, including emoji and backslashes.
 */
export function visibleText(text: string): string {
  return text.replace(
    invisible,
    (character) => namedEscapes[character] ?? escapeCharacter(character),
  );
}

/** Splits text into lines and applies `visibleText` to each. */
export function visibleLines(text: string): readonly string[] {
  return text.split(/\r\n|\n|\r/).map(visibleText);
}

function escapeCharacter(character: string): string {
  const code = character.charCodeAt(0);
  return code < 0x100
    ? `\\x${code.toString(16).padStart(2, "0")}`
    : `\\u${code.toString(16).padStart(4, "0")}`;
}
