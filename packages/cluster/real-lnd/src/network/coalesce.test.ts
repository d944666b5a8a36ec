import assert from "node:assert/strict";
import { test } from "node:test";
import { coalesce } from "./coalesce.ts";

test("calls during a run share the next one, because the current one may have read too early", async () => {
  const [started, release] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  let runs = 0;
  const read = coalesce(async () => {
    const run = ++runs;
    started.resolve();
    await release.promise;
    return run;
  });
  const first = read();
  await started.promise;
  const later = [read(), read()];
  assert.equal(runs, 1);
  release.resolve();
  assert.deepEqual(await Promise.all([first, ...later]), [1, 2, 2]);
});

test("a failed run does not fail the next", async () => {
  const outcomes = [() => Promise.reject(new Error("offline")), () => Promise.resolve("online")];
  const read = coalesce(async () => outcomes.shift()?.());
  await assert.rejects(read(), /offline/);
  assert.equal(await read(), "online");
});
