import assert from "node:assert/strict";
import { test } from "node:test";
import type { LabNodes } from "../nodes/lab-nodes.ts";
import { NodeBooks } from "./node-books.ts";

test("new payments that succeeded are counted, although later ones have pushed them off the list", () => {
  let latest = [{ index: 5, status: "IN_FLIGHT" }];
  const activity = { payments: { list: () => latest }, succeededPayments: [4] };
  const lightning = { activity: new Map([["key", activity]]) };
  const nodes = { deps: { lightning }, getPubkey: () => "key" } as unknown as LabNodes;
  const count = new NodeBooks(nodes).countPayments();
  activity.succeededPayments.push(5, 6, 7, 7);
  latest = [{ index: 200, status: "FAILED" }];
  assert.deepEqual(count(), { attempted: 3, succeeded: 2 });
});
