import { GoValueError } from "./go-quote.ts";
import { goTexts } from "./go-texts.ts";

/** The two base64 alphabets, which differ in their last two characters. */
export type GoBase64Alphabet = "standard" | "url";

const alphabets = {
  standard: /[A-Za-z0-9+/]/,
  url: /[A-Za-z0-9_-]/,
} as const;

/**
 * Decodes padded base64, ignoring line breaks. Throws GoValueError with the offset of the first
 * invalid byte. Mirrors: Go base64.StdEncoding and URLEncoding.
 */
export function parseGoBase64(text: string, alphabet: GoBase64Alphabet = "standard"): Buffer {
  const bytes = Buffer.from(text).toString("latin1");
  const invalidAt = (index: number) => new GoValueError(goTexts.base64(index));
  let digits = "";
  for (const [index, byte] of [...bytes].entries()) {
    if (alphabets[alphabet].test(byte)) digits += byte;
    else if (byte === "=") {
      const offset = findInvalidPadding(bytes, index + 1, digits.length % 4);
      if (offset !== undefined) throw invalidAt(offset);
      return Buffer.from(digits, "base64url");
    } else if (!/[\r\n]/.test(byte)) throw invalidAt(index);
  }
  const rest = digits.length % 4;
  if (rest !== 0) throw invalidAt(bytes.length - rest);
  return Buffer.from(digits, "base64url");
}

/**
 * Returns the offset of invalid padding, if any. `from` is the offset after the first `=`, and
 * `groupDigits` the number of digits in the last group of four.
 */
function findInvalidPadding(bytes: string, from: number, groupDigits: number): number | undefined {
  if (groupDigits < 2) return from - 1;
  const skipLineEnds = (start: number) => {
    let index = start;
    while (/[\r\n]/.test(bytes[index] ?? "")) index += 1;
    return index;
  };
  let end = from;
  if (groupDigits === 2) {
    end = skipLineEnds(end);
    if (end === bytes.length) return end;
    if (bytes[end] !== "=") return end - 1;
    end += 1;
  }
  end = skipLineEnds(end);
  return end < bytes.length ? end : undefined;
}
