import assert from "node:assert/strict";
import { test } from "node:test";
import { getExcerpt } from "./source-excerpt.ts";

const at = (column: number, endColumn: number, endLine = 2) => ({
  file: "f",
  line: 2,
  column,
  endLine,
  endColumn,
});

test("a long line is cut to 120 characters around the marked text", () => {
  const dots = (count: number) => ".".repeat(count);
  const cases = [
    [115, 0, `${dots(115)}State`],
    [0, 200, `State${dots(115)}…`],
    [30, 200, `${dots(30)}State${dots(85)}…`],
    [31, 200, `…${dots(30)}State${dots(85)}…`],
    [200, 10, `…${dots(105)}State${dots(10)}`],
    [200, 0, `…${dots(115)}State`],
  ] as const;
  for (const [before, after, text] of cases) {
    const excerpt = getExcerpt(`\n${dots(before)}State${dots(after)}`, at(before + 1, before + 6));
    assert.deepEqual(excerpt, { line: 2, text, at: text.indexOf("State"), length: 5 });
  }
});

test("the mark covers at least one character, and at most the rest of its line", () => {
  assert.equal(getExcerpt("a\r\nabcd\r\ne", at(2, 2))?.length, 1);
  assert.equal(getExcerpt("a\r\nabcd\r\ne", at(2, 1, 3))?.length, 3);
  assert.equal(getExcerpt("a", at(1, 2)), undefined);
});
