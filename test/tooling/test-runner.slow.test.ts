import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { test } from "node:test";
import { parseRunnerOptions } from "../../scripts/tests/runner-options.mjs";
import { root } from "../tidy/source-files.ts";

const imports = `import assert from "node:assert/strict";
import { mkdirSync } from "node:fs";
import { after, describe, test } from "node:test";
`;
const passes = `test("passes", () => {});`;
const fails = `test("fails", () => assert.fail("on purpose"));`;
const failsOnce = `test("fails once", () => {
  assert.equal(mkdirSync(process.env.MARKER, { recursive: true }), undefined);
});`;

interface RunOptions {
  readonly flags?: readonly string[];
  /** The expected skips of `b.test.ts`. If given, other skips fail, as they do in CI. */
  readonly skips?: readonly { readonly reason: string; readonly tests?: readonly string[] }[];
}

/** Runs these test files as one package, so that they share a process. */
function runTests(files: Record<string, string>, options: RunOptions = {}) {
  const { flags = [], skips } = options;
  mkdirSync(join(root, ".cache"), { recursive: true });
  const home = mkdtempSync(join(root, ".cache", "runner-"));
  try {
    const folder = join(home, "packages", "group", "example");
    mkdirSync(folder, { recursive: true });
    for (const [name, text] of Object.entries(files)) {
      writeFileSync(join(folder, `${name}.test.ts`), imports + text);
    }
    const file = relative(root, join(folder, "b.test.ts"));
    const skipList = join(home, "skips.json");
    writeFileSync(skipList, JSON.stringify((skips ?? []).map((skip) => ({ file, ...skip }))));
    const args = ["scripts/run-tests.mjs", "--skips", skipList, ...flags, folder];
    const env = {
      ...process.env,
      LEADERLAB_REQUIRE_PARTS: skips ? "1" : "",
      MARKER: join(home, "marker"),
    };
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

const waitForever =
  "import('node:net').then((net) => new Promise(() => net.createServer().listen(0, '127.0.0.1')))";
const hangs = {
  "waits forever": waitForever,
  "waits forever in its cleanup": `t.after(() => ${waitForever})`,
  "blocks the event loop": "{ for (;;); }",
};
for (const [problem, body] of Object.entries(hangs)) {
  test(`a test that ${problem} is named, and its file is not rerun`, () => {
    // A test beside one that blocks the event loop could not finish either.
    const concurrency = problem === "blocks the event loop" ? 1 : 2;
    const b = `${passes} describe("suite", { concurrency: ${concurrency} }, () => { test("stuck", (t) => ${body}); ${passes} });`;
    for (const files of [{ b }, { a: passes, b }]) {
      const { status, stdout } = runTests(files, { flags: ["--timeout", "5"] });
      assert.equal(status, 1);
      assert.match(stdout, /^failed: .*b\.test\.ts\n.*hung for 5 s in "stuck"$/m);
      assert.doesNotMatch(stdout, /a process of its own/);
    }
  });
}

test("a quick file may hang for 60 s, a slow one for 300 s, and any for as long as --timeout says", () => {
  const files = [["a.test.ts"], ["a.slow.test.ts"], ["a.test.ts", "test/e2e/b.test.ts"]];
  const listTimeouts = (...flags: string[]) =>
    files.map(parseRunnerOptions([...flags, join(root, "test/tooling")]).getTimeoutMs);
  assert.deepEqual(listTimeouts(), [60_000, 300_000, 300_000]);
  assert.deepEqual(listTimeouts("--timeout", "7"), [7000, 7000, 7000]);
});

test("an error that a file throws after it has declared a test is shown", () => {
  const { status, stdout } = runTests({ b: `${passes} await 0; throw new Error("on purpose");` });
  assert.equal(status, 1);
  assert.match(stdout, /Error: on purpose/);
});

test("a hook that throws fails the run although every test passed", () => {
  const { status, stdout } = runTests({ a: passes, b: `${passes} after(() => assert.fail());` });
  assert.equal(status, 1);
  assert.match(stdout, /^failed: .*b\.test\.ts$/m);
});

test("a run in which every test was skipped does not pass", () => {
  const { status, summary } = runTests({ a: `test("skipped", { skip: true }, () => {});` });
  assert.deepEqual([status, summary], [1, "0 passed, 0 failed, 1 skipped"]);
});

test("in CI a skip fails, unless it is declared for that file, reason and test", () => {
  const skip = (name: string, reason: string) => `test("${name}", (t) => t.skip("${reason}"));`;
  const declared = skip("declared", "3.4 differs");
  const skips = [{ reason: "3.4 differs", tests: ["declared"] }];
  const expected = runTests({ a: passes, b: declared }, { skips });
  assert.deepEqual([expected.status, expected.summary], [0, "1 passed, 0 failed, 1 skipped"]);
  const { status, stdout, summary } = runTests(
    {
      a: declared,
      b: declared + skip("other", "3.4 differs") + skip("declared", "3.5 differs"),
      c: `${passes} describe("suite", { skip: true }, () => {});`,
    },
    { skips },
  );
  assert.deepEqual([status, summary], [1, "1 passed, 4 failed, 1 skipped"]);
  assert.match(stdout, /Unexpected skip: 3\.5 differs\n.*test\/expected-skips\.json/);
});

test("a skip for a missing program or a slow machine cannot be declared", () => {
  for (const reason of ["jq is not installed", "the machine kept etcd waiting"]) {
    assert.equal(runTests({ b: passes }, { skips: [{ reason }] }).status, 2);
  }
});

test("a single file shows its tests and what it logs, and several files a line each", () => {
  const logs = `test("logs", () => console.log("the value is", 6 * 7));`;
  assert.match(runTests({ a: logs }).stdout, /✔ logs .*\n\nthe value is 42$/m);
  assert.match(runTests({ a: logs + fails }).stdout, /the value is 42$/m);
  assert.match(runTests({ a: logs, b: passes }).stdout, /^(✔ \S+\.test\.ts .*\n){2}\n2 passed/);
});

test("--test-name-pattern selects tests, and fails if it selects none", () => {
  const select = (pattern: string) => {
    const flags = [`--test-name-pattern=${pattern}`];
    const { status, summary } = runTests({ a: passes + fails, b: fails }, { flags });
    return [status, summary];
  };
  assert.deepEqual(select("^pass"), [0, "1 passed, 0 failed, 0 skipped"]);
  assert.deepEqual(select("example"), [1, "0 passed, 0 failed, 0 skipped"]);
});

test("--quick and --slow divide the files by name", () => {
  const files = { a: passes, "b.slow": fails };
  assert.equal(runTests(files, { flags: ["--quick"] }).summary, "1 passed, 0 failed, 0 skipped");
  assert.equal(runTests(files, { flags: ["--slow"] }).summary, "0 passed, 1 failed, 0 skipped");
});
