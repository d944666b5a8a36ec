import assert from "node:assert/strict";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { makeFolder } from "./make-folder.ts";

const parent = fs.mkdtempSync(join(tmpdir(), "make-folder-"));
after(() => fs.rmSync(parent, { recursive: true }));

test("a folder is created with its parents, and may exist", () => {
  const path = join(parent, "a", "b");
  makeFolder(path);
  makeFolder(path);
  assert.ok(fs.statSync(path).isDirectory());
});

test("a read-only file system is reported as such", (t) => {
  const { mock } = t.mock.method(
    fs,
    "mkdirSync",
    (path: string, options?: fs.MakeDirectoryOptions) => {
      const isReached = !options?.recursive && fs.existsSync(join(path, ".."));
      throw Object.assign(new Error(), { code: isReached ? "EROFS" : "ENOENT" });
    },
  );
  syncBuiltinESMExports();
  try {
    assert.throws(() => makeFolder(join(parent, "c", "d")), { code: "EROFS" });
  } finally {
    mock.restore();
    syncBuiltinESMExports();
  }
});
