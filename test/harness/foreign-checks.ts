import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { TestProcess } from "./child-process.ts";

/** The timeout for all the checks of one non-JavaScript client. */
export const foreignTimeoutMs = 180_000;

/**
 * Runs an external program that checks an etcd, and reports each check as a subtest. The program
 * prints one JSON object per line: `{"check":"title"}` for each check, with an `"error"` field if
 * it failed, and finally `{"done":N}`.
 */
export async function runForeignChecks(
  t: TestContext,
  command: readonly [string, ...string[]],
  env: Readonly<Record<string, string>> = {},
): Promise<void> {
  await using program = new TestProcess(command, { signal: t.signal, env });
  for (let count = 0; ; count++) {
    const line = JSON.parse(await program.nextLine(/^\{"(check|done)"/)) as CheckLine;
    if ("done" in line) {
      assert.ok(count > 0 && count === line.done, `${count} of ${line.done} checks were reported`);
      break;
    }
    await t.test(line.check, () => {
      if (line.error !== undefined) assert.fail(line.error);
    });
  }
  assert.equal((await program.ended).code, 0);
}

type CheckLine = { readonly check: string; readonly error?: string } | { readonly done: number };
