/** A JSON string that protojson rejects. The message is Go's, without the position. */
export class GoJsonTextError extends Error {
  override readonly name = "GoJsonTextError";
  /** Whether the input ended inside an escape sequence, in which case Go reports no position. */
  readonly isEof: boolean;

  constructor(reason: string, isEof = false) {
    super(reason);
    this.isEof = isEof;
  }
}

/**
 * Decodes the JSON string at offset `at` of syntactically valid, latin1-encoded JSON. Throws
 * GoJsonTextError for invalid UTF-8 or an unpaired surrogate.
 *
 * Mirrors: google.golang.org/protobuf/internal/encoding/json, decode_string.go.
 */
export function decodeGoJsonString(value: string, at: number): string {
  let end = at + 1;
  try {
    while (end < value.length && value[end] !== '"') {
      if (value[end] !== "\\") end += 1;
      else end = value[end + 1] === "u" ? skipUnicodeEscape(value, end) : end + 2;
    }
  } catch (error) {
    // Go reports whichever error comes first in the string.
    decodeUtf8(value.slice(at + 1, end));
    throw error;
  }
  const text = decodeUtf8(value.slice(at + 1, end));
  return text.includes("\\") ? JSON.parse(`"${text}"`) : text;
}

const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

function decodeUtf8(bytes: string): string {
  try {
    return decoder.decode(Buffer.from(bytes, "latin1"));
  } catch {
    throw new GoJsonTextError("invalid UTF-8 in string");
  }
}

const escapeLength = 6;
const isHighSurrogate = (code: number) => code >= 0xd800 && code <= 0xdbff;
const isLowSurrogate = (code: number) => code >= 0xdc00 && code <= 0xdfff;

/** Returns the offset after a `\u` escape, or after both halves of a surrogate pair. */
function skipUnicodeEscape(value: string, at: number): number {
  const code = Number.parseInt(value.slice(at + 2, at + escapeLength), 16);
  const end = at + escapeLength;
  if (!isHighSurrogate(code) && !isLowSurrogate(code)) return end;
  const nextEscape = value.slice(end, end + escapeLength);
  if (nextEscape.length < escapeLength) throw new GoJsonTextError("unexpected EOF", true);
  const [, digits] = /^\\u([0-9a-fA-F]{4})$/.exec(nextEscape) ?? [];
  const low = Number.parseInt(digits ?? "0", 16);
  if (!isHighSurrogate(code) || !isLowSurrogate(low)) {
    throw new GoJsonTextError(`invalid escape code ${JSON.stringify(nextEscape)} in string`);
  }
  return end + escapeLength;
}
