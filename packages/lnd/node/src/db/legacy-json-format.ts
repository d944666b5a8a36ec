import { CorruptLogError } from "./log-format.ts";

const formatPrefix = '{"format":"leaderlab key-value file 1"';

interface LegacyJsonFile {
  /** Pairs of key and value in base64. */
  readonly entries: readonly (readonly [string, string])[];
}

/** Returns whether a file has the format of leaderlab 0.1.0: one JSON object, without checksums. */
export function isLegacyJson(file: Buffer): boolean {
  return file.toString("latin1", 0, formatPrefix.length) === formatPrefix;
}

/**
 * Parses a 0.1.0 file into values by latin1 key. Throws a `CorruptLogError` if it is truncated or
 * modified.
 */
export function readLegacyJson(file: Buffer): Map<string, Buffer> {
  const text = file.toString("latin1");
  let entries: Map<string, Buffer>;
  try {
    entries = parseEntries(text);
  } catch (error) {
    const { message } = error as Error;
    const position = /at position (\d+)/.exec(message)?.[1];
    throw new CorruptLogError(position === undefined ? file.length : Number(position), message);
  }
  const difference = firstDifference(text, writeLegacyJson(entries));
  if (difference !== undefined)
    throw new CorruptLogError(difference, "the content has been modified");
  return entries;
}

function parseEntries(text: string): Map<string, Buffer> {
  const { entries } = JSON.parse(text) as LegacyJsonFile;
  return new Map(
    entries.map(([key, value]) => [
      Buffer.from(key, "base64").toString("latin1"),
      Buffer.from(value, "base64"),
    ]),
  );
}

/** Reproduces exactly what 0.1.0 wrote for these entries. */
function writeLegacyJson(entries: ReadonlyMap<string, Buffer>): string {
  const pairs = Array.from(entries, ([key, value]) => [
    Buffer.from(key, "latin1").toString("base64"),
    value.toString("base64"),
  ]);
  return JSON.stringify({ format: "leaderlab key-value file 1", entries: pairs });
}

function firstDifference(a: string, b: string): number | undefined {
  if (a === b) return undefined;
  let index = 0;
  while (a[index] === b[index]) index++;
  return index;
}
