import assert from "node:assert/strict";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { runIfChanged } from "../../scripts/build-stamp.mjs";
import { temporaryFolder } from "../harness/temporary-folder.ts";

/** Creates a build step and runs it once. The returned `build` resolves to false if the step is skipped. */
async function setUp(t: TestContext) {
  const folder = temporaryFolder();
  t.after(() => folder[Symbol.dispose]());
  const path = (name: string) => join(folder.path, name);
  mkdirSync(path("src"));
  writeFileSync(path("src/a.ts"), "a");
  const build = async (during = () => {}) => {
    let hasRun = false;
    await runIfChanged({
      stampFile: path("cache/stamp"),
      inputs: [path("src")],
      listOutputs: () => [path("a.js")],
      async run() {
        hasRun = true;
        writeFileSync(path("a.js"), "built");
        during();
      },
    });
    return hasRun;
  };
  assert.equal(await build(), true);
  return { path, build };
}

test("a step is skipped if nothing has changed, or only a test", async (t) => {
  const { path, build } = await setUp(t);
  assert.equal(await build(), false);
  writeFileSync(path("src/a.test.ts"), "test");
  assert.equal(await build(), false);
});

test("a step runs again after any change to its inputs or outputs", async (t) => {
  const { path, build } = await setUp(t);
  for (const change of [
    () => writeFileSync(path("src/a.ts"), "edited"),
    () => writeFileSync(path("src/b.ts"), "new"),
    () => rmSync(path("src/b.ts")),
    () => writeFileSync(path("a.js"), "overwritten"),
    () => rmSync(path("a.js")),
  ]) {
    change();
    assert.deepEqual([await build(), await build()], [true, false], String(change));
  }
});

test("a step runs again after a failure, and after an edit during its run", async (t) => {
  const { path, build } = await setUp(t);
  writeFileSync(path("src/a.ts"), "broken");
  await assert.rejects(
    build(() => assert.fail("syntax error")),
    /syntax error/,
  );
  assert.equal(await build(() => writeFileSync(path("src/a.ts"), "edited meanwhile")), true);
  assert.equal(await build(), true);
});
