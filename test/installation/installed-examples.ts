import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  assertTestsPassed,
  type Example,
  writeExamples,
} from "../embedding/documented-examples.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";
import { type InstalledCopy, install, pack } from "./installed-copy.ts";

/** Installs the packed package with TypeScript and the test runners, and writes the examples there. */
export async function installWithExamples(examples: readonly Example[]): Promise<InstalledCopy> {
  using folder = temporaryFolder();
  const flags = [`typescript@${readJson("node_modules/typescript/package.json").version}`];
  const runners = readJson("test/parts/test-runners/package.json").dependencies;
  flags.push(...Object.entries(runners).map((row) => row.join("@")));
  const copy = await install(process.execPath, { spec: pack(folder.path), flags });
  writeExamples(join(copy.folder, "as-written"), examples, ".test.mjs");
  return copy;
}

/** Runs one runner's examples, which are in `parent`, with one process for those that share a folder. */
export async function runExamples(
  installed: InstalledCopy,
  runner: string,
  chosen: readonly Example[],
  parent = "as-written",
) {
  const jest = join(installed.folder, "node_modules/jest/bin/jest.js");
  const commands: Readonly<Record<string, readonly [string, ...string[]]>> = {
    node: ["node", "--test"],
    "node:test": ["node", "--test"],
    vitest: ["vitest", "run"],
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

function readJson(path: string) {
  return JSON.parse(readFileSync(join(root, path), "utf8"));
}
