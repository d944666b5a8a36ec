import assert from "node:assert/strict";
import { test } from "node:test";
import { quoteForShell, singleQuote } from "./quote-for-shell.ts";

test("an argument is quoted only if a shell would change it, and a program's name always", () => {
  assert.deepEqual(["--dir=a/b", "", "a b", "~", "it's"].map(quoteForShell), [
    "--dir=a/b",
    "''",
    "'a b'",
    "'~'",
    "'it'\\''s'",
  ]);
  assert.equal(singleQuote("A=b"), "'A=b'");
});
