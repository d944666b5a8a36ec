import assert from "node:assert/strict";
import { test } from "node:test";
import { readToml } from "./read-toml.ts";
import { nodeAt, toPlainValue } from "./yaml-node.ts";

const read = (text: string) => readToml({ file: "x.toml", text });

test("tables, lists of tables and dotted keys become one tree", () => {
  const text = `
a = 1
b.c = [1, { d.e = true }]
[t]
x = 1979-05-27
[[t.list]]
n = 0x1F
[t.list.sub]
m = 1
[[t.list]]
n = 1_000
`;
  assert.deepEqual(toPlainValue(read(text)), {
    a: 1,
    b: { c: [1, { d: { e: true } }] },
    t: { x: "1979-05-27", list: [{ n: 31, sub: { m: 1 } }, { n: 1000 }] },
  });
});

test("escapes in strings are decoded, and positions are those of the file", () => {
  const root = read("a = 1\nurl = \"\\u0041\"\nplain = '\\u0041'\n");
  assert.deepEqual(toPlainValue(root), { a: 1, url: "A", plain: "\\u0041" });
  const { line, column, endColumn } = nodeAt(root, "url")?.position ?? {};
  assert.deepEqual({ line, column, endColumn }, { line: 2, column: 7, endColumn: 15 });
});

test("a table or key that is defined twice is refused with its position", () => {
  for (const text of ["[b]\nc = 2\n[b]\nd = 3\n", "a = 1\nb = 2\na = 3\n", "a = 1\n\n[a]\n"]) {
    assert.throws(
      () => read(text),
      { name: "SourceError", message: /^invalid TOML: .+ multiple times/ },
      text,
    );
  }
});

test("nesting beyond any real configuration is refused", () => {
  const deep = { name: "SourceError", message: /nested more than 50 levels deep/ };
  assert.throws(() => read(`a = ${"[".repeat(60)}${"]".repeat(60)}`), deep);
  assert.throws(() => read(`a = ${"[".repeat(20_000)}${"]".repeat(20_000)}`), deep);
  assert.throws(() => read(`${"a.".repeat(60)}b = 1`), deep);
  assert.throws(() => read(`[${"a.".repeat(60)}b]`), deep);
});
