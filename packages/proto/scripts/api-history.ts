import { readFileSync, writeFileSync } from "node:fs";

/** The methods, routes, fields and enum values of one lnd, as `method lnrpc.Lightning.GetInfo`: `yes` or `deprecated`. */
export type ApiSurface = ReadonlyMap<string, string>;

/** What differs between lnd's releases. A name without a row is in all of them and not deprecated. */
export interface ApiHistory {
  /** One for each minor version, the oldest first, then `master`. */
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
 * The history with a release's column, which replaces that of the same minor version. A name that has no row and is not
 * in `ours`, the package's own .proto files, is new in this release.
 */
export function withRelease(
  history: ApiHistory,
  release: string,
  surfaces: { readonly theirs: ApiSurface; readonly ours: ApiSurface },
): ApiHistory {
  const { theirs, ours } = surfaces;
  const minorOf = (name: string) => Number(name.split(".")[1] ?? Number.POSITIVE_INFINITY);
  const minors = history.releases.map(minorOf);
  const column = minors.findIndex((minor) => minor >= minorOf(release));
  const replaced = minors[column] === minorOf(release) ? 1 : 0;
  const rows = new Map<string, readonly string[]>();
  for (const key of new Set([...history.rows.keys(), ...theirs.keys(), ...ours.keys()])) {
    const before = history.rows.get(key) ?? minors.map(() => (ours.has(key) ? "yes" : "-"));
    const cells = before.toSpliced(column, replaced, theirs.get(key) ?? "-");
    if (cells.some((cell) => cell !== "yes")) rows.set(key, cells);
  }
  return { releases: history.releases.toSpliced(column, replaced, release), rows };
}

/** The history as a module, with the first letter of each cell. */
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
