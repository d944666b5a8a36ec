import assert from "node:assert/strict";
import { test } from "node:test";
import { wrapText } from "./wrap-text.ts";

test("lines wrap at words with a hanging indent, and colour codes take no room", () => {
  assert.equal(wrapText(" aa  bb cc dd\n\nee\n", 7), " aa  bb\n   cc\n   dd\n\nee\n");
  assert.equal(wrapText("\x1b[1maa\x1b[22m bb cc", 5, 0), "\x1b[1maa\x1b[22m bb\ncc");
  assert.equal(wrapText("a ".repeat(200)), "a ".repeat(200));
});

test("commands, positions and quantities stay on one line", () => {
  for (const part of [
    `timeout 4 lncli getinfo | grep -q '"synced_to_chain": *true'.`,
    "curl -sk https://localhost:8080/v1/state | grep -q SERVER_ACTIVE.",
    "npx --no leaderlab check . --values 'a, b.yaml',",
    "(`kubectl delete pod`)",
    "3.5 s",
  ])
    assert.equal(wrapText(`use ${part} or not`, 1, 0), `use\n${part}\nor\nnot`);
  assert.equal(wrapText("my file.yaml:1:2: is wrong", 1, 0), "my file.yaml:1:2:\nis\nwrong");
});

test("wide characters take two columns, and combining marks none", () => {
  assert.equal(wrapText("節点 🔥 a", 6, 0), "節点\n🔥 a");
  assert.equal(wrapText("e\u0301 ✓ →", 5, 0), "e\u0301 ✓ →");
});

test("wrapping never moves a CI workflow command to the start of a line", () => {
  assert.equal(wrapText("it said ::error::a b", 7, 0), "it said ::error::a\nb");
});
