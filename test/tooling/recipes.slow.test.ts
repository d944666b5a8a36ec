import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { root } from "../tidy/source-files.ts";
import { applyChange, copyWorkspace, readChanges } from "./recipes.ts";

const changes = readChanges(readFileSync(join(root, "CONTRIBUTING.md"), "utf8"));
const copy = realpathSync(mkdtempSync(join(tmpdir(), "leaderlab-recipes-")));

before(() => {
  copyWorkspace(root, copy);
  for (const change of changes) applyChange(copy, change);
});
after(() => rmSync(copy, { recursive: true, force: true }));

/** Runs Node in the copy, asserts that it succeeds, and returns its output. */
function run(...args: string[]): string {
  // Node's test runner would otherwise take the nested run for one of its own children.
  const { NODE_TEST_CONTEXT: _, ...env } = process.env;
  const options = { cwd: copy, env, encoding: "utf8", timeout: 280_000 } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, args, options);
  assert.equal(status, 0, `${args.join(" ")}\n${stdout}${stderr}`);
  return stdout;
}

const read = (path: string) => readFileSync(join(copy, path), "utf8");

test("no recipe changes more than three files and a test", () => {
  const counts: Record<string, number> = {};
  for (const { recipe } of changes) counts[recipe] = (counts[recipe] ?? 0) + 1;
  assert.deepEqual(counts, {
    "a fault": 2,
    "an override of a node": 1,
    "a rule": 4,
    "a scenario": 1,
  });
});

test("the recipes pass Biome", () => {
  const sources = changes.map(({ path }) => path).filter((path) => path.endsWith(".ts"));
  run("node_modules/@biomejs/biome/bin/biome", "check", "--error-on-warnings", ...sources);
});

test("the generators document the new fault and the new rule", () => {
  for (const name of ["scenario-schema", "rules", "reference"]) {
    run("--import", "tsx", "--conditions=source", `scripts/write-${name}.ts`);
  }
  assert.match(read("packages/cluster/scenarios/scenario.schema.json"), /"slowStart"/);
  assert.match(read("docs/reference/scenario-format.md"), /`slowStart`/);
  assert.match(read("docs/reference/rules.md"), /restarts a node without a wallet/);
});

test("the recipes pass the type check, including the promises of earlier releases", () => {
  const config = {
    extends: "./tsconfig.json",
    include: ["packages/*/src", "apps/*/src", "test/compatibility/gen"],
    // In the working tree, the npm package's name leads to its built declarations.
    compilerOptions: { paths: readEntryPoints() },
  };
  writeFileSync(join(copy, "tsconfig.recipes.json"), JSON.stringify(config));
  run("node_modules/typescript/bin/tsc", "--checkers", "1", "-p", "tsconfig.recipes.json");
});

/** Maps each entry point of the npm package to its source file. */
function readEntryPoints(): Record<string, string[]> {
  const exports: Record<string, { types?: string }> = JSON.parse(read("package.json")).exports;
  return Object.fromEntries(
    Object.entries(exports).flatMap(([name, { types }]) => {
      const source = types?.replace(/dist\/types\/(\w+\/[\w-]+)\/(.*)\.d\.ts$/, "$1/src/$2.ts");
      return source === undefined ? [] : [[`leaderlab${name.slice(1)}`, [source]]];
    }),
  );
}

test("the tests that go through every fault, override, rule and scenario still pass", () => {
  const output = run(
    "scripts/run-tests.mjs",
    "--quick",
    "packages/cluster/src/faults",
    "packages/cluster/src/simulation/scheduled-fault.test.ts",
    "packages/cluster/src/scenarios/scenario-schema.test.ts",
    "packages/lnd-node/src/config",
    "packages/lnd-node/src/overrides",
    "packages/check/src/rules",
    "packages/check/src/check/fixtures.test.ts",
    "test/rules.test.ts",
  );
  assert.match(output, /PROBE025 is found in its wrong example/);
  const advice = run(
    "scripts/run-tests.mjs",
    "packages/check/src/rules/probe/restarts-new-node.slow.test.ts",
  );
  assert.match(advice, /^1 passed, 0 failed/m);
});

test("the new scenario passes", () => {
  assert.match(run("scripts/dev.mjs", "scenario", "run", "leader-killed-twice"), /lnd-2 → lnd-3/);
});
