import assert from "node:assert/strict";
import { join, posix } from "node:path";
import { test } from "node:test";
import { readImportGraph } from "../../scripts/tests/compile-tests.mjs";
import { isSlow, testFiles } from "../../scripts/tests/find-files.mjs";
import { runTurbo } from "../../scripts/turbo.mjs";
import { root } from "../tidy/source-files.ts";

interface Task {
  readonly taskId: string;
  readonly directory: string;
  readonly command: string;
  readonly inputs: Readonly<Record<string, string>>;
  readonly outputs: readonly string[] | null;
  readonly dependencies: readonly string[];
}

/** Returns the tasks that turbo would run, including their dependencies. */
async function planTasks(...names: readonly string[]): Promise<readonly Task[]> {
  const lines: string[] = [];
  await runTurbo(["run", ...names, "--dry=json"], (line) => lines.push(line));
  const json = lines.slice(lines.indexOf("{"), lines.lastIndexOf("}") + 1).join("\n");
  return JSON.parse(json).tasks;
}

const tasks = await planTasks("test", "test:root");

/** The conformance tests spawn this command. They pass no flag that triggers its dynamic imports. */
const etcdCommand = "apps/cli/src/commands/etcd.ts";
const listQuickTests = (folder: string) => testFiles(folder).filter((file) => !isSlow(file));
const graph = await readImportGraph([...listQuickTests(root), etcdCommand]);

function listImportedFiles(entryPoints: readonly string[]): readonly string[] {
  const files = new Set(entryPoints);
  for (const file of files) {
    for (const { path, external, kind } of graph[file]?.imports ?? []) {
      const isOnDemand = file === etcdCommand && kind === "dynamic-import";
      if (!external && !isOnDemand) files.add(path);
    }
  }
  return [...files];
}

/** Returns the files whose contents decide whether turbo reuses a task's result. */
function listHashedFiles(taskId: string): ReadonlySet<string> {
  const ids = new Set([taskId]);
  const files = new Set<string>();
  for (const id of ids) {
    const task = tasks.find((candidate) => candidate.taskId === id) ?? assert.fail(`no task ${id}`);
    for (const file of Object.keys(task.inputs)) files.add(posix.join(task.directory, file));
    for (const dependency of task.dependencies) ids.add(dependency);
  }
  return files;
}

// turbo also lists a task for each workspace that lacks the script.
const testTasks = tasks.filter(
  ({ taskId, command }) => taskId.includes("#test") && command !== "<NONEXISTENT>",
);
assert.ok(testTasks.length > 20);

for (const { taskId, directory, command } of testTasks) {
  test(`${taskId} reruns after an edit to any file that its tests import`, () => {
    const [, folder] = /run-tests\.mjs --quick (\S+)/.exec(command) ?? [];
    assert.ok(folder, `cannot tell which tests this command runs: ${command}`);
    const quick = listQuickTests(join(root, directory, folder));
    const imported = listImportedFiles(directory === "test" ? [...quick, etcdCommand] : quick);
    assert.ok(imported.length > quick.length);
    const hashed = listHashedFiles(taskId);
    assert.deepEqual(
      imported.filter((file) => !hashed.has(file) && !file.includes("node_modules/")),
      [],
    );
  });
}

test("an edit to check, the lab or the page does not rerun the conformance tests", () => {
  const hashed = [...listHashedFiles("@leaderlab/test#test")];
  assert.ok(hashed.includes("packages/etcd/core/src/index.ts"));
  // Every command uses these files to print its errors.
  const shared = /lab\/core\/src\/messages\//;
  assert.deepEqual(
    hashed.filter(
      (file) => /^(packages\/(check|lab)|apps\/page)\//.test(file) && !shared.test(file),
    ),
    [],
  );
});

test("a watched task restores nothing from the cache, which would restart it", async () => {
  const watched = await planTasks("dev", "test:once");
  assert.ok(watched.length >= 2);
  assert.deepEqual(
    watched.filter(({ outputs }) => outputs !== null).map(({ taskId }) => taskId),
    [],
  );
});
