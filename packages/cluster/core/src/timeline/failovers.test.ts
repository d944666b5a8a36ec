import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { measureFailovers } from "./failovers.ts";
import { createTimeline } from "./timeline.ts";
import type { EventBody } from "./timeline-event.ts";

/** The failovers when these events happen between two elections, with a second between all events. */
async function failoversAfter(...between: readonly EventBody[]) {
  const clock = createVirtualClock();
  const timeline = createTimeline(clock);
  measureFailovers(timeline, clock);
  const leads = (node: string): readonly EventBody[] => [
    { kind: "elected", node, lease: "1" },
    { kind: "state", node, state: "RPC_ACTIVE" },
    { kind: "state", node, state: "SERVER_ACTIVE" },
  ];
  for (const event of [...leads("a"), ...between, ...leads("b")]) {
    timeline.append(event);
    await clock.advance(1000);
  }
  return timeline.events.flatMap((event) =>
    event.kind === "failover" ? [[event.from, event.to, event.durationMs]] : [],
  );
}

test("a failover lasts from the first sign of the leader's end until the next one serves", async () => {
  const expired = { kind: "leaseExpired", node: "a", lease: "1" } as const;
  const ends: readonly EventBody[] = [
    { kind: "killed", node: "a" },
    { kind: "stopping", node: "a" },
    { kind: "exited", node: "a", code: 0 },
  ];
  assert.deepEqual(await failoversAfter(expired), [["a", "b", 3000]]);
  for (const end of ends) assert.deepEqual(await failoversAfter(end, expired), [["a", "b", 4000]]);
});

test("the end of a follower starts no failover", async () => {
  assert.deepEqual(await failoversAfter({ kind: "killed", node: "c" }), []);
});
