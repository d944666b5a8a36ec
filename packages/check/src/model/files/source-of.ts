import { SourceError } from "./source-error.ts";
import type { SourceText } from "./source-text.ts";

/**
 * Decodes a file as UTF-8, or as UTF-16 if it has a byte order mark. Throws a SourceError for
 * binary data, and for CR-only line endings, which none of the programs that read these files
 * support.
 */
export function sourceOf(file: string, bytes: Buffer): SourceText {
  const encoding = detectEncoding(bytes);
  const text = new TextDecoder(encoding).decode(bytes);
  if (text.includes("\0")) {
    throw new SourceError(`${file} is not text: it contains NUL bytes; save it as UTF-8`);
  }
  if (text.includes("\r") && !text.includes("\n")) {
    throw new SourceError(
      `${file} has CR line endings; save it with LF: tr '\\r' '\\n' < OLD > NEW`,
    );
  }
  return { file, text, ...(encoding !== "utf-8" && { isUtf16: true }) };
}

function detectEncoding([first, second]: Buffer): "utf-8" | "utf-16le" | "utf-16be" {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  return first === 0xfe && second === 0xff ? "utf-16be" : "utf-8";
}
