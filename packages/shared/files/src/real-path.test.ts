import assert from "node:assert/strict";
import { mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, test } from "node:test";
import { realPathForWriting } from "./real-path.ts";
import { posixOnly } from "./testing/posix-only.ts";

let folder: string;
beforeEach(() => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), "leaderlab-real-path-")));
});
afterEach(() => rmSync(folder, { recursive: true }));

test("every name of a file leads to it, before and after it exists", posixOnly, () => {
  const file = join(folder, "there", "state.db");
  symlinkSync(join("there", "state.db"), join(folder, "link"));
  symlinkSync("link", join(folder, "link-to-link"));
  const found = () => ["there/state.db", "link", "link-to-link"].map((name) => join(folder, name));
  assert.deepEqual(found().map(realPathForWriting), [file, file, file]);
  writeFileSync(file, "");
  assert.deepEqual(found().map(realPathForWriting), [file, file, file]);
});

test("the folder is created, and one that cannot be is Node's error", () => {
  const file = join(folder, "a", "b", "state.db");
  assert.equal(realPathForWriting(file), file);
  writeFileSync(join(folder, "file"), "");
  assert.throws(() => realPathForWriting(join(folder, "file", "state.db")), { syscall: "mkdir" });
});

test("a symlink loop throws Node's error", posixOnly, () => {
  symlinkSync("b", join(folder, "a"));
  symlinkSync("a", join(folder, "b"));
  assert.throws(() => realPathForWriting(join(folder, "a")), { code: "ELOOP" });
});
