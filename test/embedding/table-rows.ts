import { readFileSync } from "node:fs";
import { root } from "../tidy/source-files.ts";

/** The pages whose tables show JavaScript in their first column. */
const pages = [
  "docs/guides/development.md",
  "docs/guides/etcd.md",
  "docs/guides/lnd-in-tests.md",
  "docs/guides/race.md",
  "docs/reference/counterparty.md",
  "docs/reference/etcd-server.md",
  "docs/reference/test-library.md",
];

interface Row {
  /** The page and the heading above the table, such as `docs/guides/etcd.md#Make requests fail`. */
  readonly section: string;
  /** The code spans in the row's first cell. */
  readonly snippets: readonly string[];
}

function readRows(page: string): readonly Row[] {
  const lines = readFileSync(`${root}/${page}`, "utf8").split("\n");
  let heading = "";
  return lines.flatMap((line, index) => {
    heading = /^#+ (.*)/.exec(line)?.[1] ?? heading;
    const isHeader = lines[index + 1]?.startsWith("|---");
    const cell = isHeader ? "" : (/^\| ([^|]*) \|/.exec(line)?.[1] ?? "");
    const snippets = [...cell.matchAll(/`([^`]+)`/g)].map(([, code = ""]) => code);
    return snippets.length === 0 ? [] : [{ section: `${page}#${heading}`, snippets }];
  });
}

/** The rows of the manual's tables that show JavaScript. */
export const rows = pages.flatMap(readRows);
