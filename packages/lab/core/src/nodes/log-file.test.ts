import assert from "node:assert/strict";
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { LogFile } from "./log-file.ts";

function createFolder(context: TestContext): string {
  const dir = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
  context.after(() => rmSync(dir, { recursive: true }));
  return dir;
}

test("a log keeps its newest lines in two files of bounded size, also across restarts", (context) => {
  const logs = join(createFolder(context), "logs");
  const path = join(logs, "bob.log");
  for (let line = 0; line < 200;) {
    const file = new LogFile(path, assert.fail, 300);
    for (const end = line + 20; line < end; line++) file.write(`line ${line}\n`);
  }
  assert.deepEqual(readdirSync(logs).toSorted(), [".gitignore", "bob.log", "bob.log.1"]);
  for (const name of [path, `${path}.1`]) assert.ok(statSync(name).size <= 300);
  assert.match(readFileSync(path, "utf8"), /line 199\n$/);
});

test("a log never changes a file that is the user's, and says so once", (context) => {
  for (const name of ["bob.log", "bob.log.1"]) {
    const dir = createFolder(context);
    writeFileSync(join(dir, name), "mine");
    const problems: string[] = [];
    const file = new LogFile(join(dir, "bob.log"), (problem) => problems.push(problem), 200);
    for (let line = 0; line < 50; line++) file.write("a line\n");
    assert.equal(readFileSync(join(dir, name), "utf8"), "mine");
    assert.equal(problems.length, 1);
    assert.match(problems.join(), /was not written by a lab/);
  }
});
