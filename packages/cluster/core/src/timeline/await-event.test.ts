import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { awaitCampaign } from "../cluster/await-campaign.ts";
import type { DatabaseChoice } from "../runtimes/node-flags.ts";
import { awaitEvent } from "./await-event.ts";
import { createTimeline } from "./timeline.ts";
import type { EventBody, TimelineEvent } from "./timeline-event.ts";

const isKill = (event: TimelineEvent) => event.kind === "killed";

test("a past event is found at once, unless only later ones are wanted", async () => {
  const timeline = createTimeline(createVirtualClock());
  timeline.append({ kind: "killed", node: "a" });
  assert.equal((await awaitEvent(timeline, isKill)).seq, 1);
  const later = awaitEvent(timeline, isKill, { afterSeq: 1 });
  timeline.append({ kind: "stopping", node: "b" });
  timeline.append({ kind: "killed", node: "b" });
  assert.equal((await later).seq, 3);
});

test("a wait ends with its signal", async () => {
  const timeline = createTimeline(createVirtualClock());
  const patience = new AbortController();
  const waiting = awaitEvent(timeline, isKill, { signal: patience.signal });
  patience.abort(new Error("too long"));
  await assert.rejects(waiting, /too long/);
  await assert.rejects(awaitEvent(timeline, isKill, { signal: patience.signal }), /too long/);
});

test("the next node starts when the last has campaigned, has its wallet or has ended, or after a while", async () => {
  const campaigning = { kind: "campaigning", node: "a", lease: "1" } as const;
  const unlocked = { kind: "state", node: "a", state: "UNLOCKED" } as const;
  const etcd = { backend: "etcd" } as const;
  const postgres = { backend: "postgres", dsn: "d", hasElection: false } as const;
  const cases: readonly (readonly [DatabaseChoice, EventBody, number])[] = [
    [etcd, campaigning, 0],
    [etcd, { kind: "exited", node: "a", code: 1 }, 0],
    [etcd, { ...campaigning, node: "b" }, 1000],
    [etcd, unlocked, 1000],
    [postgres, unlocked, 0],
    [postgres, { ...unlocked, state: "LOCKED" }, 10_000],
  ];
  for (const [database, event, waitedMs] of cases) {
    const clock = createVirtualClock();
    const timeline = createTimeline(clock);
    let isOver = false;
    void awaitCampaign({ name: "a", database, timeline, afterSeq: 0, clock }).then(() => {
      isOver = true;
    });
    timeline.append(event);
    await clock.runUntil(() => isOver, 20_000);
    assert.deepEqual([clock.now(), clock.pending], [waitedMs, 0]);
  }
});
