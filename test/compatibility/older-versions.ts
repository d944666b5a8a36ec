import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../tidy/source-files.ts";

/** The baselines of which old programs, types and tables are kept: the first release and later commits. */
export const olderVersions = ["0.1.0", "bfb3d79", "425fbad", "21be8df7", "f69a990f"] as const;
/** Every version whose exports, flags and routes are listed. */
export const listedVersions = [
  ...olderVersions,
  "0.2.0",
  "0.3.0",
  "0.4.0",
  "0.5.0",
  "0.6.0",
  "0.7.0",
  "0.8.0",
  "0.9.0",
] as const;
export type OlderVersion = (typeof listedVersions)[number];

/** Names each commit's files in `test/data` and `programs/` after the feature that it was the first baseline to have. */
const fileNames: Readonly<Record<OlderVersion, string>> = {
  "0.1.0": "0.1.0",
  bfb3d79: "with-networks",
  "425fbad": "with-etcd-members",
  "21be8df7": "with-stored-labs",
  f69a990f: "with-real-lnd",
  "0.2.0": "0.2.0",
  "0.3.0": "0.3.0",
  "0.4.0": "0.4.0",
  "0.5.0": "0.5.0",
  "0.6.0": "0.6.0",
  "0.7.0": "0.7.0",
  "0.8.0": "0.8.0",
  "0.9.0": "0.9.0",
};

/** A version's public surface: exported values by module, flags by command, and playground API routes. */
export interface Surface {
  readonly exports: { readonly [module: string]: readonly string[] };
  readonly flags: { readonly [command: string]: readonly string[] };
  readonly routes?: readonly string[];
}

export function readSurface(version: OlderVersion): Surface {
  return JSON.parse(
    readFileSync(join(root, `test/data/surface-${fileNames[version]}.json`), "utf8"),
  );
}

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
