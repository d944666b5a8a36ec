import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { createTimeline } from "../timeline.ts";
import type { EventBody } from "../timeline-event.ts";
import { observeWindows } from "./windows.ts";

/** The windows that these events, one a second, open and close: `+overlap a b`, `-overlap a b 2000`. */
async function windows(...happenings: readonly EventBody[]): Promise<string[]> {
  const clock = createVirtualClock();
  const timeline = createTimeline(clock);
  observeWindows(timeline, clock);
  for (const happening of happenings) {
    timeline.append(happening);
    await clock.advance(1000);
  }
  return timeline.events.flatMap((event) => {
    if (event.kind === "windowOpened") return [`+${event.window} ${event.nodes.join(" ")}`.trim()];
    if (event.kind !== "windowClosed") return [];
    return [`-${[event.window, ...event.nodes, event.durationMs].join(" ")}`];
  });
}

const waits = (node: string, lease: string): EventBody => ({ kind: "campaigning", node, lease });
const elected = (node: string, lease: string): EventBody => ({ kind: "elected", node, lease });
const serves = (node: string): EventBody => ({ kind: "state", node, state: "SERVER_ACTIVE" });
const expired = (node: string, lease: string): EventBody => ({ kind: "leaseExpired", node, lease });
const leads = (node: string, lease: string) => [
  waits(node, lease),
  elected(node, lease),
  serves(node),
];

test("there is no leader from the end of one until the next one serves", async () => {
  const reported = await windows(
    ...leads("a", "1"),
    { kind: "killed", node: "a" },
    expired("a", "1"),
    ...leads("b", "2"),
  );
  assert.deepEqual(reported, ["+noLeader", "-noLeader 4000"]);
});

test("two serving nodes overlap until one of them ends, and one leads without its key", async () => {
  const reported = await windows(
    ...leads("a", "1"),
    expired("a", "1"),
    ...leads("b", "2"),
    { kind: "leadershipLost", node: "a" },
    { kind: "exited", node: "a", code: 0 },
  );
  assert.deepEqual(reported, [
    "+leaderWithoutKey a",
    "+overlap a b",
    "-overlap a b 2000",
    "-leaderWithoutKey a 5000",
  ]);
});

test("a node that lost its key while waiting leads without one from its election on", async () => {
  const reported = await windows(
    ...leads("a", "1"),
    waits("b", "2"),
    expired("b", "2"),
    { kind: "exited", node: "a", code: 0 },
    elected("b", "2"),
    serves("b"),
  );
  assert.deepEqual(reported, ["+noLeader", "+leaderWithoutKey b", "-noLeader 2000"]);
});
