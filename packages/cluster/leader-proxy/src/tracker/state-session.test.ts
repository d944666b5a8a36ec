import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { FakeNode } from "../testing/fake-cluster.ts";
import { type SessionPhase, StateSession } from "./state-session.ts";
import { defaultTimings } from "./tracker-timings.ts";

const { checkIntervalMs, checkTimeoutMs } = defaultTimings;

/** Opens a session to a fake node, which sends its first state after 1 ms unless it hangs. */
function openSession({ isHung = false } = {}) {
  const clock = createVirtualClock();
  const node = new FakeNode("lnd-1", clock);
  if (isHung) node.hang();
  const phases: SessionPhase[] = [];
  const session: StateSession = new StateSession({
    connection: node.connect(),
    clock,
    timings: defaultTimings,
    onState: () => {},
    onChange: () => phases.push(session.phase),
  });
  return { clock, node, session, phases };
}

test("a session closes if the first state does not arrive in time", async () => {
  const { clock, node, session } = openSession({ isHung: true });
  await clock.advance(checkTimeoutMs - 1);
  assert.equal(session.phase, "opening");
  await clock.advance(1);
  assert.deepEqual([session.phase, node.connections], ["closed", 0]);
});

test("a session survives a poll that times out, and recovers with the late response", async () => {
  const { clock, node, phases } = openSession();
  await clock.advance(1);
  node.hang();
  await clock.advance(checkIntervalMs + checkTimeoutMs);
  assert.deepEqual(phases, ["responsive", "unresponsive"]);
  node.resume();
  await clock.advance(0);
  assert.deepEqual(phases, ["responsive", "unresponsive", "responsive"]);
});

test("a session that ends in any phase leaves no timer that would keep the process alive", async () => {
  for (const [phase, hangsAfterMs, endsAfterMs] of [
    ["opening", undefined, 0],
    ["responsive", 1, 0],
    ["responsive", 1, checkIntervalMs],
    ["unresponsive", 1, checkIntervalMs + checkTimeoutMs],
  ] as const) {
    for (const ending of ["close", "lost connection"]) {
      const { clock, node, session } = openSession({ isHung: hangsAfterMs === undefined });
      await clock.advance(hangsAfterMs ?? 0);
      node.hang();
      await clock.advance(endsAfterMs);
      assert.equal(session.phase, phase);
      if (ending === "close") session.close();
      else node.cut();
      await clock.advance(0);
      const actual = [session.phase, clock.pending, node.connections];
      assert.deepEqual(actual, ["closed", 0, 0], `${ending} while ${phase}`);
    }
  }
});
