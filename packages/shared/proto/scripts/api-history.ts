import { readFileSync, writeFileSync } from "node:fs";

/**
 * Maps each API element of an lnd release, such as `method lnrpc.Lightning.GetInfo`, to `yes` or
 * `deprecated`.
 */
export type ApiSurface = ReadonlyMap<string, string>;

/**
 * The differences between lnd's releases. An element without a row is present, and not deprecated,
 * in every release.
 */
export interface ApiHistory {
  /** One release per minor version, oldest first, followed by `master`. */
  readonly releases: readonly string[];
  /** For each release: `yes`, `deprecated` or `-`. */
  readonly rows: ReadonlyMap<string, readonly string[]>;
}

const file = new URL("../protos/lnd-api-history.tsv", import.meta.url);

/** Reads protos/lnd-api-history.tsv. */
export function readApiHistory(): ApiHistory {
  const lines = readFileSync(file, "utf8").trimEnd().split("\n");
  const [header = [], ...rows] = lines.map((line) => line.split("\t"));
  return {
    releases: header.slice(2),
    rows: new Map(rows.map(([kind, name, ...cells]) => [`${kind} ${name}`, cells])),
  };
}

/** Replaces protos/lnd-api-history.tsv. */
export function writeApiHistory({ releases, rows }: ApiHistory): void {
  const lines = [...rows].map(([key, cells]) => [key.replace(" ", "\t"), ...cells].join("\t"));
  writeFileSync(
    file,
    `${[["kind", "name", ...releases].join("\t"), ...lines.sort()].join("\n")}\n`,
  );
}

/**
 * Adds a release's column, replacing any existing column for the same minor version. `theirs` is
 * that release's API, and `ours` is the API in this package's .proto files. An element that has no
 * row and is not in `ours` is new in this release.
 */
export function withRelease(
  history: ApiHistory,
  release: string,
  surfaces: { readonly theirs: ApiSurface; readonly ours: ApiSurface },
): ApiHistory {
  const { theirs, ours } = surfaces;
  const minorVersion = (name: string) => Number(name.split(".")[1] ?? Number.POSITIVE_INFINITY);
  const minors = history.releases.map(minorVersion);
  const column = minors.findIndex((minor) => minor >= minorVersion(release));
  const replaced = minors[column] === minorVersion(release) ? 1 : 0;
  const rows = new Map<string, readonly string[]>();
  for (const key of new Set([...history.rows.keys(), ...theirs.keys(), ...ours.keys()])) {
    const before = history.rows.get(key) ?? minors.map(() => (ours.has(key) ? "yes" : "-"));
    const cells = before.toSpliced(column, replaced, theirs.get(key) ?? "-");
    if (cells.some((cell) => cell !== "yes")) rows.set(key, cells);
  }
  return { releases: history.releases.toSpliced(column, replaced, release), rows };
}

/** Renders the history as a module, abbreviating each cell to its first letter. */
export function renderApiHistory({ releases, rows }: ApiHistory): string {
  const lines = [...rows].map(([key, cells]) => {
    return `  "${key}": "${cells.map((cell) => cell[0]).join("")}",`;
  });
  return `// Written by \`npm run gen\` from protos/; do not edit.

export const releases: readonly string[] = ${JSON.stringify(releases)};

export const apiHistory: { readonly [kindAndName: string]: string } = {
${lines.join("\n")}
};
`;
}
