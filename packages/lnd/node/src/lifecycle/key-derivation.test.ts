import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { MemoryNode } from "../testing/memory-node.ts";

/** Returns how long a node takes to serve when it creates its wallet, and when it restarts. */
async function measureStarts(kdfTime: string) {
  const clock = createVirtualClock();
  const node = new MemoryNode({ clock, seed: 1 });
  const measureStart = async () => {
    const startMs = clock.now();
    await node.launch(["--noseedbackup", `--sim.kdf-time=${kdfTime}`]);
    await clock.runUntil(() => node.process.state === "SERVER_ACTIVE", 60_000);
    const elapsedMs = clock.now() - startMs;
    await node.process.kill();
    return elapsedMs;
  };
  return { createMs: await measureStart(), unlockMs: await measureStart() };
}

test("unlocking a wallet takes --sim.kdf-time, and creating one takes three times as long", async () => {
  const base = await measureStarts("0s");
  for (const [kdfTime, unlockMs, createMs] of [
    ["1s", 1000, 3000],
    ["2.4s", 2400, 7200],
  ] as const) {
    const expected = { createMs: base.createMs + createMs, unlockMs: base.unlockMs + unlockMs };
    assert.deepEqual(await measureStarts(kdfTime), expected, kdfTime);
  }
});
