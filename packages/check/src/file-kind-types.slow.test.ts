import assert from "node:assert/strict";
import { test } from "node:test";
import { type FileKind, fileKindOf } from "./lint.ts";

// The compiler is the main judge here: this file has to typecheck.
test("a FileKind can be defined with only lint or only read, and both can be called", () => {
  const source = { file: "lnd.conf", text: "bitcoin.mainnett=true\n" };
  const builtIn = fileKindOf(source);
  const linter: FileKind = {
    name: "linter",
    recognises: ({ file }) => file === "lnd.conf",
    lint: (input, settings) => builtIn.lint(input, settings),
  };
  const reader: FileKind = {
    name: "reader",
    recognises: ({ file }) => file === "lnd.conf",
    read: (input, settings) => builtIn.read(input, settings),
  };
  const findRules = (kind: FileKind) =>
    kind.lint(source, { contract: "serving" }).findings.map(({ rule }) => rule);
  const findContainers = (kind: FileKind) =>
    kind.read(source, {}).containers.map(({ name }) => name);
  assert.deepEqual([builtIn, linter].map(findRules), [["START006"], ["START006"]]);
  assert.deepEqual([builtIn, reader].map(findContainers), [[], []]);
});
