import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { testOldCommandLines } from "../compatibility/old-command-lines.ts";
import { listOldExamples, readRelease, writeFiles } from "../compatibility/old-examples.ts";
import { testOldLabCommands } from "../compatibility/old-lab-commands.ts";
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
const oldExamples = listOldExamples();
const needed = needs(parts.dash, parts.curl, parts.jq, parts.lndClients);
const timeout = 600_000;

let copy: InstalledCopy;
before(
  async () => {
    if (needed.skip !== false) return;
    copy = await installWithExamples(examples);
    await writeExamples(join(copy.folder, "typed"), examples, ".ts");
    for (const [release, own] of oldExamples) {
      const files = [...readRelease(release)];
      for (const { stem, code } of own) {
        const text = await moveToFreePorts(code);
        files.push({ path: `${stem}.test.mjs`, text }, { path: `${stem}.ts`, text });
      }
      writeFiles(join(copy.folder, release), files);
    }
  },
  { timeout },
);
after(() => copy?.[Symbol.dispose]());

// The gate leaves out the costly Jest and Vitest, and the examples of all but the latest release.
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

// Just after a release, its examples are the same as today's, so the gate takes the one before.
const differing = [...oldExamples].filter(([, changed]) => changed.length > 0);
for (const [release, changed] of differing.slice(0, isThorough ? undefined : 1)) {
  for (const runner of listRunners(changed)) {
    test(`the examples of ${release} for ${runner} still run`, { ...needed, timeout }, async () => {
      const own = changed.filter((example) => example.runner === runner);
      await runExamples(copy, runner, own, release);
    });
  }
}

test("the examples of every release are strict TypeScript, with the types of all packages checked", {
  ...needed,
  timeout,
}, async () => {
  const options = { strict: true, skipLibCheck: false, target: "es2022", module: "nodenext" };
  const files = [["typed", examples] as const, ...oldExamples].flatMap(([folder, own]) =>
    own.map(({ stem }) => `${folder}/${stem}.ts`),
  );
  const config = { compilerOptions: { ...options, allowJs: true, noEmit: true }, files };
  writeFileSync(join(copy.folder, "tsconfig.json"), JSON.stringify(config));
  const { code, output } = await copy.run("tsc");
  assert.equal(code, 0, output);
});

// An installation is expensive, so the README and the compatibility tests share this one.
for (const register of [testReadme, testFirstSweep, testOldCommandLines, testOldLabCommands]) {
  register(() => copy, { ...needed, timeout });
}
