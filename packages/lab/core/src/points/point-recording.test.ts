import assert from "node:assert/strict";
import { test } from "node:test";
import { NodeActivity, type PaymentSummary, readStateUpdates } from "@leaderlab/lnd-lightning";
import { PointRecording } from "./point-recording.ts";

test("a point is numbered by its subject, and a recording has a limit", () => {
  const recording = new PointRecording();
  const names = ["a", "a", "b", "a"].map((hash) => recording.add("unpaid", hash));
  assert.deepEqual(names, ["unpaid", undefined, "unpaid#2", undefined]);
  for (let count = 0; count < 2000; count++) recording.add("before:AddInvoice");
  assert.deepEqual(
    [recording.points.length, recording.points.at(-1)],
    [1000, "before:AddInvoice#998"],
  );
});

test("only a payment from before the recording is stale, whichever index a real node gives a new one", () => {
  const activity = new NodeActivity();
  const createdUnixMs = 1_800_000_000_123;
  // The lab orders a real node's payments by their creation time.
  const summary = { hash: "aa", index: createdUnixMs * 1e6, reportedIndex: 7, createdUnixMs };
  activity.payments.set({ ...summary, status: "FAILED" } as PaymentSummary);
  const deleted = { ...summary, hash: "bb", index: 1, status: "SUCCEEDED" };
  activity.payments.set(deleted as PaymentSummary);
  const recording = new PointRecording(activity);
  const isStale = (
    payment_index: number,
    laterMs: number,
    status = "FAILED",
    payment_hash = "aa",
  ) => {
    const creation_time_ns = `${createdUnixMs + laterMs}000000`;
    const payment = { payment_hash, payment_index, creation_time_ns, status };
    const updates = readStateUpdates("SendPaymentV2", payment);
    return updates.every((update) => recording.isStale(update));
  };
  assert.deepEqual(
    {
      known: isStale(7, 0),
      older: isStale(3, -5),
      changed: isStale(7, 0, "SUCCEEDED"),
      next: isStale(8, 5),
      nextOnPausedClock: isStale(8, 0),
      retryOnSqlite: isStale(7, 5),
      afterDeletionOnSqlite: isStale(1, 5),
      reusedAtOnce: isStale(7, 0, "FAILED", "cc"),
    },
    {
      ...{ known: true, older: true, changed: false, next: false, nextOnPausedClock: false },
      ...{ retryOnSqlite: false, afterDeletionOnSqlite: false, reusedAtOnce: false },
    },
  );
});
