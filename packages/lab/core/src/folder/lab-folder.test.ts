import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { LabFolder } from "./lab-folder.ts";

test("a new lab is refused if lnd would expand a variable in its path, and an old one opens", async (t) => {
  const parent = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
  t.after(() => rmSync(parent, { recursive: true }));
  const dir = join(parent, "my lab$x");
  await assert.rejects(LabFolder.claim(dir, createRealClock()), /Choose a `dir` without \$/);
  assert.deepEqual(readdirSync(parent), []);

  const plain = await LabFolder.claim(join(parent, "price in $"), createRealClock());
  plain.release();
  mkdirSync(join(dir, "state"), { recursive: true });
  writeFileSync(join(dir, "state", "leaderlab.json"), '{"version":1,"nodes":1}');
  (await LabFolder.claim(dir, createRealClock())).release();
});
