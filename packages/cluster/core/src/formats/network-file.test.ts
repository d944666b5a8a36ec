import assert from "node:assert/strict";
import { test } from "node:test";
import { readNetworkPlan } from "./network-file.ts";

test("a network has at most 10 peers and 50 channels, and mines only if it is asked to", () => {
  const read = (plan: object) => readNetworkPlan(JSON.stringify(plan), "n");
  assert.deepEqual(read({}), { peers: [], channels: [], mineEveryMs: undefined });
  assert.equal(read({ mineEvery: "2s" }).mineEveryMs, 2000);
  const channel = { from: "a", to: "b", capacity: 20_000 };
  for (const [field, most, item] of [
    ["peers", 10, "a"],
    ["channels", 50, channel],
  ] as const) {
    assert.equal(read({ [field]: Array(most).fill(item) })[field].length, most);
    assert.throws(() => read({ [field]: Array(most + 1).fill(item) }), /Too big/);
  }
});
