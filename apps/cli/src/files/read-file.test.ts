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
  assert.throws(() => [...readLines(file(utf16), mib)], /is in UTF-16: save it as UTF-8/);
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

test("a blank file in UTF-16 has no lines, so that it is reported as empty", () => {
  for (const text of ["\ufeff", "\ufeff\r\n"]) {
    assert.deepEqual([...readLines(file(Buffer.from(text, "utf16le")), mib)], []);
    assert.deepEqual([...readLines(file(Buffer.from(text, "utf16le").swap16()), mib)], []);
  }
  const late = Buffer.from(`\ufeff${" ".repeat(2 * mib)}text`, "utf16le");
  assert.throws(() => [...readLines(file(late), mib)], /is in UTF-16/);
});
