import { readFileSync, writeFileSync } from "node:fs";

/**
 * The differences between lnd's releases. A method, route, field, enum value or flag without a row
 * is present, and not deprecated, in every release.
 */
export interface ApiHistory {
  /** Every tagged release, oldest first. */
  readonly releases: readonly string[];
  /** A letter for each release: `+` for present, `d` for deprecated, and `-` for absent. */
  readonly rows: ReadonlyMap<string, string>;
}

const file = new URL("../protos/lnd-api-history.tsv", import.meta.url);

/** Reads protos/lnd-api-history.tsv. */
export function readApiHistory(): ApiHistory {
  const lines = readFileSync(file, "utf8").trimEnd().split("\n");
  const [[, releases = ""] = [], ...rows] = lines.map((line) => line.split("\t"));
  return {
    releases: releases.split(" "),
    rows: new Map(rows.map(([key = "", letters = ""]) => [key, letters])),
  };
}

/** Replaces protos/lnd-api-history.tsv. */
export function writeApiHistory({ releases, rows }: ApiHistory): void {
  const lines = [["element", releases.join(" ")], ...rows].map((cells) => `${cells.join("\t")}\n`);
  writeFileSync(file, lines.join(""));
}

/** Renders the history as a module. */
export function renderApiHistory({ releases, rows }: ApiHistory): string {
  const lines = Array.from(rows, ([key, letters]) => `  "${key}": "${letters}",`);
  return `// Written by \`npm run gen\` from protos/; do not edit.

export const releases: readonly string[] = ${JSON.stringify(releases)};

export const apiHistory: { readonly [kindAndName: string]: string } = {
${lines.join("\n")}
};
`;
}
