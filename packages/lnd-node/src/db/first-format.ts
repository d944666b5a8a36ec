import { LogDamage } from "./log-format.ts";

const start = '{"format":"leaderlab key-value file 1"';

interface FirstFormat {
  /** Pairs of key and value in base64. */
  readonly entries: readonly (readonly [string, string])[];
}

/** Whether a file is in the format of leaderlab 0.1.0: one JSON object, without checksums. */
export function isFirstFormat(file: Buffer): boolean {
  return file.toString("latin1", 0, start.length) === start;
}

/** The entries by key, one character per byte. Throws LogDamage when a part is missing or is not as 0.1.0 writes it. */
export function readFirstFormat(file: Buffer): Map<string, Buffer> {
  const text = file.toString("latin1");
  let entries: Map<string, Buffer>;
  try {
    entries = parseEntries(text);
  } catch (error) {
    const { message } = error as Error;
    const place = /at position (\d+)/.exec(message)?.[1];
    throw new LogDamage(place === undefined ? file.length : Number(place), message);
  }
  const difference = firstDifference(text, writeFirstFormat(entries));
  if (difference !== undefined) throw new LogDamage(difference, "it is not as it was written");
  return entries;
}

function parseEntries(text: string): Map<string, Buffer> {
  const { entries } = JSON.parse(text) as FirstFormat;
  return new Map(
    entries.map(([key, value]) => [
      Buffer.from(key, "base64").toString("latin1"),
      Buffer.from(value, "base64"),
    ]),
  );
}

/** The exact output of 0.1.0 for these entries. */
function writeFirstFormat(entries: ReadonlyMap<string, Buffer>): string {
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
