import assert from "node:assert/strict";
import { test } from "node:test";
import { selectNearestTests } from "../../scripts/tests/nearest-tests.mjs";

const lease = "packages/group/a/src/core/lease.test.ts";
const lock = "packages/group/a/src/core/lock.test.ts";
const wire = "packages/group/a/src/wire.test.ts";
const files = [lease, lock, wire, "packages/group/a/src/core/watch.slow.test.ts"];

test("the tests of edited files run once each, newest edit first", () => {
  const edited = ["packages/group/a/src/wire.ts", "packages/group/a/src/core/lock.ts", lock];
  assert.deepEqual(selectNearestTests(edited, files), [wire, lock]);
});

test("a file without a quick test gets those of the closest folder in its package", () => {
  assert.deepEqual(selectNearestTests(["packages/group/a/src/core/watch.ts"], files), [
    lease,
    lock,
  ]);
  assert.deepEqual(selectNearestTests(["packages/group/a/src/core/deep/b.ts"], files), [
    lease,
    lock,
  ]);
  assert.deepEqual(selectNearestTests(["packages/group/b/src/index.ts"], files), []);
});

test("a large edit does not delay the first verdict", () => {
  const many = Array.from({ length: 50 }, (_, index) => `packages/group/a/src/${index}.test.ts`);
  assert.deepEqual(selectNearestTests(["packages/group/a/src/index.ts"], many), many.slice(0, 8));
});

test("a test that needs a higher package is found in that package", () => {
  const own = "packages/group/top/src/tests/b/parse.test.ts";
  const other = "packages/group/top/src/tests/b/other.test.ts";
  const all = [...files, own, other];
  assert.deepEqual(selectNearestTests(["packages/group/b/src/parse.ts"], all), [own]);
  assert.deepEqual(selectNearestTests(["packages/group/b/src/print.ts"], all), [own, other]);
});
