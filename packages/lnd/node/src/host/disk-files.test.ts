import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { diskFiles } from "./disk-files.ts";

test("a file is replaced without touching others, and a full disk is an error that names it", (t) => {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-files-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const path = join(folder, "tls.cert");
  writeFileSync(`${path}.new`, "the operator's");
  for (const write of [diskFiles.write, diskFiles.replace]) {
    write(path, Buffer.from([1, 0xff]), 0o600);
    assert.deepEqual(readFileSync(path), Buffer.from([1, 0xff]));
    assert.equal(readFileSync(`${path}.new`, "utf8"), "the operator's");
  }
  if (!existsSync("/dev/full")) return;
  const full = join(folder, "admin.macaroon");
  symlinkSync("/dev/full", full);
  assert.throws(() => diskFiles.write(full, Buffer.from("new"), 0o600), {
    code: "ENOSPC",
    message: new RegExp(`^${full} could not be written: ENOSPC`),
  });
});
