import assert from "node:assert/strict";
import { test } from "node:test";
import { rows } from "./table-rows.ts";
import { createScopes, type Scope } from "./table-scopes.ts";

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
