import assert from "node:assert/strict";
import { test } from "node:test";
import { isSlow, testFiles } from "../../scripts/tests/find-files.mjs";
import { suiteLists } from "../../scripts/tests/suites.mjs";
import { root } from "../tidy/source-files.ts";

const suites = Object.values(suiteLists).flatMap(({ listSuites }) => listSuites());

test("every test file belongs to npm test, the rest of the gate, or an area", () => {
  const listed = new Set(suites.flatMap(({ files }) => files));
  assert.deepEqual(
    testFiles(root).filter((file) => isSlow(file) && !listed.has(file)),
    [],
    "add it to an area in scripts/tests/suites.mjs",
  );
});

test("no suite is empty", () => {
  assert.deepEqual(
    suites.filter(({ files }) => files.length === 0),
    [],
  );
});
