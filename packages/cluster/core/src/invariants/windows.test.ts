import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { createTimeline } from "../timeline/timeline.ts";
import type { EventBody } from "../timeline/timeline-event.ts";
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

const active = (node: string): EventBody => ({ kind: "state", node, state: "SERVER_ACTIVE" });
const at = (kind: "nodeStarted" | "killed" | "paused" | "resumed", node: string) => ({
  kind,
  node,
});

test("an overlap names its nodes in the order of their first start, then those that join it", async () => {
  const started = ["a", "b", "c", "d"].map((node) => at("nodeStarted", node));
  const ends = ["c", "a", "d"].map((node) => at("killed", node));
  assert.deepEqual(await windows(...started, ...["c", "a", "d", "b"].map(active), ...ends), [
    "+overlap a c",
    "-overlap a c d b 5000",
  ]);
  const restart = [at("killed", "a"), at("nodeStarted", "a")];
  assert.deepEqual(await windows(...started, ...restart, active("a"), active("b")), [
    "+overlap a b",
  ]);
});

test("a frozen node does not serve, and its next process is neither frozen nor serving", async () => {
  const frozen = [active("a"), at("paused", "a")];
  assert.deepEqual(await windows(...frozen, at("resumed", "a")), ["+noLeader", "-noLeader 1000"]);
  assert.deepEqual(await windows(...frozen, at("nodeStarted", "a"), active("a")), [
    "+noLeader",
    "-noLeader 2000",
  ]);
});

test("the end of an earlier process's lease does not take a leader's key", async () => {
  const leads = (["campaigning", "elected"] as const).map((kind) => ({
    kind,
    node: "a",
    lease: "2",
  }));
  const expired = (lease: string) => ({ kind: "leaseExpired", node: "a", lease }) as const;
  assert.deepEqual(await windows(...leads, expired("1")), []);
  assert.deepEqual(await windows(...leads, expired("2"), at("killed", "a")), [
    "+leaderWithoutKey a",
    "-leaderWithoutKey a 1000",
  ]);
});
