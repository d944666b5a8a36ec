// Runs the documented examples against the workspace's build. test/installation runs them against
// the packed package too, and checks their types, so `.ci/run` does not repeat them here.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { after, describe, test } from "node:test";
import { runToEnd } from "../harness/child-process.ts";
import { needs, type Part, parts } from "../harness/required-part.ts";
import { root } from "../tidy/source-files.ts";
import {
  assertTestsPassed,
  findExamples,
  moveToFreePorts,
  writeExamples,
} from "./documented-examples.ts";

const current = findExamples();
const examples = process.env["LEADERLAB_REQUIRE_PARTS"] === "1" ? [] : current;

// The examples are written next to the test runners, so that they can import the runners' packages
// and the workspace's.
const runnersFolder = join(root, ".cache", "test-runners");
mkdirSync(runnersFolder, { recursive: true });
const folder = mkdtempSync(join(runnersFolder, "examples-"));
after(() => rmSync(folder, { recursive: true }));
await writeExamples(folder, examples, ".test.mjs");

interface Runner {
  readonly parts: readonly Part[];
  command(file: string): readonly [string, ...string[]];
}

const runners: Readonly<Record<string, Runner>> = {
  node: { parts: [], command: (file) => [process.execPath, file] },
  "node:test": {
    parts: [],
    command: (file) => [process.execPath, "--test-reporter=tap", file],
  },
  vitest: {
    parts: [parts.vitest],
    command: (file) => [parts.vitest.program, "run", "--root", dirname(file), file],
  },
  jest: {
    parts: [parts.jest],
    command: (file) => [parts.jest.program, "--rootDir", dirname(file), "--testMatch", file],
  },
};

test("the manual has examples for node:test, Vitest and Jest", () => {
  const used = new Set(current.map(({ runner }) => runner));
  for (const runner of ["node:test", "vitest", "jest"]) assert.ok(used.has(runner), runner);
});

test("each copy of an example with fixed ports gets its own", async () => {
  const { code } = current.find(({ name }) => name.includes("own-proxy")) ?? assert.fail();
  const listPorts = async () =>
    [...(await moveToFreePorts(code)).matchAll(/(?:port: |listen\()([\d_]+)/gi)].map(
      ([, port]) => port,
    );
  const [first, second] = [await listPorts(), await listPorts()];
  // The proxy's port appears twice.
  assert.deepEqual([first.length, new Set([...first, ...second]).size], [6, 10]);
});

// These tests mostly wait, so they run concurrently.
describe("examples", { concurrency: 2 }, () => {
  for (const { name, runner, code, stem } of examples) {
    const { parts: runnerParts, command } = runners[runner] ?? assert.fail(`${name}: no ${runner}`);
    const options = { ...needs(...runnerParts, ...findParts(code)), timeout: 120_000 };
    test(`${name} runs with ${runner}`, options, async () => {
      const file = join(folder, `${stem}.test.mjs`);
      const nodeOptions = runner === "jest" ? "--experimental-vm-modules --no-warnings" : "";
      const { code: exitCode, output } = await runToEnd(command(file), {
        cwd: dirname(file),
        env: { NODE_TEST_CONTEXT: "", NODE_OPTIONS: nodeOptions },
      });
      assert.equal(exitCode, 0, output);
      if (runner !== "node") assertTestsPassed(output);
    });
  }
});

/** Returns the programs and packages that an example needs besides its runner. */
function findParts(code: string): readonly Part[] {
  return [
    ...(/"(lightning|ln-service|@lightningpolar\/.*|\.\/wallet\.mjs)"/.test(code)
      ? [parts.lndClients]
      : []),
    ...(/\/contract\b/.test(code) ? [parts.dash, parts.curl, parts.jq] : []),
  ];
}
