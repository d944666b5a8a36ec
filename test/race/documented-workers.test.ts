import assert from "node:assert/strict";
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, describe, test } from "node:test";
import { runToEnd } from "../harness/child-process.ts";
import { needs, parts } from "../harness/required-part.ts";
import { root } from "../tidy/source-files.ts";
import { starvedGapMs, tryProgram, untilCaughtMs } from "./try-seeds.ts";

// Inside the workspace, so that edited examples can import its packages.
mkdirSync(join(root, ".cache"), { recursive: true });
const folder = mkdtempSync(join(root, ".cache", "race-page-"));
after(() => rmSync(folder, { recursive: true }));

const examples = join(root, "examples", "race");

/** Returns an example's code with a TTL of 10 s, at which a late response outweighs its margin. */
function readWithLongTtl(name: string): string {
  const code = readFileSync(join(examples, name), "utf8");
  const changed = code.replace(/(ttlSeconds: |TTL, MARGIN = )3\b/, (_, prefix) => `${prefix}10`);
  assert.notEqual(changed, code);
  return changed;
}

/** Writes a copy of an example with the long TTL, and returns its path. */
function withLongTtl(name: string): string {
  const path = join(folder, `long-${name}`);
  writeFileSync(path, readWithLongTtl(name));
  return path;
}

/** A round takes two minutes, and the faults that a stall has spoiled are repeated. */
const timeout = 800_000;
const correct = { isCorrect: true, longestGapMs: starvedGapMs };

describe("the etcd workers of examples/race", { concurrency: 6 }, () => {
  test("the first worker is caught", { timeout }, async () => {
    const { found } = await tryProgram([process.execPath, join(examples, "worker.mjs")], 1, {
      kinds: ["cut"],
      durationMs: untilCaughtMs,
      longestGapMs: starvedGapMs,
    });
    assert.equal(found?.moment.kind, "two");
  });

  test("the repaired worker passes", { timeout }, async () => {
    const tried = await tryProgram([process.execPath, join(examples, "repaired.mjs")], 1, correct);
    assert.deepEqual([tried.found, tried.error], [undefined, undefined]);
  });

  test("the Python worker passes", { ...needs(parts.anyPython), timeout }, async () => {
    const tried = await tryProgram(["python3", join(examples, "worker.py")], 1, correct);
    assert.deepEqual([tried.found, tried.error], [undefined, undefined]);
  });

  for (const [program, name, options] of [
    [process.execPath, "repaired.mjs", {}],
    ["python3", "worker.py", needs(parts.anyPython)],
  ] as const) {
    test(`${name} passes with a TTL of 10 s and late responses`, {
      ...options,
      timeout,
    }, async () => {
      const tried = await tryProgram([program, withLongTtl(name)], 1, {
        ...correct,
        kinds: ["delay"],
      });
      assert.deepEqual([tried.found, tried.error], [undefined, undefined]);
    });
  }

  test("one-worker.test.js passes", { timeout }, async () => {
    // Unlike a full race, this test does not repeat what a stall has spoiled. So its worker gets a
    // longer lease and margin. The tests above race the worker as it is.
    const worker = readWithLongTtl("repaired.mjs");
    assert.match(worker, /marginMs = \d+;/);
    writeFileSync(
      join(folder, "repaired.mjs"),
      worker.replace(/marginMs = \d+/, "marginMs = 3000"),
    );
    copyFileSync(join(examples, "one-worker.test.js"), join(folder, "one-worker.test.js"));
    const command = [process.execPath, "one-worker.test.js"] as const;
    const { code, output } = await runToEnd(command, {
      cwd: folder,
      env: { NODE_TEST_CONTEXT: "" },
    });
    assert.equal(code, 0, output);
    assert.match(output, /pass 1$/m);
  });
});
