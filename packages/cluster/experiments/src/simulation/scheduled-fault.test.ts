import assert from "node:assert/strict";
import { test } from "node:test";
import { getSeeds, includesDefaultSeeds } from "@leaderlab/clock/testing";
import type { FaultSpec } from "@leaderlab/cluster-faults";
import { drawSchedule } from "./chaos.ts";
import { generateMemberChaos } from "./member-chaos.ts";
import { generateProxyChaos } from "./proxy-chaos.ts";
import {
  describeScheduledFault,
  type ScheduledFault,
  scheduledFaultSchema,
} from "./scheduled-fault.ts";

const kindsIn = (schedule: readonly ScheduledFault[]) =>
  schedule.flatMap((entry) => ("fault" in entry ? [entry.fault.kind] : []));

test("every kind of fault that a simulation draws, including those of the leader, is read from a file unchanged", () => {
  const drawn = new Set<string>();
  const seeds = getSeeds(100);
  for (const seed of seeds) {
    const schedule = drawSchedule({
      profile: "chaos",
      seed,
      nodes: 3,
      ttlSeconds: 5,
      durationMs: 600_000,
    });
    assert.deepEqual(
      schedule.map((entry) => scheduledFaultSchema.parse(JSON.parse(JSON.stringify(entry)))),
      schedule,
    );
    for (const kind of kindsIn(schedule)) drawn.add(kind);
  }
  if (!includesDefaultSeeds(seeds, 100)) return;
  // A new kind is not drawn until chaos.ts lists it, because that changes the run of every seed.
  assert.equal(
    [...drawn].sort().join(" "),
    "bandwidth blackhole clockDrift dropKeepAlives dropWatchEvents duplicate etcdDown latency loss pause reorder reset rpcDelay rpcError slowClose",
  );
});

test("an invalid scheduled fault is refused with its position", () => {
  const times = { atMs: 1, lastsMs: 1 };
  const refused = (fault: unknown) =>
    scheduledFaultSchema.safeParse({ ...times, fault }).success === false;
  assert.ok(refused({ kind: "blackhole", link: "@leader" }));
  assert.ok(refused({ kind: "latency", link: "@leader:etcd" }));
  assert.ok(refused(undefined));
});

const minute = 60_000;
const days = { seed: 3, nodes: 3, ttlSeconds: 10, durationMs: 3 * 24 * 60 * minute };
const faultsOf = (schedule: readonly ScheduledFault[]) =>
  schedule.flatMap((entry) => ("fault" in entry ? [entry.fault] : []));
const targetsOf = (faults: readonly FaultSpec[]) =>
  new Set(
    faults.flatMap((fault) =>
      Object.values(fault).filter((value) => /lnd|@|:|etcd-/.test(`${value}`)),
    ),
  );

/** Asserts that many draws stay within two bounds, and come within 5 % of both. */
function assertSpread(values: readonly number[], least: number, most: number): void {
  const [low, high, near] = [Math.min(...values), Math.max(...values), (most - least) / 20];
  assert.ok(
    low >= least && low < least + near && high <= most && high > most - near,
    `${low} to ${high}`,
  );
}
const valuesOf = (faults: readonly FaultSpec[], kind: string, field: string) =>
  faults.flatMap((fault) => (fault.kind === kind ? Number(Reflect.get(fault, field)) : []));

test("the failovers profile kills the leader for a minute every ten minutes, but not at the very end", () => {
  const drawn = (durationMs: number) => drawSchedule({ ...days, profile: "failovers", durationMs });
  assert.deepEqual(
    drawn(20 * minute + 1),
    [10, 20].map((minutes) => ({ atMs: minutes * minute, lastsMs: minute, kill: "@leader" })),
  );
  assert.deepEqual([drawn(20 * minute).length, drawn(0).length], [1, 0]);
  assert.deepEqual(drawSchedule({ ...days, profile: "none" }), []);
});

