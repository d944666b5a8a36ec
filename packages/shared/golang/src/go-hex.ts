import { GoValueError, isGoPrintable } from "./go-quote.ts";
import { goTexts } from "./go-texts.ts";

/** Decodes hexadecimal digits of either case. Throws GoValueError. Mirrors: Go hex.DecodeString. */
export function parseGoHex(text: string): Buffer {
  const invalidCharacter = /[^0-9a-fA-F]/u.exec(text)?.[0];
  const invalidByte = invalidCharacter === undefined ? undefined : Buffer.from(invalidCharacter)[0];
  if (invalidByte !== undefined)
    throw new GoValueError(goTexts.invalidHexByte(describeByte(invalidByte)));
  if (text.length % 2 !== 0) throw new GoValueError(goTexts.oddHexLength);
  return Buffer.from(text, "hex");
}

/** Formats a byte like Go's `%#U`: `U+007A 'z'`. An unprintable character is omitted. */
function describeByte(byte: number): string {
  const code = `U+${byte.toString(16).toUpperCase().padStart(4, "0")}`;
  const character = String.fromCharCode(byte);
  return isGoPrintable(character) ? `${code} '${character}'` : code;
}
