import { SourceError } from "./source-error.ts";
import type { SourceText } from "./source-text.ts";

const mebibyte = 1024 * 1024;

/** The size limit of every file: 4 MiB, since one file may hold the manifests of a whole cluster. */
export const maxSourceBytes = 4 * mebibyte;
/** The size limit of a proxy's configuration, an lnd.conf, a Dockerfile and a script. */
export const maxPlainChars = mebibyte;

/** Throws a SourceError for a file that is too large to be read. */
export function refuseLarge({ file, text }: SourceText, most = maxSourceBytes): void {
  if (text.length > most) throw new SourceError(tooLarge(file, most));
}

/** The message for a file above the limit. */
export function tooLarge(file: string, most = maxSourceBytes): string {
  return `${file} is larger than ${most / mebibyte} MiB, the limit for its kind: check the part that is about lnd`;
}
