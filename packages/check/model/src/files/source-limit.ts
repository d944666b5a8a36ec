import { SourceError } from "./source-error.ts";
import type { SourceText } from "./source-text.ts";

const mebibyte = 1024 * 1024;

/** The maximum size of any file: 4 MiB, since one file may hold the manifests of a whole cluster. */
export const maxSourceBytes = 4 * mebibyte;
/** The maximum size of a proxy configuration, lnd.conf, Dockerfile or script. */
export const maxPlainChars = mebibyte;

/** Throws a SourceError if a file is too large. */
export function assertSizeLimit({ file, text }: SourceText, maxSize = maxSourceBytes): void {
  if (text.length > maxSize) throw new SourceError(tooLarge(file, maxSize));
}

/** Returns the error message for a file that is too large. */
export function tooLarge(file: string, maxSize = maxSourceBytes): string {
  return `${file} is larger than ${maxSize / mebibyte} MiB, the limit for its kind: check the part that is about lnd`;
}
