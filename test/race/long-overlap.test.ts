import assert from "node:assert/strict";
import { test } from "node:test";
import { runRace, usualLines } from "@leaderlab/race/run";

const alwaysWorks = `
  import { createServer } from "node:net";
  await fetch("http://" + process.env.ETCD_ENDPOINTS + "/v3/kv/put", { method: "POST", body: '{"key":"YQ=="}' });
  console.log("working=true");
  createServer().listen(0, "127.0.0.1");
`;

test("the next fault does not cut an overlap short", { timeout: 120_000 }, async () => {
  const { moments, faults } = await runRace({
    program: { command: [process.execPath, "--input-type=module", "-e", alwaysWorks] },
    ...{ copies: 2, etcdMembers: 1, seed: 1, sign: { lines: usualLines } },
    plan: [{ kind: "kill", afterMs: 1000, lastsMs: 100 }],
  });
  const [overlap] = moments;
  assert.equal(faults.length, 1);
  assert.equal(overlap?.kind, "two");
  assert.ok(overlap.toMs - overlap.fromMs >= 5000, JSON.stringify(overlap));
});
