/** Holds `status` and `close-channel` to what has happened in the lab. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Lab, startLab } from "@leaderlab/lab-core";
import { runCommand } from "../../apps/cli/src/run-command.ts";
import { createFakeTerminal } from "../../packages/lnd/lncli/src/testing/fake-terminal.ts";
import { callRest } from "../harness/lab-app.ts";
import { clock } from "../real-cluster/wait-for.ts";

async function run(lab: Lab, line: string): Promise<string> {
  const terminal = createFakeTerminal({ clock, env: { LEADERLAB_API: lab.apiUrl } });
  await runCommand(line.split(" "), terminal);
  return terminal.seen;
}

const readCloseType = async (lab: Lab) =>
  (await callRest(lab, "/v1/channels/closed")).channels[0]?.close_type;

test("close-channel --force closes a quiet channel cooperatively, and says so", async () => {
  await using lab = await startLab({ clock: "virtual" });
  const output = await run(lab, "close-channel lnd alice --force");
  assert.match(output, /^closed \S+ cooperatively; .*--force-always/);
  assert.equal(await readCloseType(lab), "COOPERATIVE_CLOSE");
  assert.doesNotMatch(await run(lab, "status"), /pending close/);
});

test("--force-always force closes it, and status shows the close until its coins are swept", async () => {
  await using lab = await startLab({ clock: "virtual" });
  assert.match(await run(lab, "close-channel lnd alice --force-always"), /^force closed /);
  assert.match(await run(lab, "status"), /^lnd → alice +force +in \d+ blocks /m);
  for (let step = 0; step < 5; step++)
    await lab.counterparty.mine(Math.min(1000, lab.status().pendingCloses[0]?.blocksLeft || 1));
  assert.deepEqual(lab.status().pendingCloses, []);
  assert.equal(await readCloseType(lab), "LOCAL_FORCE_CLOSE");
});

test("status names no leader while no node has an election key", async () => {
  await using lab = await startLab({ clock: "virtual", nodes: 2, ttl: 10 });
  const { name } = await lab.waitForLeader();
  await lab.node(name === "lnd-1" ? "lnd-2" : "lnd-1").kill();
  await lab.node(name).pause();
  assert.equal(lab.status().leader, name);
  await lab.advance("15s");
  assert.equal(lab.status().leader, null);
  assert.match(await run(lab, "status"), /^leader +none$/m);
});

test("status warns when periodic mining will soon fill the chain", async () => {
  await using lab = await startLab({ clock: "virtual", mineEvery: "1s" });
  assert.match(await run(lab, "status"), /^hint: .*100,000 blocks in about 28 hours/m);
});
