import assert from "node:assert/strict";
import { test } from "node:test";
import { importsInFolderCycles } from "./folder-cycles.ts";
import { shippedFiles } from "./source-files.ts";

const file = (path: string, specifier: string) => ({
  path: `packages/group/example/src/${path}`,
  text: `import type { Example } from "${specifier}";`,
});

test("a cycle between folders is found even if no files form one", () => {
  const oneWay = [file("api/http/get.ts", "../../store/read.ts"), file("main.ts", "./api/a.ts")];
  assert.deepEqual(importsInFolderCycles(oneWay), []);
  assert.equal(importsInFolderCycles([...oneWay, file("store/b.ts", "../api/c.ts")]).length, 2);
  assert.equal(importsInFolderCycles([...oneWay, file("store/b.ts", "../options.ts")]).length, 3);
});

test("the top-level folders of a package do not import each other in a cycle", () => {
  assert.deepEqual(importsInFolderCycles(shippedFiles()), []);
});
