import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { decodeText } from "@leaderlab/files";
import { readFile, readLines } from "./read-file.ts";

const folder = mkdtempSync(join(tmpdir(), "read-file-"));
after(() => rmSync(folder, { recursive: true }));
const mib = 1024 * 1024;

function file(content: string | Buffer): string {
  const path = join(folder, "file");
  writeFileSync(path, content);
  return path;
}

test("a file is read up to its limit, and refused beyond it", () => {
  const whole = Buffer.alloc(2 * mib, "a");
  const path = file(whole);
  assert.ok(readFile(path, 2 * mib).equals(whole));
  const message = `${path} is too large: the limit is 1 MiB`;
  assert.throws(() => readFile(path, mib), { message });
});

test("lines are complete wherever the parts of a file end, with and without a last line feed", () => {
  const lines = ["", "é".repeat(mib), "b", "", "c".repeat(mib - 1), "last"];
  assert.deepEqual([...readLines(file(lines.join("\n")), 4 * mib)], lines);
  assert.deepEqual([...readLines(file(`${lines.join("\n")}\n`), 4 * mib)], lines);
  assert.throws(() => [...readLines(file("c".repeat(3 * mib)), mib)], /a line of .* is too large/);
});

test("a text is decoded by its byte order mark", () => {
  const text = "title: é";
  const utf16 = Buffer.from(`\ufeff${text}`, "utf16le");
  assert.equal(decodeText(Buffer.from(`\ufeff${text}`)), text);
  assert.equal(decodeText(Buffer.from(utf16)), text);
  assert.equal(decodeText(Buffer.from(utf16).swap16()), text);
  for (const bytes of [Buffer.from(`\ufeff${text}`), utf16, Buffer.from(utf16).swap16()])
    assert.deepEqual([...readLines(file(bytes), mib)], [text]);
});

test("a last line of one byte counts, and a line may be exactly as long as its limit", () => {
  assert.deepEqual([...readLines(file("a\nb"), 1)], ["a", "b"]);
  assert.throws(() => [...readLines(file("a\nbc"), 1)], /too large/);
  assert.deepEqual([...readLines(file(""), 1)], []);
});

test("half a byte order mark is not UTF-16", () => {
  for (const bytes of [
    [0xff, 0x61],
    [0xfe, 0x61],
    [0x61, 0xff],
    [0x61, 0xfe],
  ]) {
    assert.equal(decodeText(Buffer.from(bytes)).replace("\ufffd", ""), "a");
  }
});

test("a blank file with a byte order mark has the lines of a blank file without one", () => {
  for (const text of ["", "\r\n"]) {
    const lines = [...readLines(file(text), mib)];
    const utf16 = Buffer.from(`\ufeff${text}`, "utf16le");
    for (const bytes of [Buffer.from(`\ufeff${text}`), utf16, Buffer.from(utf16).swap16()])
      assert.deepEqual([...readLines(file(bytes), mib)], lines);
  }
});

test("a character may span two parts of a file, in UTF-8 and in UTF-16", () => {
  const line = "⚡🔑".repeat(mib / 2);
  for (const encoding of ["utf8", "utf16le"] as const) {
    const path = file(Buffer.from(`\ufeff${line}\nlast`, encoding));
    assert.deepEqual([...readLines(path, 4 * mib)], [line, "last"]);
  }
});
