import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeGoJsonString } from "./go-json-text.ts";

const escaped = (...codes: readonly string[]) => `"${codes.map((code) => `\\u${code}`).join("")}"`;

test("escapes are decoded as JSON.parse does, up to the edges of the surrogates", () => {
  const texts = [
    escaped("d7ff"),
    escaped("e000"),
    escaped("d800", "dc00"),
    escaped("dbff", "dfff"),
    String.raw`"a\"\\\/\b\f\n\r\tz"`,
  ];
  for (const text of texts) assert.equal(decodeGoJsonString(text, 0), JSON.parse(text), text);
});

test("a surrogate without its other half is refused", () => {
  for (const codes of [
    ["dfff", "0041"],
    ["dc00", "dc00"],
    ["d800", "dbff"],
    ["dbff", "e000"],
  ]) {
    assert.throws(() => decodeGoJsonString(escaped(...codes), 0), {
      message: /^invalid escape code/,
      isEof: false,
    });
  }
  assert.throws(() => decodeGoJsonString(escaped("d800"), 0), {
    message: "unexpected EOF",
    isEof: true,
  });
});

test("bytes must be UTF-8, and a byte order mark is kept", () => {
  assert.equal(decodeGoJsonString('["\xef\xbb\xbf\xc3\xa9"]', 1), "\ufeffé");
  assert.throws(() => decodeGoJsonString('"\xc3"', 0), /invalid UTF-8/);
});
