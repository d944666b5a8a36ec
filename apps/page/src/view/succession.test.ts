import assert from "node:assert/strict";
import { test } from "node:test";
import { leads, type Script, stateAfter, waits } from "../testing/timelines.ts";
import { describeSuccessor } from "./succession.ts";

test("with the handover, a dead leader's lease is not expected to expire", () => {
  const safeguards = { fence: true, watchdog: true, handover: true };
  const describe = (...script: Script) => {
    const state = { ...stateAfter(leads("a"), waits("b"), ...script), safeguards };
    return describeSuccessor(state);
  };
  assert.match(describe({ kind: "killed", node: "a" }), /until its lease is revoked or expires/);
  assert.match(describe({ kind: "paused", node: "a" }), /until its lease expires/);
});
