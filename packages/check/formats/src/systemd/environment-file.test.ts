import assert from "node:assert/strict";
import { test } from "node:test";
import { readUnit } from "./read-unit.ts";

const unit = {
  file: "lnd.service",
  text: "[Service]\nEnvironmentFile=/etc/lnd.env\nExecStart=/usr/bin/lnd\n",
};

/** Each value is what the parser of systemd 252 gives `A`. */
const rows = [
  ["A=lnd-1 # this node", "lnd-1 # this node"],
  ["export A=1", undefined],
  ["# A=1\n ; A=2", undefined],
  ["\uFEFFA=1", undefined],
  ["  A = one two \t\r\n", "one two"],
  ["A=1\nA=2", "2"],
  ["A=\nB=1", ""],
  ["no assignment\nA=1", "1"],
  ["A=one \\\n  two", "one   two"],
  ["A=a\\ b\\\\c\\ ", "a b\\c "],
  ["A=a\"b\" 'c'", "a\"b\" 'c'"],
  ["A='a\\\n b '", "a\\\n b "],
  ['A="a\\"b\\$c\\nd\\\ne"', 'a"b$c\\nde'],
  ["A=\"a\" 'b' c", "abc"],
  ['A="a" # comment', "a# comment"],
  ['A="never closed\nB=1', "never closed\nB=1"],
  ['B="x\nA=1\n"', undefined],
  ["export B='x\nA=1\n'", undefined],
  ["B=1\nA=$B", "$B"],
] as const;

test("an EnvironmentFile is read by systemd's rules, not by a shell's", () => {
  for (const [text, value] of rows) {
    const [node] = readUnit(unit, { readFile: () => text }).nodes ?? [];
    assert.ok(node?.launch);
    assert.equal(node.launch.processes(0).main.env.get("A"), value, JSON.stringify(text));
  }
});
