import assert from "node:assert/strict";
import { test } from "node:test";
import { LineSplitter } from "./line-splitter.ts";

function splitTerminalOutput(...chunks: (string | Buffer)[]): string[] {
  const lines: string[] = [];
  const options = { keepEnd: true, splitOnCarriageReturn: true };
  const splitter = new LineSplitter((line) => lines.push(line), 8, options);
  for (const chunk of chunks) splitter.push(Buffer.from(chunk));
  splitter.end();
  return lines;
}

test("a lone CR can end a line, and a CRLF across two chunks is one line end", () => {
  const lines = splitTerminalOutput("\na\r", "", "\nb\rc\r\n", "\nd", "e");
  assert.deepEqual(lines, ["", "a", "b", "c", "", "de"]);
  assert.deepEqual(splitTerminalOutput(Buffer.from([0xc3]), Buffer.from([0xa9, 13])), ["é"]);
});

test("an overlong line can keep its start and its end", () => {
  assert.deepEqual(splitTerminalOutput("12345678\n<........", "........>\nnext"), [
    "12345678",
    "<... [truncated] ...>",
    "next",
  ]);
});
