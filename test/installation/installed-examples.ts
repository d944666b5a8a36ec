import assert from "node:assert/strict";
import { symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  assertTestsPassed,
  type Example,
  writeExamples,
} from "../embedding/documented-examples.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";
import { type InstalledCopy, install, pack } from "./installed-copy.ts";

const runners = join(root, ".cache/test-runners/node_modules");

/**
 * Installs the packed package, and writes the examples there. The manual tells readers to install
 * their test runner and their clients of lnd and etcd. Those are already installed, so they are
 * linked into the parent folder, where Node finds them too.
 */
export async function installWithExamples(examples: readonly Example[]): Promise<InstalledCopy> {
  using folder = temporaryFolder();
  const copy = await install({ spec: pack(folder.path), flags: [] });
  symlinkSync(runners, join(copy.folder, "../node_modules"));
  symlinkSync(join(root, "node_modules/.bin/tsc"), join(copy.folder, "node_modules/.bin/tsc"));
  await writeExamples(join(copy.folder, "as-written"), examples, ".test.mjs");
  return copy;
}

/** Runs one runner's examples, which are in `parent`, with one process for those that share a folder. */
export async function runExamples(
  installed: InstalledCopy,
  runner: string,
  chosen: readonly Example[],
  parent = "as-written",
) {
  const jest = join(runners, "jest/bin/jest.js");
  const commands: Readonly<Record<string, readonly [string, ...string[]]>> = {
    node: ["node", "--test"],
    "node:test": ["node", "--test"],
    vitest: [join(runners, ".bin/vitest"), "run"],
    jest: ["node", "--experimental-vm-modules", jest, "--testMatch"],
  };
  const command = commands[runner] ?? assert.fail(`no command for ${runner}`);
  const files = chosen.map(({ stem }) => join(installed.folder, parent, `${stem}.test.mjs`));
  assert.ok(files.length > 0);
  for (const folder of new Set(files.map(dirname))) {
    const own = files.filter((file) => dirname(file) === folder);
    const { code, output } = await installed.runIn(folder, ...command, ...own);
    assert.equal(code, 0, output);
    if (runner !== "node") assertTestsPassed(output);
  }
}
