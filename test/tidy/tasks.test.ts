import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { importsOf, targetOf } from "./imports.ts";
import { listWorkspaces, projectFiles, root } from "./source-files.ts";

const files = projectFiles();
const workspaces = listWorkspaces().map((folder) => ({
  folder,
  scripts: JSON.parse(readFileSync(`${root}/${folder}/package.json`, "utf8")).scripts ?? {},
}));
const testFiles = files.map(({ path }) => path).filter((path) => /\.test\.[cm]?[jt]s$/.test(path));

test("every workspace is typechecked, and runs the tests that it has", () => {
  assert.ok(workspaces.length > 20);
  const { include } = JSON.parse(readFileSync(`${root}/tsconfig.json`, "utf8"));
  for (const { folder, scripts } of workspaces) {
    const pattern = `${folder.replaceAll(/\/[^/]+/g, "/*")}/src`;
    assert.ok(include.includes(pattern), `tsconfig.json omits ${folder}`);
    if (!testFiles.some((path) => path.startsWith(`${folder}/`))) continue;
    assert.ok(scripts.test, `${folder} has no test script`);
  }
});

test("every test file is where a task discovers it", () => {
  const folders = ["test", ...workspaces.map(({ folder }) => folder)];
  const isFound = (path: string) =>
    /\.tsx?$/.test(path) && folders.some((folder) => path.startsWith(`${folder}/`));
  // test/embedding, test/race and test/sweep run the examples.
  const isSample = (path: string) => /^test\/(data|parts)\/|^examples\/.*\.test\.m?js$/.test(path);
  assert.deepEqual(
    testFiles.filter((path) => !isFound(path) && !isSample(path)),
    [],
  );
});

test("no workspace imports another by a relative path, which turbo's cache would not notice", () => {
  const escaping = workspaces.flatMap(({ folder }) =>
    files
      .filter(({ path }) => path.startsWith(`${folder}/`) && /\.tsx?$/.test(path))
      .flatMap(importsOf)
      .filter((found) => found.specifier.startsWith("."))
      .filter((found) => !targetOf(found).startsWith(`${folder}/`))
      .filter((found) => !/^(package\.json|test\/data\/.*)$/.test(targetOf(found))),
  );
  assert.deepEqual(escaping, []);
});

test("a workspace whose quick tests read test/data or examples declares those files as turbo inputs", () => {
  const undeclared = workspaces.flatMap(({ folder }) => {
    const config = files.find(({ path }) => path === `${folder}/turbo.json`)?.text ?? "";
    return files
      .filter(({ path }) => path.startsWith(`${folder}/`) && /(?<!\.slow\.test)\.ts$/.test(path))
      .flatMap(({ text }) => text.match(/(?<=\.\.\/)(?:test\/data|examples)\/[\w.-]*/g) ?? [])
      .filter((data) => !config.includes(data))
      .map((data) => `${folder}: ${data}`);
  });
  assert.deepEqual(undeclared, []);
});

test("test/README.md or a page of docs/ documents every LEADERLAB_ variable", () => {
  const names = (text: string) => text.match(/\bLEADERLAB_[A-Z0-9_]+/g) ?? [];
  const docs = files.filter(({ path }) => /^docs\/.+\.md$/.test(path)).map(({ text }) => text);
  const documented = new Set(
    names([readFileSync(`${root}/test/README.md`, "utf8"), ...docs].join("\n")),
  );
  const used = files
    .filter(({ path }) => !path.endsWith(".md") && !path.startsWith("test/data/"))
    .flatMap(({ text }) => names(text));
  assert.deepEqual(
    [...new Set(used)].filter((name) => !documented.has(name)),
    [],
  );
});
