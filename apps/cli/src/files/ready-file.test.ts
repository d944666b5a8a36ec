import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { ReadyFile } from "./ready-file.ts";

const folder = mkdtempSync(join(tmpdir(), "ready-file-"));
after(() => rmSync(folder, { recursive: true }));

test("what an earlier node left is removed, and any other file stays", () => {
  const left = join(folder, "ready.json");
  for (const content of ["", '{"version":1,"pid":7,"state":"SERVER_ACTIVE"}\n']) {
    writeFileSync(left, content);
    new ReadyFile(left);
    assert.equal(existsSync(left), false);
  }
  const other = join(folder, "lnd.conf");
  writeFileSync(other, "[Application Options]\n");
  assert.throws(() => new ReadyFile(other), /lnd\.conf exists and is not a ready file; remove it/);
  assert.throws(() => new ReadyFile("/dev/null"), /is not a ready file/);
  assert.equal(readFileSync(other, "utf8"), "[Application Options]\n");
});

test("a node removes only the file that it has written itself", () => {
  const path = join(folder, "shared.json");
  const ready = new ReadyFile(path);
  writeFileSync(path, '{"version":1,"pid":8}\n');
  ready.remove();
  assert.equal(existsSync(path), true);
});

test("a ready file that another server has replaced stays", () => {
  const path = join(folder, "replaced.json");
  const ready = new ReadyFile(path);
  ready.write({ state: "LOCKED" });
  writeFileSync(path, '{"version":1,"pid":8}\n');
  ready.remove();
  assert.equal(existsSync(path), true);
});

test("a path that cannot be written is refused at the start, and so is a file of more than 1 MiB", () => {
  assert.throws(() => new ReadyFile(join(folder, "none", "ready.json")), /folder does not exist/);
  const path = join(folder, "large.json");
  writeFileSync(path, '{"version":1,"pid":7'.padEnd(1024 * 1024 + 1));
  assert.throws(() => new ReadyFile(path), /is not a ready file/);
});
