import assert from "node:assert/strict";
import { test } from "node:test";
import { hideArguments, quoteInput } from "./quote-input.ts";

test("a typo in a name, a number, an address, a link, a point or a path is quoted", () => {
  const addresses = ["db:99999", "[::1]:80", "htp://127.0.0.1:5170/"];
  const others = ["lnd-9:etcd", "lost:AddInvoic#2", "./my files/lnd.conf"];
  for (const text of ["", "--nodse", "lnd-9", "30x", "1,2", ...addresses, ...others]) {
    assert.equal(quoteInput(text), `"${text}"`);
  }
});

test("a stray space is shown, around a word or within a duration", () => {
  for (const text of ["2 ", " lnd-1", "1m 30s", "30 s", "1, 2"]) {
    assert.equal(quoteInput(text), `"${text}"`);
  }
});

test("a login, a setting with its value, and encoded bytes are not quoted", () => {
  for (const text of ["me:pw", "me:1@db", "a=b", "a b", "a\tb", "a: b", "0201036c".repeat(8)]) {
    assert.equal(quoteInput(text), "the given text");
  }
});

test("another program's message names an argument by its number, but keeps its own example", () => {
  const args = ["--nodes=30x", "--login=me:pw"];
  assert.equal(hideArguments("bad 30x and me:pw", args), "bad 30x and <argument 2>");
  assert.equal(hideArguments("a login such as me:pw", args), "a login such as me:pw");
});
