import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { appendFileSync, cpSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

const defineTest = (body: string) => `import * as fs from "node:fs";
import { test } from "node:test";
test("a test", () => { ${body} });
`;

/** Creates a repository with the test runner, a test that reads a guide, and one that does not. */
function createRepository() {
  const folder = temporaryFolder();
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(folder.path, path)), { recursive: true });
    writeFileSync(join(folder.path, path), text);
  };
  for (const path of ["scripts", "apps/cli/bin", "package.json"])
    cpSync(join(root, path), join(folder.path, path), { recursive: true });
  symlinkSync(join(root, "node_modules"), join(folder.path, "node_modules"));
  spawnSync("git", ["init", "-q"], { cwd: folder.path });
  write(".gitignore", "node_modules\n.cache\ndist\n");
  write("docs/guide.md", "");
  write("test/expected-skips.json", "[]");
  write("test/helper.ts", `export const guide = "docs/guide.md";`);
  write("test/plain.test.ts", defineTest(`if (fs.existsSync(".cache/fail")) throw new Error();`));
  write(
    "test/reader.test.ts",
    `import { guide } from "./helper.ts";\n${defineTest("fs.readFileSync(guide);")}`,
  );
  return {
    ...folder,
    write,
    /** Runs the tests, and returns the names of the files that really ran. */
    run(flags: readonly string[] = [], variables: NodeJS.ProcessEnv = {}) {
      const args = ["scripts/run-tests.mjs", "--cache", ".cache/passes", ...flags, "test"];
      const PATH = [join(folder.path, ".cache/path"), process.env["PATH"]].join(delimiter);
      const env = { ...process.env, PATH, ...variables };
      const options = { cwd: folder.path, env, encoding: "utf8" } as const;
      const { status, stdout } = spawnSync(process.execPath, args, options);
      const ran = [...stdout.matchAll(/^[✔✖] test\/(\w+)/gm)].map(([, name]) => name).sort();
      return { status, stdout, ran };
    },
  };
}

const both = ["plain", "reader"];

test("a repeated run reuses the passes, and says so", () => {
  using repository = createRepository();
  assert.deepEqual(repository.run().ran, both);
  const { status, stdout, ran } = repository.run();
  assert.deepEqual([status, ran], [0, []]);
  assert.match(stdout, /^Reused the passes of 2 of 2 files\..*\n2 passed, 0 failed/m);
});

test("an edit reruns only the tests that may read the file", () => {
  using repository = createRepository();
  repository.run();
  appendFileSync(join(repository.path, "test/plain.test.ts"), "\n");
  assert.deepEqual(repository.run().ran, ["plain"]);
  repository.write("docs/guide.md", "edited");
  assert.deepEqual(repository.run().ran, ["reader"]);
  for (const path of ["examples/app.py", "dist/cli.js", ".cache/parts/etcd", ".cache/path/psql"]) {
    repository.write(path, "new");
    assert.deepEqual(repository.run().ran, both, path);
  }
  assert.deepEqual(repository.run([], { LEADERLAB_SEEDS: "9" }).ran, both);
});

test("a failure under --force replaces the stored pass", () => {
  using repository = createRepository();
  repository.run();
  repository.write(".cache/fail", "");
  assert.deepEqual(repository.run(["--force"]).ran, both);
  const { status, ran } = repository.run();
  assert.deepEqual([status, ran], [1, ["plain"]]);
});

test("a pass is not stored if a file was edited during the run, even if the edit was undone", () => {
  using repository = createRepository();
  repository.write("test/plain.test.ts", defineTest(`fs.writeFileSync("docs/guide.md", "");`));
  assert.match(repository.run().stdout, /This pass is not stored/);
  assert.ok(repository.run().ran.includes("plain"));
});