test("chaos reaches every node with every link fault that a simulation has, within its bounds", () => {
  const schedule = drawSchedule({ ...days, profile: "chaos" });
  const faults = faultsOf(schedule);
  const nodes = ["@leader", "lnd-1", "lnd-2", "lnd-3"];
  assert.deepEqual(
    targetsOf(faults),
    new Set([...nodes, ...["*", ...nodes].map((node) => `${node}:etcd`)]),
  );
  assertSpread(
    schedule.slice(0, -9).map(({ lastsMs }) => lastsMs),
    500,
    40_000,
  );
  assertSpread(valuesOf(faults, "latency", "latencyMs"), 1, 2000);
  assertSpread(valuesOf(faults, "bandwidth", "bytesPerSecond"), 4001, 54_000);
  assertSpread(valuesOf(faults, "slowClose", "delayMs"), 1, 20_000);
  assertSpread(valuesOf(faults, "clockDrift", "partsPerMillion"), -200_000, 200_000);
  assert.ok(valuesOf(faults, "rpcDelay", "delayMs").every((ms) => ms >= 1 && ms <= 1000));
});

test("chaos among members reaches each member and each link; one that is cut off loses all of its links", () => {
  const schedule = generateMemberChaos({ ...days, members: 3 });
  const members = ["etcd-1", "etcd-2", "etcd-3"];
  const links = members.flatMap((from) =>
    members.flatMap((to) => (from === to ? [] : `${from}:${to}`)),
  );
  assert.deepEqual(targetsOf(faultsOf(schedule)), new Set([...members, ...links]));
  assertSpread(
    schedule.slice(0, -9).map(({ lastsMs }) => lastsMs),
    500,
    20_500,
  );
  assertSpread(valuesOf(faultsOf(schedule), "latency", "latencyMs"), 1, 400);
  const cuts = schedule.flatMap((entry, index) => {
    const pair = schedule.slice(index, index + 3).filter(({ atMs }) => atMs === entry.atMs);
    return pair.length > 1 ? [[...targetsOf(faultsOf(pair))].sort().join()] : [];
  });
  const isolated = members.map((member) => links.filter((link) => link.startsWith(member)).join());
  assert.deepEqual(new Set(cuts), new Set(isolated));
});

test("chaos at a proxy reaches each of its links, for up to twice the TTL", () => {
  const schedule = generateProxyChaos(days);
  const ends = ["etcd", "@leader", "lnd-1", "lnd-2", "lnd-3"];
  assert.deepEqual(
    targetsOf(faultsOf(schedule)),
    new Set(["client:proxy", ...ends.map((end) => `proxy:${end}`)]),
  );
  assertSpread(
    schedule.slice(0, -9).map(({ lastsMs }) => lastsMs),
    500,
    20_500,
  );
  assertSpread(valuesOf(faultsOf(schedule), "latency", "latencyMs"), 1, 3001);
  assertSpread(valuesOf(faultsOf(schedule), "loss", "rate"), 0.05, 0.5);
});

test("chaos is in order, begins after 5 s, ends with the run, and concerns members only if there are several", () => {
  const options = { ...days, profile: "chaos", hasProxy: true, etcdMembers: 2 } as const;
  for (const seed of getSeeds(10)) {
    let lastMs = 5000;
    for (const { atMs, lastsMs } of drawSchedule({ ...options, seed, durationMs: minute })) {
      assert.ok(atMs >= lastMs && lastsMs > 0 && atMs + lastsMs <= minute);
      lastMs = atMs;
    }
  }
  const hour = { ...options, durationMs: 60 * minute };
  const drawn = (etcdMembers?: number) => drawSchedule({ ...hour, etcdMembers });
  const ofMembers = (entry: ScheduledFault) => JSON.stringify(entry).includes("etcd-");
  assert.deepEqual(drawn(2).filter(ofMembers), generateMemberChaos({ ...hour, members: 2 }));
  const others = drawn(2).filter((entry) => !ofMembers(entry));
  assert.deepEqual([drawn(1), drawn()], [others, others]);
});

test("a scheduled fault reads as one line, and may begin and end at once", () => {
  const times = { atMs: 90_000, lastsMs: 120_500 };
  const scheduled = [
    { kill: "a" },
    { stop: "a" },
    { fault: { kind: "pause", node: "a" } },
  ] as const;
  assert.deepEqual(
    scheduled.map((entry) => describeScheduledFault({ ...times, ...entry })),
    ["a is killed", "a is stopped", "pause a"].map((words) => `90.0 s, for 120.5 s: ${words}`),
  );
  assert.equal(scheduledFaultSchema.safeParse({ atMs: 0, lastsMs: 0, kill: "a" }).success, true);
});
