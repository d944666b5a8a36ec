import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { closeSync, constants, existsSync, mkdtempSync, openSync, readSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { StreamWriter } from "./stream-writer.ts";
import { writeOutput } from "./write-output.ts";

const folder = mkdtempSync(join(tmpdir(), "stream-writer-"));
after(() => rmSync(folder, { recursive: true }));
const skip = process.platform === "win32" && "this system has no named pipes";

function pipe(name: string): string {
  const path = join(folder, name);
  execFileSync("mkfifo", [path]);
  return path;
}

const openReader = (path: string) => openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);

test("text waits for a reader that comes late and reads slowly", { skip }, async () => {
  const path = pipe("slow");
  const clock = createVirtualClock();
  const text = "0123456789abcdef".repeat(20_000);
  const written = writeOutput(path, text, clock);
  await clock.advance(60_000);
  const reader = openReader(path);
  let read = "";
  while (read.length < text.length) {
    await clock.advance(1000);
    const part = Buffer.alloc(text.length);
    read += part.toString("latin1", 0, readSync(reader, part));
  }
  await written;
  closeSync(reader);
  assert.equal(read, text);
});

test("a reader that closes the pipe, or never reads, ends it once and with the reason", {
  skip,
}, async () => {
  const path = pipe("closed");
  const clock = createVirtualClock();
  const ends: string[] = [];
  const closed = new StreamWriter(path, clock, (problem) => ends.push(`${problem?.message}`));
  const reader = openReader(path);
  closed.write("first");
  closeSync(reader);
  closed.write("second");
  closed.write("third");
  assert.deepEqual(ends, ["EPIPE: broken pipe, write"]);
  const unread = new StreamWriter(path, clock, (problem) => ends.push(`${problem?.message}`));
  const part = "x".repeat(16 * 1024 * 1024);
  for (let count = 0; count < 7; count++) unread.write(part);
  assert.deepEqual(ends.slice(1), ["its reader is not keeping up"]);
});

test("a full device is an error that names it", {
  skip: !existsSync("/dev/full") && "this system has no /dev/full",
}, async () => {
  const message = /^\/dev\/full could not be written: ENOSPC/;
  await assert.rejects(writeOutput("/dev/full", "text", createVirtualClock()), { message });
  await writeOutput("/dev/null", "text", createVirtualClock());
});
