import { goTexts } from "./go-texts.ts";

/** A parse error with the message that Go would report. */
export class GoValueError extends Error {
  override readonly name: string = "GoValueError";
}

const escapes: { readonly [character: string]: string } = {
  "\x07": "\\a",
  "\b": "\\b",
  "\f": "\\f",
  "\n": "\\n",
  "\r": "\\r",
  "\t": "\\t",
  "\v": "\\v",
  '"': '\\"',
  "\\": "\\\\",
};

/** Double-quotes a string and escapes unprintable characters. Mirrors: Go strconv.Quote, `%q`. */
export function goQuote(text: string): string {
  return `"${Array.from(text, escapeRune).join("")}"`;
}

function escapeRune(rune: string): string {
  const escaped = escapes[rune];
  if (escaped !== undefined) return escaped;
  if (isGoPrintable(rune)) return rune;
  const code = rune.codePointAt(0) ?? 0;
  if (code < 0x80) return `\\x${code.toString(16).padStart(2, "0")}`;
  if (code < 0x10000) return `\\u${code.toString(16).padStart(4, "0")}`;
  return `\\U${code.toString(16).padStart(8, "0")}`;
}

/**
 * Whether Go prints a character unescaped: letters, marks, numbers, punctuation, symbols and the
 * ASCII space. Mirrors: Go strconv.IsPrint. Results differ for characters that only one of Node's
 * and Go's Unicode tables has.
 */
export function isGoPrintable(rune: string): boolean {
  return rune === " " || /^[\p{L}\p{M}\p{N}\p{P}\p{S}]$/u.test(rune);
}

/**
 * Double-quotes a string and escapes every non-ASCII or control byte, as errors from Go's time
 * package do.
 */
export function goTimeQuote(text: string): string {
  const quoted = Array.from(Buffer.from(text), (byte) => {
    if (byte < 0x20 || byte >= 0x80) return `\\x${byte.toString(16).padStart(2, "0")}`;
    return String.fromCharCode(byte).replace(/["\\]/, "\\$&");
  });
  return `"${quoted.join("")}"`;
}

const escapedCharacters: { readonly [letter: string]: string } = {
  a: "\x07",
  b: "\b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
  '"': '"',
  "\\": "\\",
};

const escapePattern =
  /\\(?:([abfnrtv"\\])|x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|([0-7]{3}))/gy;

/**
 * Unquotes a double-quoted string. Throws GoValueError. Mirrors: Go strconv.Unquote.
 *
 * Deviates: an escaped byte above 0x7f becomes that code point, because JavaScript strings cannot
 * hold raw bytes. Single quotes and backquotes are rejected.
 */
export function goUnquote(text: string): string {
  if (text.length < 2 || !text.startsWith('"') || !text.endsWith('"')) throw syntaxError();
  let unquoted = "";
  const end = text.length - 1;
  for (let index = 1; index < end;) {
    const character = text.charAt(index);
    if (character === '"' || character === "\n") throw syntaxError();
    if (character !== "\\") {
      unquoted += character;
      index += 1;
      continue;
    }
    escapePattern.lastIndex = index;
    const match = escapePattern.exec(text);
    if (match === null || escapePattern.lastIndex > end) throw syntaxError();
    unquoted += decodeEscape(match);
    index = escapePattern.lastIndex;
  }
  return unquoted;
}

function decodeEscape(match: RegExpExecArray): string {
  const [, letter, byte, shortUnicode, longUnicode, octal] = match;
  if (letter !== undefined) return escapedCharacters[letter] ?? letter;
  const hex = byte ?? shortUnicode ?? longUnicode;
  const code = hex === undefined ? Number.parseInt(octal ?? "0", 8) : Number.parseInt(hex, 16);
  const isSurrogate = code >= 0xd800 && code <= 0xdfff;
  const isByte = byte !== undefined || octal !== undefined;
  const maxCode = isByte ? 0xff : 0x10ffff;
  if (code > maxCode || isSurrogate) throw syntaxError();
  return String.fromCodePoint(code);
}

function syntaxError(): GoValueError {
  return new GoValueError(goTexts.invalidSyntax);
}

/**
 * Trims whitespace from both ends. Mirrors: Go strings.TrimSpace, which keeps a byte order mark.
 */
export function goTrimSpace(text: string): string {
  return text.replace(/^\p{White_Space}+|(?<!\p{White_Space})\p{White_Space}+$/gu, "");
}
