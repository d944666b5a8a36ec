import { readFile } from "./read-file.ts";

/** Decodes text according to its byte order mark, or as UTF-8 if it has none. */
export function decodeText(bytes: Buffer): string {
  const encoding = !isUtf16(bytes) ? "utf-8" : bytes[0] === 0xff ? "utf-16le" : "utf-16be";
  return new TextDecoder(encoding).decode(bytes);
}

/** Whether the bytes begin with a byte order mark of UTF-16. */
export function isUtf16([first, second]: Uint8Array): boolean {
  return (first === 0xff && second === 0xfe) || (first === 0xfe && second === 0xff);
}

/** Returns a file's content, or null if it cannot be read. */
export function tryReadText(path: string, encoding: "utf8" | "hex"): string | null {
  try {
    return readFile(path).toString(encoding);
  } catch {
    return null;
  }
}
