import assert from "node:assert/strict";
import {
  chmodSync,
  existsSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { FileReplacement, replaceFile } from "./file-replacement.ts";
import { posixOnly } from "./testing/posix-only.ts";

const folder = mkdtempSync(join(tmpdir(), "file-replacement-"));
after(() => rmSync(folder, { recursive: true }));

test(
  "a file is replaced completely, behind a link too, and keeps its permissions",
  posixOnly,
  () => {
    const path = join(folder, "probe.yaml");
    const link = join(folder, "link.yaml");
    writeFileSync(path, "old");
    chmodSync(path, 0o640);
    symlinkSync(path, link);
    const before = readdirSync(folder);
    const replacement = new FileReplacement(link);
    replacement.append("ne");
    assert.equal(readFileSync(path, "utf8"), "old");
    replacement.append("w");
    replacement.finish();
    assert.equal(readFileSync(link, "utf8"), "new");
    assert.equal(statSync(path).mode & 0o777, 0o640);
    assert.deepEqual(readdirSync(folder), before);
  },
);

test("a link to a file that does not exist yet stays a link", posixOnly, () => {
  const link = join(folder, "latest.html");
  symlinkSync("report-1.html", link);
  replaceFile(link, "report");
  assert.equal(readFileSync(join(folder, "report-1.html"), "utf8"), "report");
});

test("two replacements at the same time, and other files of any name, do not disturb each other", () => {
  const path = join(folder, "shared.html");
  const others = [".new", ".tmp", "~"].map((suffix) => `${path}${suffix}`);
  others.push(join(folder, `.leaderlab-${process.pid}-1`));
  for (const other of others) writeFileSync(other, "precious");
  const [first, second] = [new FileReplacement(path), new FileReplacement(path)];
  first.append("first");
  second.append("second");
  second.finish();
  first.discard();
  assert.equal(readFileSync(path, "utf8"), "second");
  for (const other of others) assert.equal(readFileSync(other, "utf8"), "precious");
});

test("a file with a hard link is written in place, and the old content stays until the end", () => {
  const path = join(folder, "one.txt");
  const other = join(folder, "two.txt");
  const long = "new ".repeat(400_000);
  writeFileSync(path, "old content");
  linkSync(path, other);
  const dropped = new FileReplacement(path);
  dropped.append("half");
  assert.match(readFileSync(other, "utf8"), /^old content/);
  dropped.discard();
  assert.equal(readFileSync(other, "utf8"), "old content");
  for (const text of [long, "short"]) {
    replaceFile(path, text);
    assert.equal(readFileSync(other, "utf8"), text);
  }
});

test("a file that cannot be written is named, and keeps its old content", {
  skip: !existsSync("/dev/full") && "this system has no /dev/full",
}, () => {
  const message = /^\/dev\/full could not be written: ENOSPC/;
  assert.throws(() => replaceFile("/dev/full", "text"), { code: "ENOSPC", message });
  const path = join(folder, "no", "where.jsonl");
  assert.throws(() => replaceFile(path, "text"), { code: "ENOENT", message: new RegExp(path) });
  const before = readdirSync(folder);
  assert.throws(() => replaceFile(folder, "text"), { code: "EISDIR" });
  assert.deepEqual(readdirSync(folder), before);
});

test("an error does not name the temporary file", posixOnly, () => {
  const path = join(folder, "taken");
  const replacement = new FileReplacement(path);
  mkdirSync(path);
  const message = `${path} could not be written: EISDIR: illegal operation on a directory`;
  assert.throws(() => replacement.finish(), { message });
});

test("a file that is truncated while its content is staged in place fails instead of hanging", () => {
  const path = join(folder, "truncated");
  writeFileSync(path, "old");
  linkSync(path, `${path}-link`);
  const replacement = new FileReplacement(path);
  replacement.append("new");
  writeFileSync(path, "");
  assert.throws(() => replacement.finish(), /another program truncated it/);
});
