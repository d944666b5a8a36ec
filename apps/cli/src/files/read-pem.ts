import { decodeText } from "@leaderlab/files";
import { UsageError } from "@leaderlab/options";
import { readInputFile } from "./read-file.ts";

const maxPemBytes = 1024 * 1024;

/** Reads the PEM file that the flag `name` names, as UTF-8 without a byte order mark. */
export function readPem(path: string, name: string): Buffer {
  let text: string;
  try {
    text = decodeText(readInputFile(path, maxPemBytes));
  } catch (error) {
    throw new UsageError(`--${name}: ${error instanceof Error ? error.message : String(error)}`);
  }
  if (text.includes("-----BEGIN ")) return Buffer.from(text);
  throw new UsageError(`--${name} takes a PEM file; ${path} is not one`);
}
