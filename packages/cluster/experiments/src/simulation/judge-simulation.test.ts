import assert from "node:assert/strict";
import { test } from "node:test";
import { readTimeline, writeTimeline } from "@leaderlab/cluster-core";
import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import { drawSchedule } from "./chaos.ts";
import { replay } from "./replay.ts";
import type { ScheduledFault } from "./scheduled-fault.ts";
import { simulate } from "./simulate.ts";

const options = { seed: 1, nodes: 1, ttlSeconds: 10, durationMs: 10_000 };
const times = { atMs: 2000, lastsMs: 1000 };
const useless: readonly ScheduledFault[] = [
  { ...times, kill: "lnd-9" },
  { ...times, atMs: 0, stop: "@leader" },
  { ...times, atMs: 1e9, kill: "lnd-1" },
  { ...times, fault: { kind: "blackhole", link: "client:lnd-1" } },
];

test("a simulation passes with the faults that took effect", async () => {
  const { verdict, evidence } = await simulate(options, [...useless, { ...times, kill: "lnd-1" }]);
  const { scheduledFaults, effectiveFaults, elections, invariantChecks } = evidence;
  assert.deepEqual([verdict, scheduledFaults, effectiveFaults, elections], ["pass", 5, 1, 2]);
  assert.equal(invariantChecks.clusterRecovers, 1);
});

test("a simulation is inconclusive without a duration, an effective fault or its end", async () => {
  const runs = [
    [await simulate({ ...options, durationMs: 0 }, []), /duration is zero/],
    [await simulate(options, useless), /no scheduled fault had any effect/],
    [await simulate(options, [], { onProgress: () => false }), /cut short/],
  ] as const;
  for (const [{ verdict, missing, violations }, reason] of runs) {
    assert.deepEqual([verdict, violations], ["inconclusive", []]);
    assert.match(missing.join(), reason);
  }
  assert.equal((await simulate({ ...options, nodes: 0 }, [])).verdict, "fail");
});

test("a replay passes only if it compared events that must be equal", async () => {
  const { seed, ...rest } = options;
  const events: TimelineEvent[] = [];
  await simulate(options, [], { onEvent: (event) => events.push(event) });
  const verdictFor = async (recorded: readonly TimelineEvent[], edit = (text: string) => text) => {
    const text = edit(writeTimeline(recorded, { seed, options: rest, schedule: [] }));
    return (await replay(readTimeline(text.split("\n"), "f"), "f")).verdict;
  };
  const older = (text: string) => text.replace(/"revision":\d+/, '"revision":1');
  assert.equal(await verdictFor(events), "pass");
  assert.equal(await verdictFor(events.slice(0, -1)), "fail");
  assert.equal(await verdictFor(events.slice(0, -1), older), "inconclusive");
  assert.equal(await verdictFor([]), "inconclusive");
  await assert.rejects(
    verdictFor([], (text) => text.replace('"seed":1', '"seed":-1')),
    /f:1:1: "seed"/,
  );
});

test("a schedule has faults up to its end, or is refused", () => {
  const dayMs = 86_400_000;
  const draw = (days: number) =>
    drawSchedule({ ...options, profile: "chaos", durationMs: days * dayMs });
  assert.ok(Number(draw(55).at(-1)?.atMs) > 54 * dayMs);
  assert.throws(() => draw(367), /at most 366 days/);
});
