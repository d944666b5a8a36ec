import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, test } from "node:test";
import { FileLimitError, readDatabaseFile, readFile, readParts } from "./read-file.ts";
import { posixOnly } from "./testing/posix-only.ts";

const mib = 1024 * 1024;
let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "leaderlab-files-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

function makePipe(): string {
  const path = join(folder, "pipe");
  execFileSync("mkfifo", [path]);
  return path;
}

test("a file is read up to its limit, and refused beyond it", () => {
  const path = join(folder, "file");
  const whole = Buffer.alloc(2 * mib, "a");
  writeFileSync(path, whole);
  assert.ok(readFile(path, 2 * mib).equals(whole));
  const error = new FileLimitError("too large: the limit is 1 MiB");
  assert.throws(() => readFile(path), error);
  assert.ok(readDatabaseFile(path).equals(whole));
});

test("an endless device is rejected, and an empty one is read", () => {
  for (const path of ["/dev/zero", "/dev/urandom"]) {
    assert.throws(() => readFile(path), /too large: the limit is 1 MiB/);
    assert.throws(() => readDatabaseFile(path), new FileLimitError("not a regular file"));
  }
  assert.equal(readFile("/dev/null").length, 0);
});

test("a missing file and a directory throw Node's errors", posixOnly, () => {
  assert.throws(() => readFile(join(folder, "missing")), { code: "ENOENT" });
  assert.throws(() => readFile(folder), { code: "EISDIR" });
  symlinkSync("circle", join(folder, "circle"));
  assert.throws(() => readFile(join(folder, "circle")), { code: "ELOOP" });
});

test("a pipe is read to its end, however its writer divides the text", posixOnly, () => {
  const path = makePipe();
  const script = `(printf a; printf b; head -c 300000 /dev/zero) > '${path}'`;
  spawn("sh", ["-c", script], { stdio: "ignore" });
  const bytes = readFile(path);
  assert.deepEqual([bytes.length, bytes.toString("latin1", 0, 2)], [300_002, "ab"]);
});

test("a pipe that receives no data times out", posixOnly, (t) => {
  const looks = t.mock.method(Atomics, "wait", () => "timed-out" as const);
  const error = new FileLimitError("a pipe that receives no data");
  assert.throws(() => readFile(makePipe()), error);
  assert.equal(looks.mock.callCount(), 300);
  assert.throws(() => readDatabaseFile(join(folder, "pipe")), /not a regular file/);
});

test("a short read does not retain a buffer of the full chunk size", () => {
  const path = join(folder, "file");
  writeFileSync(path, "short");
  const [chunk] = readParts(path);
  assert.ok(chunk !== undefined && chunk.buffer.byteLength < mib);
});
