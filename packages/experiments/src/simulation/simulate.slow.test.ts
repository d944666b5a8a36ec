import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { readTimeline, writeTimeline } from "@leaderlab/lnd-cluster";
import { type PlantedBug, startMemoryCluster } from "@leaderlab/lnd-cluster/memory";
import { parseTimeline, type TimelineEvent, timelineEventLine } from "@leaderlab/lnd-cluster/state";
import { plantedBugs } from "@leaderlab/lnd-cluster/testing";
import { recordedRun, replay } from "./replay.ts";
import { runSchedule, supervise } from "./run-schedule.ts";
import type { ScheduledFault } from "./scheduled-fault.ts";
import { type FailingRun, shrink } from "./shrink.ts";
import { recoveryMs, simulate } from "./simulate.ts";

const minute = 60_000;
test("a schedule skips what is impossible, resolves @leader, and breaks streams after lost events", async () => {
  await using cluster = await startMemoryCluster({ seed: 1, nodes: 1 });
  runSchedule(cluster, [
    { atMs: 0, lastsMs: 1, kill: "@leader" },
    { atMs: 0, lastsMs: 1, fault: { kind: "pause", node: "@leader" } },
    { atMs: 0, lastsMs: 1, fault: { kind: "reset", link: "a:b" } },
    { atMs: 1000, lastsMs: 10, fault: { kind: "dropWatchEvents", link: "@leader:etcd" } },
    { atMs: 5000, lastsMs: 3000, stop: "@leader" },
    { atMs: 7000, lastsMs: 1, kill: "lnd-1" },
  ]);
  await cluster.time.advance(9000);
  const actions = cluster.timeline.events.flatMap((event) => {
    const what = "spec" in event ? Object.values(event.spec).join(" ") : event.kind;
    return /:etcd|Undone|killed|stopping|nodeStarted/.test(what)
      ? `${Math.floor(event.atMs / 1000)} ${what}`
      : [];
  });
  assert.deepEqual(actions, [
    ...["0 nodeStarted", "1 dropWatchEvents lnd-1:etcd", "1 faultUndone", "1 reset lnd-1:etcd"],
    ...["1 faultUndone", "5 stopping", "8 nodeStarted"],
  ]);
});

test("a supervisor restarts a node 5 s after it exits on its own, until it is stopped", async () => {
  const hosts = () => ({ unlockPassword: "wrong" });
  await using cluster = await startMemoryCluster({ seed: 1, nodes: 1, hosts });
  const stop = supervise(cluster);
  await cluster.time.advance(1000);
  await cluster.finish(cluster.node("lnd-1").restart());
  await cluster.time.advance(8000);
  stop();
  await cluster.time.advance(20_000);
  const lives = cluster.timeline.events.filter(
    ({ kind }) => kind === "exited" || kind === "nodeStarted",
  );
  assert.deepEqual([lives.length, Number(lives[4]?.atMs) - Number(lives[3]?.atMs)], [6, 5000]);
});

const short = { nodes: 1, ttlSeconds: 30, durationMs: 20_000 };
const stops = [10_000, 16_000].map((atMs) => ({ atMs, lastsMs: 1000, stop: "@leader" }));

async function recorded(schedule: readonly ScheduledFault[]) {
  const events: TimelineEvent[] = [];
  const {
    verdict: _,
    evidence: __,
    missing: ___,
    ...result
  } = await simulate({ seed: 1, ...short }, schedule, {
    onEvent: (event) => events.push(event),
  });
  return { events, result };
}

test("a simulation's result is the sum of its events, up to the end of the time to recover", async () => {
  const { events, result } = await recorded(stops);
  const durations = (kind: string) =>
    events.flatMap((event) =>
      event.kind === kind && "durationMs" in event ? event.durationMs : [],
    );
  const [one = 0, other = 0] = durations("windowClosed");
  const none = { count: 0, totalMs: 0, longestMs: 0 };
  const noLeader = { count: 2, totalMs: one + other, longestMs: Math.max(one, other) };
  const startedMs = Number(events.filter(({ kind }) => kind === "campaigning")[0]?.atMs);
  assert.deepEqual(result, {
    ...{
      violations: [],
      isCutShort: false,
      events: events.length,
      failoversMs: durations("failover"),
    },
    hash: createHash("sha256").update(events.map(timelineEventLine).join("")).digest("hex"),
    ranMs: startedMs + short.durationMs + recoveryMs(short),
    windows: { overlap: none, leaderWithoutKey: none, noLeader },
  });
  assert.equal(recoveryMs(short), 190_000 + 2 * 30_000);
});

