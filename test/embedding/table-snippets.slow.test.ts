import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { root } from "../tidy/source-files.ts";
import { createScopes, type Scope } from "./table-scopes.ts";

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

const rows = pages.flatMap(readRows);
const sections = new Set(
  rows
    .filter(({ snippets }) => snippets.some((code) => /\w\(|^\{/.test(code)))
    .map(({ section }) => section),
);

test("every table that shows code has a scope to run in", () => {
  assert.deepEqual([...sections].toSorted(), Object.keys(createScopes).toSorted());
});

for (const [section, createScope] of Object.entries(createScopes)) {
  test(`the snippets in the table of ${section} run`, { timeout: 240_000 }, async () => {
    const cleanups: (() => unknown)[] = [];
    try {
      const startRow = await createScope((cleanup) => cleanups.push(cleanup));
      for (const { snippets } of rows.filter((row) => row.section === section)) {
        await runRow(snippets, startRow, (cleanup) => cleanups.push(cleanup));
      }
    } finally {
      for (const cleanup of cleanups.reverse()) await cleanup();
    }
  });
}

/**
 * Runs a row's snippets in order. A bare member such as `release()` belongs to the scope's subject,
 * or to the server that the previous snippet started.
 */
async function runRow(
  snippets: readonly string[],
  startRow: () => Promise<Scope> | Scope,
  defer: (cleanup: () => unknown) => void,
): Promise<void> {
  let started: object | undefined;
  const scope = await startRow();
  for (const code of snippets) {
    const { variables = {}, subject = {}, use } = scope;
    const run = new Function(
      "variables",
      "subject",
      `with (subject) with (variables) return ${code}`,
    );
    let result: unknown;
    try {
      result = await run(variables, started ?? subject);
      await use?.(result);
    } catch (cause) {
      throw new Error(`${code} failed: ${(cause as Error).message}`, { cause });
    }
    if (!code.endsWith(")")) assert.notEqual(result, undefined, `${code} does not exist`);
    if (/^start[A-Z]\w*\(\{/.test(code)) {
      const server = result as { stop(): Promise<void> };
      started = server;
      defer(() => server.stop());
    }
  }
}
