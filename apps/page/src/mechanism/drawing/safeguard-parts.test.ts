import assert from "node:assert/strict";
import { test } from "node:test";
import { draw } from "../../testing/draw.ts";
import { expires, leads, type Script, stateAfter, waits } from "../../testing/timelines.ts";
import { describeDrawing } from "./view-drawing.ts";

const node = "lnd-1";
const killed = { kind: "killed", node } as const;
const lost = { kind: "leaseExpired", node, lease: node } as const;

function drawGuarded(script: Script, parts?: string[]) {
  const whole = [leads(node), waits("lnd-2"), ...script];
  const state = { ...stateAfter(...whole), safeguards: { fence: false, watchdog: true } };
  return draw(whole, { state, ...(parts && { parts }) });
}

test("each node has a watchdog if it is on, in a lesson too", () => {
  assert.equal(draw([leads(node)]).rows[0]?.watchdog, undefined);
  for (const parts of [undefined, [node]]) {
    const states = drawGuarded([], parts).rows.map(({ watchdog }) => watchdog?.states[0]);
    assert.deepEqual(states, ["watching", "watching"]);
  }
});

test("a screen reader learns what a watchdog has done", () => {
  const describe = (...script: Script) =>
    /Watchdog: ([^.]*)/.exec(describeDrawing(drawGuarded(script)).join(" "))?.[1];
  const fired = { ...killed, killedBy: "watchdog", reason: "its key is gone" } as const;
  const revoked = { ...lost, removedBy: "watchdog" } as const;
  assert.equal(describe(), "watching lnd");
  assert.equal(describe({ kind: "paused", node }), "frozen with its machine");
  assert.equal(describe(fired), "killed lnd (its key is gone)");
  assert.equal(describe(fired, revoked), "killed lnd (its key is gone) and revoked its lease");
  assert.equal(describe(killed, revoked), "revoked its lease");
  assert.equal(describe(killed, expires(node)), "lnd is not running");
  assert.equal(describe(fired, revoked, { kind: "nodeStarted", node }), "watching lnd");
});

test("a revoked lease is not in the state expired, and a handover is not a problem", () => {
  const describe = (...script: Script) => {
    const key = draw([leads(node), killed, ...script]).rows[0]?.keys[0];
    return [key?.lease.states, key?.isProblem];
  };
  assert.deepEqual(describe(lost), [["expired"], true]);
  assert.deepEqual(describe({ ...lost, removedBy: "watchdog" }), [["revoked"], false]);
  assert.deepEqual(describe({ ...lost, removedBy: "revokeLease" }), [["revoked"], true]);
  assert.deepEqual(describe({ ...lost, removedBy: "deleteKey" }), [["none"], true]);
});

test("a lease whose end is no longer among the events is not called expired", () => {
  const { rows } = draw([leads(node), killed, { ...lost, removedBy: "watchdog" }], { events: [] });
  assert.equal(rows[0]?.keys[0]?.lease.text, "");
});
