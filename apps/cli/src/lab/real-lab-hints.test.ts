/** Commands must not give a lab on real lnd the advice that suits a simulated one. */
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { runAt } from "../testing/fake-terminal.ts";
import { startScriptedLab } from "../testing/scripted-lab.ts";

const { lab } = await startScriptedLab();

test("a stopped lab is to be started afresh, on the same programs", async (context) => {
  const dir = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
  context.after(() => rmSync(dir, { recursive: true }));
  mkdirSync(join(dir, "state"));
  const info = { format: "leaderlab lab", apiUrl: "", nodes: [], real: "programs/lnd" };
  writeFileSync(join(dir, "lab.json"), JSON.stringify(info));
  for (const command of ["status", "mine"]) {
    const { stdout, stderr } = await runAt([command, "--dir", dir], { clock: createRealClock() });
    assert.match(stdout + stderr, /start it with `.* --fresh --real programs`/);
  }
});

test("bitcoin-cli is refused with 77", async () => {
  const reply = { bitcoind: null, program: "real lnd 0.22.0 (/bin/lnd)" };
  const { stderr, ending } = await lab("bitcoin-cli getblockcount", reply);
  assert.deepEqual(ending, { code: 77 });
  assert.match(stderr, /runs on real lnd and btcd, and has no bitcoind/);
});
