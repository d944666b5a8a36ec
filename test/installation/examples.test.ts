import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { after, before, test } from "node:test";
import { testOldCommandLines } from "../compatibility/old-command-lines.ts";
import { testOldLabCommands } from "../compatibility/old-lab-commands.ts";
import { testOldPrograms } from "../compatibility/old-programs.ts";
import { testOldRoutes } from "../compatibility/old-routes.ts";
import {
  assertTestsPassed,
  type Example,
  findExamples,
  writeExamples,
} from "../embedding/documented-examples.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";
import { type InstalledCopy, install, pack } from "./installed-copy.ts";

const examples = findExamples();
const needed = needs(parts.node20, parts.dash, parts.curl, parts.jq);
const timeout = 300_000;

let copy: InstalledCopy;
before(
  async () => {
    if (needed.skip !== false) return;
    using place = temporaryFolder();
    const flags = [`typescript@${readJson("node_modules/typescript/package.json").version}`];
    const runners = readJson("test/parts/test-runners/package.json").dependencies;
    flags.push(...Object.entries(runners).map((row) => row.join("@")));
    copy = await install(parts.node20.program, { spec: pack(place.path), flags });
    writeExamples(join(copy.folder, "as-written"), examples, ".test.mjs");
    writeExamples(join(copy.folder, "typed"), examples, ".ts");
  },
  { timeout },
);
after(() => copy?.[Symbol.dispose]());

/** Runs one runner's examples, with one process for those that share a folder. */
async function runExamples(installed: InstalledCopy, runner: string, chosen: readonly Example[]) {
  const jest = join(installed.folder, "node_modules/jest/bin/jest.js");
  const commands: Readonly<Record<string, readonly [string, ...string[]]>> = {
    node: ["node", "--test"],
    "node:test": ["node", "--test"],
    vitest: ["vitest", "run"],
    jest: ["node", "--experimental-vm-modules", jest, "--testMatch"],
  };
  const command = commands[runner] ?? assert.fail(`no command for ${runner}`);
  const files = chosen.map(({ stem }) => join(installed.folder, "as-written", `${stem}.test.mjs`));
  assert.ok(files.length > 0);
  for (const folder of new Set(files.map(dirname))) {
    const own = files.filter((file) => dirname(file) === folder);
    const { code, output } = await installed.runIn(folder, ...command, ...own);
    assert.equal(code, 0, output);
    if (runner !== "node") assertTestsPassed(output);
  }
}

for (const runner of new Set(examples.map((example) => example.runner))) {
  test(`the examples for ${runner} run on Node 20.19 as they are written`, {
    ...needed,
    timeout,
  }, async () => {
    const own = examples.filter((example) => example.runner === runner);
    await runExamples(copy, runner, own);
  });
}

// Newer versions of Node are stricter about TLS, so the examples that connect to a node run on the newest,
// and the README's on those in between.
for (const [version, node] of Object.entries({
  22: parts.node22,
  24: parts.node24,
  26: parts.node26,
})) {
  test(`the examples that connect to lnd run on Node ${version}`, {
    skip: needed.skip || needs(node).skip,
    timeout,
  }, async () => {
    const chosen = examples
      .filter(({ runner, code }) => runner === "node:test" && /\bmacaroon\b/.test(code))
      .filter(({ name }) => node === parts.node26 || name.startsWith("README"));
    await runExamples(copy.withNode(node.program), "node:test", chosen);
  });
}

test("the examples are strict TypeScript, with the types of all packages checked", {
  ...needed,
  timeout,
}, async () => {
  const options = { strict: true, skipLibCheck: false, target: "es2022", module: "nodenext" };
  const files = examples.map(({ stem }) => `typed/${stem}.ts`);
  const config = { compilerOptions: { ...options, allowJs: true, noEmit: true }, files };
  writeFileSync(join(copy.folder, "tsconfig.json"), JSON.stringify(config));
  const { code, output } = await copy.run("tsc");
  assert.equal(code, 0, output);
});

// An installation is expensive, so the compatibility tests share this one.
for (const register of [testOldPrograms, testOldCommandLines, testOldLabCommands, testOldRoutes]) {
  register(() => copy, { ...needed, timeout });
}

function readJson(path: string) {
  return JSON.parse(readFileSync(join(root, path), "utf8"));
}
