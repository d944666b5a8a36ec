import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { test } from "node:test";
import { root } from "../tidy/source-files.ts";

const imports = `import assert from "node:assert/strict";
import { mkdirSync } from "node:fs";
import { after, test } from "node:test";
`;
const passes = `test("passes", () => {});`;
const fails = `test("fails", () => assert.fail("on purpose"));`;
const failsOnce = `test("fails once", () => {
  assert.equal(mkdirSync(process.env.MARKER, { recursive: true }), undefined);
});`;

interface RunOptions {
  readonly flags?: readonly string[];
  /** The name of a test in `b.test.ts` to put in quarantine. */
  readonly quarantined?: string;
}

/** Runs these test files as one package, so that they share a process. */
function runTests(files: Record<string, string>, { flags = [], quarantined }: RunOptions = {}) {
  mkdirSync(join(root, ".cache"), { recursive: true });
  const home = mkdtempSync(join(root, ".cache", "runner-"));
  try {
    const folder = join(home, "packages", "example");
    mkdirSync(folder, { recursive: true });
    for (const [name, text] of Object.entries(files)) {
      writeFileSync(join(folder, `${name}.test.ts`), imports + text);
    }
    const file = relative(root, join(folder, "b.test.ts"));
    const entries = quarantined ? [{ file, test: quarantined, reason: "a known race" }] : [];
    const list = join(home, "quarantine.json");
    writeFileSync(list, JSON.stringify(entries));
    const args = ["scripts/run-tests.mjs", "--quarantine", list, ...flags, folder];
    const env = { ...process.env, MARKER: join(home, "marker") };
    const { status, stdout } = spawnSync(process.execPath, args, {
      cwd: root,
      env,
      encoding: "utf8",
    });
    return { status, stdout, summary: stdout.trimEnd().split("\n").at(-1) };
  } finally {
    rmSync(home, { recursive: true });
  }
}

test("a test that fails once fails the run, and the rerun is only a diagnosis", () => {
  const { status, stdout, summary } = runTests({ a: passes, b: failsOnce, c: passes });
  assert.deepEqual([status, summary], [1, "2 passed, 1 failed, 0 skipped"]);
  assert.match(stdout, /^failed: .*b\.test\.ts$[\s\S]*It passed in a process of its own/m);
});

const brokenFiles = {
  "throws while loading": `throw new Error("on purpose");`,
  "exits with 0 during a test": `test("exits", () => process.exit(0));`,
  "has a test that never settles": `test("hangs", () => new Promise(() => {}));`,
  "has no tests": "",
};
for (const [problem, text] of Object.entries(brokenFiles)) {
  test(`a file that ${problem} fails, and the files after it still run`, () => {
    const { status, stdout, summary } = runTests({ a: passes, b: text, c: passes });
    assert.deepEqual([status, summary], [1, "2 passed, 1 failed, 0 skipped"]);
    assert.match(stdout, /^failed: .*b\.test\.ts$/m);
  });
}

test("a hook that throws fails the run although every test passed", () => {
  const { status, stdout } = runTests({ a: passes, b: `${passes} after(() => assert.fail());` });
  assert.equal(status, 1);
  assert.match(stdout, /^failed: .*b\.test\.ts$/m);
});

test("a run in which every test was skipped does not pass", () => {
  const { status, summary } = runTests({ a: `test("skipped", { skip: true }, () => {});` });
  assert.deepEqual([status, summary], [1, "0 passed, 0 failed, 1 skipped"]);
});

test("a quarantined test is listed with its reason, and excuses no other failure", () => {
  const alone = runTests({ a: passes, b: failsOnce }, { quarantined: "fails once" });
  assert.deepEqual([alone.status, alone.summary], [0, "1 passed, 0 failed, 1 skipped"]);
  assert.match(alone.stdout, /b\.test\.ts: fails once\n +a known race/);
  assert.equal(runTests({ b: failsOnce + fails }, { quarantined: "fails once" }).status, 1);
  const crashes = `test("crashes", () => process.exit(3));`;
  assert.equal(runTests({ b: failsOnce + crashes }, { quarantined: "fails once" }).status, 1);
});

test("--quick and --slow divide the files by name", () => {
  const files = { a: passes, "b.slow": fails };
  assert.equal(runTests(files, { flags: ["--quick"] }).summary, "1 passed, 0 failed, 0 skipped");
  assert.equal(runTests(files, { flags: ["--slow"] }).summary, "0 passed, 1 failed, 0 skipped");
});
