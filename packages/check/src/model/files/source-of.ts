import { SourceError } from "./source-error.ts";
import type { SourceText } from "./source-text.ts";

/**
 * The text of a file's bytes: UTF-8, or UTF-16 with the byte order mark that Windows writes. Throws a SourceError for
 * anything else, and for the line ends of old Macs, which no program that reads these files supports.
 */
export function sourceOf(file: string, bytes: Buffer): SourceText {
  const encoding = encodingOf(bytes);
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

function encodingOf([first, second]: Buffer): "utf-8" | "utf-16le" | "utf-16be" {
  if (first === 0xff && second === 0xfe) return "utf-16le";
  return first === 0xfe && second === 0xff ? "utf-16be" : "utf-8";
}
