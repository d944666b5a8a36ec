import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../tidy/source-files.ts";

/**
 * The builds whose files are in `test/data`, with their folders' names. A commit between releases
 * is named after the feature that it was the first to have.
 */
const fileNames = {
  "0.1.0": "0.1.0",
  bfb3d79: "with-networks",
  "425fbad": "with-etcd-members",
  "21be8df7": "with-stored-labs",
  "0.2.0": "0.2.0",
  "0.3.0": "0.3.0",
  "0.5.0": "0.5.0",
  "0.10.0": "0.10.0",
  "1.0.0": "1.0.0",
  "2.0.0": "2.0.0",
} as const;

export type OlderVersion = keyof typeof fileNames;

/** Returns the path of a file that an older version wrote. */
export function storedPath(version: OlderVersion, name: string): string {
  return join(root, `test/data/leaderlab-${fileNames[version]}`, name);
}

export function readStored(version: OlderVersion, name: string): string {
  return readFileSync(storedPath(version, name), "utf8");
}

export function readJsonLines(text: string): readonly unknown[] {
  return text
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
}

/** Returns the paths of fields that an older response has and a newer one lacks. Array elements are merged. */
export function missingFields(then: unknown, now: unknown): readonly string[] {
  const present = new Set(listFields(now));
  return [...new Set(listFields(then))].filter((field) => !present.has(field));
}

function listFields(value: unknown, path = ""): readonly string[] {
  if (typeof value !== "object" || value === null) return [path];
  if (Array.isArray(value)) return value.flatMap((element) => listFields(element, `${path}[]`));
  return [
    path,
    ...Object.entries(value).flatMap(([name, part]) => listFields(part, `${path}.${name}`)),
  ];
}
