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

test("standbys that could not open the database are named as such", () => {
  const exits = (message: string) =>
    stateAfter(waits("b"), { kind: "exited", node: "b", code: 1, message });
  assert.equal(
    describeSuccessor(exits("unable to open databases: connection refused")),
    "No standby is running: b could not open the database, and exited.",
  );
  assert.equal(describeSuccessor(exits("unable to start server")), "No standby is running.");
});
