import { getBOMEncoding, legacyHookDecode } from "@exodus/bytes/encoding-lite.js";
import { SourceError } from "./source-error.ts";
import type { SourceText } from "./source-text.ts";

/**
 * Decodes a file as UTF-8, or as UTF-16 if its byte order mark says so. Text is accepted too, because
 * Node keeps the mark when it reads a file as UTF-8.
 */
export function decodeSource(file: string, content: Uint8Array | string): SourceText {
  const bytes = typeof content === "string" ? new TextEncoder().encode(content) : content;
  const bom = getBOMEncoding(bytes);
  return { file, text: legacyHookDecode(bytes), ...(bom !== null && { bom }) };
}

/**
 * Like `decodeSource`, but throws a SourceError for binary data, and for CR-only line endings, which
 * none of the programs that read these files support.
 */
export function sourceOf(file: string, bytes: Buffer): SourceText {
  const source = decodeSource(file, bytes);
  const { text } = source;
  if (text.includes("\0")) {
    throw new SourceError(`${file} is not text: it contains NUL bytes; save it as UTF-8`);
  }
  if (text.includes("\r") && !text.includes("\n")) {
    throw new SourceError(
      `${file} has CR line endings; save it with LF: tr '\\r' '\\n' < OLD > NEW`,
    );
  }
  return source;
}
