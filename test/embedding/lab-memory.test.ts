import assert from "node:assert/strict";
import { test } from "node:test";
import { queryObjects } from "node:v8";
import { settle } from "@leaderlab/clock";
import { startLab } from "@leaderlab/lab-core";
import { addInvoice, callRest } from "../harness/lab-app.ts";

const cluster = { nodes: 2, clock: "virtual", ttl: "90s" } as const;

/**
 * Asserts that repeating `work` leaves no abort signals behind. Every call, payment and node has
 * one, and unlike the heap's size, their number depends neither on the JIT nor on the logs.
 */
async function assertReleased(rounds: number, work: () => Promise<unknown>): Promise<void> {
  const countAfter = async (times: number) => {
    for (let round = 0; round < times; round++) await work();
    await settle();
    return queryObjects(AbortSignal, { format: "count" });
  };
  const before = await countAfter(1);
  const growth = (await countAfter(rounds)) - before;
  // The connection of the last round may still be closing.
  assert.ok(growth <= rounds / 2, `${rounds} rounds left ${growth} signals behind`);
}

test("a finished call is garbage-collected, although the history records it", async () => {
  await using lab = await startLab(cluster);
  await assertReleased(20, () => callRest(lab, "/v1/getinfo"));
  assert.ok(lab.node("lnd").history.calls("GetInfo").length > 20);
});

test("a finished payment leaves nothing on the signals of the nodes and the lab", async () => {
  await using lab = await startLab(cluster);
  await assertReleased(20, async () => lab.counterparty.pay(await addInvoice(lab, 1)));
});

test("a stopped lab is garbage-collected", async () => {
  await assertReleased(3, async () => (await startLab(cluster)).stop());
});
