import assert from "node:assert/strict";
import { test } from "node:test";
import { rows } from "./embedding/table-rows.ts";
import { createScopes } from "./embedding/table-scopes.ts";

const sections = new Set(
  rows
    .filter(({ snippets }) => snippets.some((code) => /\w\(|^\{/.test(code)))
    .map(({ section }) => section),
);

test("every table that shows code has a scope to run in", () => {
  assert.deepEqual([...sections].toSorted(), Object.keys(createScopes).toSorted());
});
