import assert from "node:assert/strict";
import { test } from "node:test";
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
