import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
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

/** Writes a copy of an example with a TTL of 10 s, at which a late response outweighs its margin. Returns its path. */
function withLongTtl(name: string): string {
  const code = readFileSync(join(examples, name), "utf8");
  const changed = code.replace(/(ttlSeconds: |TTL, MARGIN = )3\b/, (_, prefix) => `${prefix}10`);
  assert.notEqual(changed, code);
  const path = join(folder, `long-${name}`);
  writeFileSync(path, changed);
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
    assert.deepEqual(tried, { found: undefined, error: undefined });
  });

  test("the Python worker passes", { ...needs(parts.anyPython), timeout }, async () => {
    const tried = await tryProgram(["python3", join(examples, "worker.py")], 1, correct);
    assert.deepEqual(tried, { found: undefined, error: undefined });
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
      assert.deepEqual(tried, { found: undefined, error: undefined });
    });
  }

  test("one-worker.test.js passes", { timeout }, async () => {
    const command = [process.execPath, "one-worker.test.js"] as const;
    const { code, output } = await runToEnd(command, {
      cwd: examples,
      env: { NODE_TEST_CONTEXT: "" },
    });
    assert.equal(code, 0, output);
    assert.match(output, /pass 1$/m);
  });
});
