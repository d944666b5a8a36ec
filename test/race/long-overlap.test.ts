import assert from "node:assert/strict";
import { test } from "node:test";
import { runRace, usualLines } from "@leaderlab/race/run";

test("the next fault does not cut an overlap short", { timeout: 120_000 }, async () => {
  const { moments, faults } = await runRace({
    program: { command: ["sh", "-c", "echo working=true; exec sleep 1000"] },
    ...{ copies: 2, etcdMembers: 1, seed: 1, sign: { lines: usualLines } },
    plan: [{ kind: "kill", afterMs: 1000, lastsMs: 100 }],
  });
  const [overlap] = moments;
  assert.equal(faults.length, 1);
  assert.equal(overlap?.kind, "two");
  assert.ok(overlap.toMs - overlap.fromMs >= 5000, JSON.stringify(overlap));
});
