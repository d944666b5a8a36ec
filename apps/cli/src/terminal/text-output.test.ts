import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { test } from "node:test";
import { createTextOutput, type OutputStream } from "./text-output.ts";

/** A stream that takes nothing until it is read. */
class HeldStream extends EventEmitter implements OutputStream {
  readonly written: string[] = [];
  writableLength = 0;

  write(text: string): boolean {
    this.written.push(text);
    this.writableLength += text.length;
    return false;
  }

  read(): void {
    this.writableLength = 0;
    this.emit("drain");
  }
}

const failure = (code: string) => Object.assign(new Error(`${code}: no luck`), { code });

test("output that waits for a reader has a limit, and dropped texts are counted when it reads again", () => {
  const stream = new HeldStream();
  const problems: string[] = [];
  const output = createTextOutput(stream, (problem) => problems.push(problem));
  const part = "x".repeat(40 * 1024 * 1024);
  for (const text of [part, part, "left out", "this too"]) output.write(text);
  assert.equal(stream.written.length, 2);
  stream.read();
  output.write("heard again");
  assert.equal(stream.written.at(-1), "heard again");
  assert.deepEqual(problems, ["2 messages were dropped because the output was not read"]);
});

test("a full disk is reported once, a reader that has gone is not", () => {
  for (const [code, expected] of [["ENOSPC", 1] as const, ["EPIPE", 0] as const]) {
    const stream = new HeldStream();
    const problems: string[] = [];
    const output = createTextOutput(stream, (problem) => problems.push(problem));
    output.write("first");
    stream.emit("error", failure(code));
    stream.emit("error", failure(code));
    output.write("second");
    assert.deepEqual([problems.length, stream.written.length], [expected, 1]);
    assert.equal(output.problem !== undefined, expected === 1);
    let isDone = false;
    output.whenFlushed(() => {
      isDone = true;
    });
    assert.ok(isDone, "nothing is waited for any more");
  }
});

test("text is written while up to 64 MiB wait, and each time of dropping is counted apart", () => {
  const stream = new HeldStream();
  const problems: string[] = [];
  const output = createTextOutput(stream, (problem) => problems.push(problem));
  for (let round = 0; round < 2; round++) {
    stream.writableLength = 64 * 1024 * 1024;
    for (const text of ["a", "b"]) output.write(text);
    stream.read();
  }
  assert.deepEqual(
    [stream.written, problems.map((text) => text[0])],
    [
      ["a", "a"],
      ["1", "1"],
    ],
  );
});
