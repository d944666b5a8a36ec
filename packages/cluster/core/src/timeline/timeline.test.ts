import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { StateHistory } from "./state/state-history.ts";
import { createTimeline } from "./timeline.ts";
import type { TimelineEvent } from "./timeline-event.ts";

test("events are numbered without gaps, with times relative to the timeline's beginning", async () => {
  const clock = createVirtualClock();
  await clock.advance(1000);
  const timeline = createTimeline(clock);
  timeline.append({ kind: "killed", node: "lnd-1" });
  await clock.advance(250);
  timeline.append({ kind: "elected", node: "lnd-2", lease: "ab" });
  assert.deepEqual(
    timeline.events.map(({ seq, atMs }) => [seq, atMs]),
    [
      [1, 0],
      [2, 250],
    ],
  );
});

test("of a long timeline the oldest events go, and the state that they led to stays", () => {
  const timeline = createTimeline(createVirtualClock());
  const all: TimelineEvent[] = [];
  timeline.onEvent((event) => all.push(event));
  timeline.append({ kind: "nodeStarted", node: "lnd-9" });
  for (let index = 0; index < 10_500; index++) {
    timeline.append({ kind: index % 3 === 0 ? "killed" : "nodeStarted", node: `lnd-${index % 5}` });
  }
  assert.equal(timeline.events[0]?.seq, 502);
  const whole = new StateHistory(all).last;
  assert.ok(whole.nodes.some(({ name }) => name === "lnd-9"));
  assert.deepEqual(new StateHistory(timeline.events, timeline.before).last, whole);
});

test("a listener receives events from its registration on, until it stops", () => {
  const timeline = createTimeline(createVirtualClock());
  const heard: number[] = [];
  timeline.append({ kind: "killed", node: "a" });
  const stop = timeline.onEvent((event) => heard.push(event.seq));
  timeline.append({ kind: "killed", node: "b" });
  stop();
  timeline.append({ kind: "killed", node: "c" });
  assert.deepEqual(heard, [2]);
});

test("an event that a listener appends is delivered after the one that caused it", () => {
  const timeline = createTimeline(createVirtualClock());
  const heard: string[] = [];
  timeline.onEvent((event) => {
    if (event.kind === "killed") timeline.append({ kind: "stopping", node: "b" });
  });
  timeline.onEvent((event) => heard.push(event.kind));
  timeline.append({ kind: "killed", node: "a" });
  assert.deepEqual(heard, ["killed", "stopping"]);
});

test("a long timeline keeps its newest ten thousand events", () => {
  const timeline = createTimeline(createVirtualClock());
  for (let count = 0; count < 10_005; count++) timeline.append({ kind: "killed", node: "a" });
  assert.equal(timeline.events.length, 10_000);
  assert.equal(timeline.events.at(-1)?.seq, 10_005);
});
