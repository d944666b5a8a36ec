import { type FlagRow, flatten } from "./flag-row.ts";
import { helpRow } from "./go-flags.ts";
import type { LndEnvironment } from "./lnd-environment.ts";
import type { LndRelease } from "./lnd-release.ts";
import { getReleaseFlags } from "./release-flags.ts";
import { resolveDefault } from "./resolve-default.ts";

/** The column at which descriptions start, unless the flag is longer. */
const descriptionColumn = 46;

/**
 * Returns the help text, with lnd's groups and order. For a flag that has no effect here, a note
 * replaces the description.
 */
export function lndHelp(environment: LndEnvironment, release: LndRelease): string {
  const groups = flatten(getReleaseFlags(release).root).map(({ title, rows }) => ({ title, rows }));
  const parts = [...groups, { title: "Help Options", rows: [helpRow] }]
    .map(({ title, rows }) => ({ title, rows: rows.filter((row) => row.effect !== "hidden") }))
    .filter(({ rows }) => rows.length > 0)
    .map(({ title, rows }) =>
      [`${title}:`, ...rows.map((row) => formatRow(row, environment))].join("\n"),
    );
  return [`Usage:\n  ${environment.programName} [OPTIONS]`, ...parts].join("\n\n");
}

function formatRow(row: FlagRow, environment: LndEnvironment): string {
  const short = row.short === undefined ? "    " : `-${row.short}, `;
  const choices = row.choices.length === 0 ? "" : `[${row.choices.join("|")}]`;
  const flag = `  ${short}--${row.name}${row.type === "bool" ? "" : `=${choices}`}`;
  const paddedFlag = flag.length < descriptionColumn ? flag.padEnd(descriptionColumn) : `${flag}  `;
  return `${paddedFlag}${describe(row, environment)}`;
}

function describe(row: FlagRow, environment: LndEnvironment): string {
  if (row.effect === "testBuild") return "Only in test builds of lnd; no effect here";
  const description = row.effect === "used" ? row.description : `No effect here: ${row.type}`;
  const value = resolveDefault(row, environment);
  return value === "" || row.type === "bool" ? description : `${description} (default: ${value})`;
}