test("progress is reported every minute, and can end a run; a cluster that stays down is a violation", async () => {
  const options = { seed: 1, ...short, nodes: 1 };
  const dead = [{ atMs: 1000, lastsMs: 60 * minute, kill: "lnd-1" }];
  const moments: number[] = [];
  const cut = await simulate(options, dead, { onProgress: (atMs) => moments.push(atMs) < 2 });
  assert.deepEqual(
    [cut.isCutShort, cut.violations, cut.ranMs - Number(moments[0])],
    [true, [], minute],
  );
  const messagesOf = async (hasProxy: boolean, schedule: readonly ScheduledFault[]) =>
    (await simulate({ ...options, hasProxy }, schedule)).violations
      .map(({ message }) => message)
      .join();
  assert.equal(
    await messagesOf(false, dead),
    "no node serves, although all faults have ended: lnd-1 is killed",
  );
  const fault = { kind: "reset", link: "proxy:lnd-1" } as const;
  assert.match(
    await messagesOf(true, [{ atMs: 0, lastsMs: 60 * minute, fault }]),
    /^the proxy connects to no node/,
  );
});

test("a replay finds the first event that differs, is missing or is left over", async () => {
  const { events } = await recorded([]);
  const origin = { seed: 1, options: short, schedule: [] };
  const replayed = (list: readonly TimelineEvent[], edit = (text: string) => text) =>
    replay(readTimeline(edit(writeTimeline(list, origin)).split("\n"), "f"), "f");
  const line = (event: TimelineEvent | undefined) => JSON.stringify(event);
  const count = events.length;
  const same = await replayed(events);
  assert.deepEqual(
    [same.difference, same.recordedEvents, same.isSameRevision],
    [undefined, count, true],
  );
  const moved = events.map((event) => (event.seq > 2 ? { ...event, atMs: -1 } : event));
  const changed = await replayed(moved, (text) => text.replace(/,"revision":\d+/, ""));
  assert.deepEqual(changed.difference, {
    seq: 3,
    recorded: line(moved[2]),
    replayed: line(events[2]),
  });
  assert.deepEqual([changed.recordedEvents, changed.isSameRevision], [count, false]);
  const shorter = await replayed(events.slice(0, -1));
  assert.deepEqual(shorter.difference, {
    seq: count,
    recorded: undefined,
    replayed: line(events.at(-1)),
  });
  const extra = { ...(events[0] as TimelineEvent), seq: count + 1 };
  const longer = await replayed([...events, extra]);
  assert.deepEqual(longer.difference, {
    seq: count + 1,
    recorded: line(extra),
    replayed: undefined,
  });
  await assert.rejects(
    replayed(events.slice(0, 2), (text) => `${text}[]`),
    /f:4:1: expected a JSON object/,
  );
});

test("only a timeline with a seed, valid options and a valid schedule can be replayed", () => {
  const read = (origin: object) => recordedRun(parseTimeline(writeTimeline([], origin), "f"), "f");
  const least = { nodes: 1, ttlSeconds: 1, durationMs: 0, etcdMembers: 1 };
  const withOptions = (more: object) =>
    read({ seed: 0, schedule: [], options: { ...least, ...more } });
  for (const more of [{}, { nodes: 10_000, etcdMembers: 7 }]) {
    assert.deepEqual(withOptions(more), { options: { seed: 0, ...least, ...more }, schedule: [] });
  }
  for (const more of [{ nodes: 0 }, { nodes: 10_001 }, { ttlSeconds: 0 }, { etcdMembers: 8 }]) {
    assert.throws(() => withOptions(more), new RegExp(`f:1:1: options.${Object.keys(more)}: `));
  }
  for (const origin of [{ seed: 1 }, { schedule: [] }])
    assert.throws(() => read(origin), /was not simulated/);
  assert.throws(() => read({ seed: 1, options: least, schedule: [{}] }), /f:1:1: schedule.0: /);
  assert.throws(() => read({ seed: 1.5 }), /"seed" is not a whole number/);
  assert.throws(() => read({ schedule: 1 }), /"schedule" is not a list/);
  assert.throws(() => read({ revision: "1" }), /"revision" is not a whole number/);
});

const keysStay = plantedBugs.find(({ breaks }) => breaks === "leaderKeyHasLease") as PlantedBug;

