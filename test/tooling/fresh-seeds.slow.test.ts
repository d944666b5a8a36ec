import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { after, test } from "node:test";
import { runToEnd, TestProcess } from "../harness/child-process.ts";
import { root, typeScriptFiles } from "../tidy/source-files.ts";

mkdirSync(join(root, ".cache"), { recursive: true });
const folder = relative(root, mkdtempSync(join(root, ".cache", "fresh-seeds-")));
after(() => rmSync(join(root, folder), { recursive: true }));

function writeTest(name: string, imports: string, body: string): string {
  const file = join(folder, `${name}.test.ts`);
  const text = `import { test } from "node:test";\n${imports}\ntest("${name}", async () => { ${body} });`;
  writeFileSync(join(root, file), text);
  return file;
}

const seeded = writeTest(
  "seeded",
  `import { getSeeds } from "@leaderlab/clock/testing";`,
  `const seed = getSeeds(2).at(-1); if (seed !== 2) throw new Error("LEADERLAB_SEED=" + seed);`,
);
const property = writeTest(
  "property",
  `import * as fc from "fast-check";`,
  "await fc.assert(fc.property(fc.nat(), () => false));",
);
const sound = writeTest(
  "sound",
  `import { getSeed } from "@leaderlab/clock/testing";`,
  "getSeed();",
);
writeTest("constant", "", "");

const command = [process.execPath, "scripts/fresh-seeds.mjs"] as const;
const options = { cwd: root, env: { NODE_TEST_CONTEXT: "" } };

test("randomized files are found by how they get their seeds", async () => {
  const { output } = await runToEnd([...command, "--list", folder], options);
  assert.deepEqual(output.trim().split("\n"), [property, seeded, sound]);
});

test("each run has a new seed, a failure does not end the others, and its command reproduces it", async () => {
  const { code, output } = await runToEnd(
    [...command, "--concurrency=1", seeded, property],
    options,
  );
  assert.equal(code, 1);
  assert.match(output, /^0 runs passed, 6 failed, 0 of 2 files did not run$/m);
  const runs = [...output.matchAll(/^FAILED +LEADERLAB_FIRST_SEED=(\d+) +(\S+)/gm)];
  assert.equal(new Set(runs.map(([, seed]) => seed)).size, 6);
  assert.notEqual(runs[0]?.[2], runs[1]?.[2], "every file runs before any runs again");
  const firstSeed = (file: string) => Number(runs.find((run) => run[2] === file)?.[1]);
  assert.ok(output.includes(`seed: ${firstSeed(property)},`), "fast-check got the seed");
  for (const label of ["Run it alone", "Run only that seed"]) {
    const [, rerun = ""] = new RegExp(`${label}: (.*seeded.*)`).exec(output) ?? [];
    const again = await runToEnd(["sh", "-c", rerun], options);
    assert.equal(again.code, 1);
    assert.ok(again.output.includes(`Error: LEADERLAB_SEED=${firstSeed(seeded) + 1}`), rerun);
  }
});

test("Ctrl-C prints the summary", async () => {
  await using run = new TestProcess([...command, "--for=1h", sound], options);
  await run.line(/^passed /);
  assert.deepEqual(await run.kill("SIGINT"), { code: 0, signal: null });
  assert.match(run.output, /^[1-9]\d* runs passed, 0 failed, 0 of 1 files did not run$/m);
});

test("the run ends after its duration, which needs a unit", async () => {
  const { output } = await runToEnd([...command, "--for=100ms", sound], options);
  assert.match(output, /^\d+ runs passed, 0 failed/m);
  assert.equal((await runToEnd([...command, "--for=60", sound], options)).code, 2);
});

test("only one module reads the variables that choose seeds", () => {
  const readers = typeScriptFiles().filter(({ text }) =>
    /\["LEADERLAB_(FIRST_)?SEED"\]/.test(text),
  );
  assert.deepEqual(
    readers.map(({ path }) => path),
    ["packages/shared/clock/src/testing/seeds.ts"],
  );
});
