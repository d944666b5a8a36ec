import assert from "node:assert/strict";
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { TestProcess } from "../harness/child-process.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

export type Edit = readonly [from: string | RegExp, to: string];

/** Changes to the copied files, and the variables of the process. */
export interface ExampleOptions {
  readonly flows?: readonly Edit[];
  readonly wallet?: readonly Edit[];
  readonly adapter?: readonly Edit[];
  /** The changes to each file of examples/apps, by name. */
  readonly apps?: Readonly<Record<string, readonly Edit[]>>;
  readonly env?: Readonly<Record<string, string>>;
}

export const readExample = (name: string) =>
  readFileSync(join(root, "examples/develop", name), "utf8");

/** Copies the failover guide's examples as the guide does, edits them, and starts one. */
export function startExample(args: readonly string[], options: ExampleOptions = {}) {
  const folder = temporaryFolder();
  const temporary = join(folder.path, "tmp");
  mkdirSync(temporary);
  mkdirSync(join(folder.path, "node_modules"));
  symlinkSync(root, join(folder.path, "node_modules/leaderlab"));
  const files = {
    "flows.test.mjs": applyEdits(readExample("flows.test.mjs"), options.flows),
    "wallet.test.mjs": readExample("wallet.test.js"),
    "adapter.mjs": applyEdits(readExample("adapter.mjs"), options.adapter),
    "wallet.mjs": applyEdits(readExample("wallet.mjs"), options.wallet),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder.path, name), text);
  cpSync(join(root, "examples/apps"), join(folder.path, "apps"), { recursive: true });
  for (const [name, edits] of Object.entries(options.apps ?? {})) {
    const path = join(folder.path, "apps", name);
    writeFileSync(path, applyEdits(readFileSync(path, "utf8"), edits));
  }
  const example = new TestProcess([process.execPath, "--test-reporter=spec", ...args], {
    cwd: folder.path,
    env: { SWEEP: "", TMPDIR: temporary, ...options.env },
  });
  return {
    example,
    listTemporaryFiles: () => readdirSync(temporary),
    async [Symbol.asyncDispose]() {
      await example.kill("SIGTERM");
      folder[Symbol.dispose]();
    },
  };
}

/** Runs an example to its end. */
export async function runExample(args: readonly string[], options?: ExampleOptions) {
  await using started = startExample(args, options);
  const { code } = await started.example.ended;
  return { code, output: started.example.output };
}

/** Runs the standard flows whose names match a pattern. */
export const runFlows = (pattern: string, options?: ExampleOptions) =>
  runExample([`--test-name-pattern=^(${pattern})$`, "flows.test.mjs"], options);

/** Runs one flow on a changed copy of a sample in examples/apps. It is swept only with the fault `only`. */
export function runSampleFlow(sample: string, flow: string, edits: readonly Edit[], only?: string) {
  const sweep = `patience: "4s"${only ? `, only: "${only}"` : ""}`;
  return runExample([`--test-name-pattern=^(${flow})$`, `apps/${sample}.test.mjs`], {
    apps: { [`${sample}.mjs`]: edits, [`${sample}.test.mjs`]: [sweepWith(sweep)] },
    env: { SWEEP: only ? "" : "none" },
  });
}

/** Returns the wallet's expression for a pause of `ms`, which ends with `result`. */
export const pause = (ms: number, result = "0") =>
  `(await import("node:timers/promises")).scheduler.wait(${ms}).then(() => (${result}))`;

/** Returns the edit that adds options to the adapter's `settings.sweep`. */
export const sweepWith = (options: string): Edit => ["sweep: {", `sweep: { ${options},`];

/** Returns the edit that sets the adapter's `settings.knownFailures`. */
export const accept = (...entries: string[]): Edit => [
  "knownFailures: []",
  `knownFailures: ${JSON.stringify(entries)}`,
];

function applyEdits(text: string, edits: readonly Edit[] = []): string {
  return edits.reduce((before, [from, to]) => {
    const after = before.replace(from, () => to);
    assert.notEqual(after, before, `the example has no ${from}`);
    return after;
  }, text);
}
