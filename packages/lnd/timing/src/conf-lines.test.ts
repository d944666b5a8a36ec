import assert from "node:assert/strict";
import { test } from "node:test";
import { GoValueError } from "@leaderlab/golang";
import { readConfLines, unquoteIfPossible } from "./conf-lines.ts";

test("a value with an unmatched quote is refused, one without quotes is unchanged", () => {
  assert.equal(unquoteIfPossible("a\\n"), "a\\n");
  assert.equal(unquoteIfPossible('"a\\n"'), "a\n");
  for (const text of ['"', '"a', '"a"b"', '"\\q"', '"\n"', '"\\ud800"', '"\\777"']) {
    assert.throws(() => unquoteIfPossible(text), new GoValueError("invalid syntax"));
  }
});

test("an entry has its line, its section, and the offsets of its name and value", () => {
  const text = '; note\r\na=1\r\n# note\n\n[ Cluster ]\n  b = "x=y" \n[Empty]\n';
  const { lines, sections } = readConfLines(text);
  assert.deepEqual(sections, ["", "Cluster", "Empty"]);
  assert.deepEqual(
    lines.map(({ line, section, name, value, range, nameRange, valueRange }) => [
      line,
      section,
      name,
      value,
      ...[range, nameRange, valueRange].map((span) => text.slice(...span)),
    ]),
    [
      [2, "", "a", "1", "a=1", "a", "1"],
      [6, "Cluster", "b", "x=y", 'b = "x=y"', "b", '"x=y"'],
    ],
  );
});

test("a line that lnd rejects is reported with its position", () => {
  for (const [text, problem] of [
    ["[Cluster", { kind: "section" }],
    ["[ ]", { kind: "emptySection" }],
    ["debug", { kind: "noEquals", text: "debug" }],
    ['a="b', { kind: "value", message: "invalid syntax" }],
  ] as const) {
    const expected = { name: "ConfLineError", problem, line: 2, range: [5, 5 + text.length] };
    assert.throws(() => readConfLines(`a=1\n ${text}`), expected);
  }
});