test("a planted bug ends a run within a minute of its violation, unless the run is to continue", async () => {
  const options = { seed: 1, nodes: 1, ttlSeconds: 30, durationMs: 0 };
  const schedule = [{ atMs: 0, lastsMs: 60 * minute, kill: "lnd-1" }];
  const run = (more = {}) => simulate(options, schedule, { planted: keysStay, ...more });
  const [ended, continued] = [await run(), await run({ endsAtViolation: false })];
  assert.ok(ended.ranMs < 2 * minute);
  assert.deepEqual(
    [ended, continued].map(({ violations }) => violations.map(({ invariant }) => invariant)),
    [["leaderKeyHasLease"], ["leaderKeyHasLease", "clusterRecovers"]],
  );
});

/** A run that fails only because etcd stays out of reach beyond the time to recover. */
function failing(nodes: number): FailingRun {
  const harmless = (atMs: number, node: string) =>
    ({ atMs, lastsMs: 100, fault: { kind: "clockDrift", node, partsPerMillion: 1 } }) as const;
  const fatal = {
    atMs: 1000,
    lastsMs: 1_000_000,
    fault: { kind: "blackhole", link: "*:etcd" },
  } as const;
  return {
    options: { seed: 1, nodes, ttlSeconds: 30, durationMs: 2000 },
    schedule: [
      harmless(0, "lnd-1"),
      fatal,
      harmless(1200, "@leader"),
      harmless(1500, "lnd-2"),
      harmless(1501, "lnd-1"),
    ],
    violation: { invariant: "clusterRecovers", message: "", atMs: 1500 },
  };
}

test("shrinking drops later faults, nodes and needless faults, then halves times while the run still fails", async () => {
  const sizes: string[] = [];
  const { options, schedule, violation } = await shrink(failing(2), {
    onRun: (runs, { options, schedule }) =>
      sizes.push(`${runs}: ${options.nodes} ${schedule.length}`) > 0,
  });
  assert.deepEqual(sizes.slice(0, 6), ["1: 2 4", "2: 1 3", "3: 1 3", "4: 1 2", "5: 1 1", "6: 1 1"]);
  assert.deepEqual([options.durationMs, violation.invariant], [2000, "clusterRecovers"]);
  assert.deepEqual(schedule, [
    { atMs: 500, lastsMs: 250_000, fault: { kind: "blackhole", link: "*:etcd" } },
  ]);
  assert.equal(sizes.length, 10);
});

test("shrinking ends at its limit of runs, or when its caller says so", async () => {
  let count = 0;
  const limited = await shrink(failing(2), { maxRuns: 2, onRun: () => ++count > 0 });
  assert.deepEqual([count, limited.options.nodes, limited.schedule.length], [2, 1, 3]);
  const ended = await shrink(failing(2), { onRun: () => false });
  assert.deepEqual([ended.options.nodes, ended.schedule.length], [2, 4]);
  const abandoned = await shrink(failing(2), { maxRuns: 3, onProgress: () => false });
  assert.deepEqual(abandoned, failing(2));
});

test("shrinking keeps the planted bug in each of its runs", async () => {
  const options = { seed: 1, nodes: 1, ttlSeconds: 30, durationMs: 60 * minute };
  const schedule = [{ atMs: 0, lastsMs: minute, kill: "lnd-1" }];
  const violation = { invariant: keysStay.breaks, message: "", atMs: 30_000 };
  const smaller = await shrink({ options, schedule, violation }, { planted: keysStay, maxRuns: 1 });
  assert.equal(smaller.options.durationMs, minute + 1000);
});

test("a large cluster can be cut short while its nodes are created or started, or within a minute", async () => {
  const options = { seed: 1, nodes: 300, ttlSeconds: 10, durationMs: 10 * minute };
  const runUntil = (shouldStop: (atMs: number, events: number) => boolean) =>
    simulate(options, [], { onProgress: (atMs, events) => !shouldStop(atMs, events) });
  const created = await runUntil(() => true);
  assert.deepEqual([created.isCutShort, created.ranMs, created.verdict], [true, 0, "inconclusive"]);
  const starting = await runUntil((_, events) => events > 10);
  assert.ok(starting.isCutShort && starting.events < 300, `${starting.events} events`);
  const kills = Array.from({ length: 300 }, (_, index) => ({
    atMs: 1000 + 100 * index,
    lastsMs: minute,
    kill: `lnd-${index + 1}`,
  }));
  const busy = await simulate(options, kills, { onProgress: (atMs) => atMs < 10_000 });
  assert.ok(busy.isCutShort && busy.ranMs < 30_000, `${busy.ranMs} ms`);
});
