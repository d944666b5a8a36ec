import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import {
  listChangedExamples,
  readReleasedFiles,
  writeFiles,
} from "../compatibility/released-examples.ts";
import {
  type Example,
  findExamples,
  moveToFreePorts,
  writeExamples,
} from "../embedding/documented-examples.ts";
import { needs, parts } from "../harness/required-part.ts";
import type { InstalledCopy } from "./installed-copy.ts";
import { installWithExamples, runExamples } from "./installed-examples.ts";
import { testFirstSweep, testReadme } from "./readme.ts";

const examples = findExamples();
const releasedExamples = listChangedExamples();
const needed = needs(parts.dash, parts.curl, parts.jq, parts.lndClients);
const timeout = 600_000;

let copy: InstalledCopy;
before(
  async () => {
    if (needed.skip !== false) return;
    copy = await installWithExamples(examples);
    await writeExamples(join(copy.folder, "typed"), examples, ".ts");
    const files = [...readReleasedFiles()];
    for (const { stem, code } of releasedExamples) {
      const text = await moveToFreePorts(code);
      files.push({ path: `${stem}.test.mjs`, text }, { path: `${stem}.ts`, text });
    }
    writeFiles(join(copy.folder, "released"), files);
  },
  { timeout },
);
after(() => copy?.[Symbol.dispose]());

// The gate leaves out the costly Jest and Vitest, and only type-checks the latest release's examples.
const isThorough = process.env["LEADERLAB_THOROUGH"] === "1";
const listRunners = (chosen: readonly Example[]) =>
  [...new Set(chosen.map(({ runner }) => runner))].filter(
    (runner) => isThorough || runner.startsWith("node"),
  );

for (const runner of listRunners(examples)) {
  test(`the examples for ${runner} pass`, {
    ...needed,
    timeout,
  }, async () => {
    const own = examples.filter((example) => example.runner === runner);
    await runExamples(copy, runner, own);
  });
}

for (const runner of isThorough ? listRunners(releasedExamples) : []) {
  test(`the examples of the latest release for ${runner} still run`, {
    ...needed,
    timeout,
  }, async () => {
    const own = releasedExamples.filter((example) => example.runner === runner);
    await runExamples(copy, runner, own, "released");
  });
}

test("today's examples and the latest release's are strict TypeScript, with the types of all packages checked", {
  ...needed,
  timeout,
}, async () => {
  const options = { strict: true, skipLibCheck: false, target: "es2022", module: "nodenext" };
  const files = [
    ...examples.map(({ stem }) => `typed/${stem}.ts`),
    ...releasedExamples.map(({ stem }) => `released/${stem}.ts`),
  ];
  const config = { compilerOptions: { ...options, allowJs: true, noEmit: true }, files };
  writeFileSync(join(copy.folder, "tsconfig.json"), JSON.stringify(config));
  const { code, output } = await copy.run("tsc");
  assert.equal(code, 0, output);
});

// An installation is expensive, so the tests of the README share this one.
for (const register of [testReadme, testFirstSweep]) {
  register(() => copy, { ...needed, timeout });
}
