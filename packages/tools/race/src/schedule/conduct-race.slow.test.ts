import assert from "node:assert/strict";
import { test } from "node:test";
import { describeFault, type PlannedFault, type RaceFaultKind } from "../model/race-fault.ts";
import { type Behaviour, createSimulatedHarness } from "../testing/simulated-harness.ts";
import type { RaceResult, ScheduleOptions } from "./race-options.ts";

const race = (behaviour: Behaviour, options: Partial<ScheduleOptions> = {}) =>
  createSimulatedHarness(behaviour, options.etcdMembers).race(options);
const planned = (kind: RaceFaultKind, lastsMs: number, afterMs = 1000): PlannedFault => ({
  kind,
  afterMs,
  lastsMs,
});
const schedule = ({ faults }: RaceResult) =>
  faults.map(
    ({ kind, target = "all", fromMs, toMs, effect }) =>
      `${kind} ${target} ${fromMs}-${toMs} ${effect}`,
  );
const onAll = (action: string) => ["a", "b", "c"].map((copy) => `${action} ${copy}`);
const outcome = ({ verdict, evidence }: RaceResult) => `${verdict}: ${evidence.missing.join("\n")}`;

test("a correct worker passes with every fault confirmed, and one that never stops fails", async () => {
  for (const [seed, jobMs] of [undefined, 200, 2000, 10_000].entries()) {
    const behaviour = jobMs === undefined ? {} : { jobMs };
    const result = await race(behaviour, { seed, etcdMembers: 3 });
    assert.equal(outcome(result), "pass: ", `${jobMs} ${seed}`);
    assert.deepEqual([result.evidence.confirmedFaults, result.evidence.untestedFaults], [23, []]);
    const { moments } = await race({ ...behaviour, neverStops: true }, { seed, kinds: ["cut"] });
    assert.equal(moments[0]?.kind, "two", `${jobMs} ${seed}`);
  }
});

test("each fault hits the current leader, and the next one waits for the successor", async () => {
  const harness = createSimulatedHarness();
  const progress: string[] = [];
  const plan = [
    { ...planned("slow", 1500), isAtStart: true } as const,
    planned("cut", 6000, 2000),
    planned("freeze", 1000),
    planned("outage", 3300),
    planned("terminate", 300),
    planned("reset", 0),
    planned("etcdAway", 500),
    planned("slow", 700),
    planned("kill", 300),
  ];
  const result = await harness.race(
    { plan },
    {
      onWork: (ttlMs) => progress.push(`TTL ${ttlMs}`),
      onFault: (fault) => progress.push(describeFault(fault, fault.fromMs)),
    },
  );
  assert.deepEqual(
    schedule(result),
    [
      "slow all 0-1600",
      "cut a 2100-8100",
      "freeze b 9600-12600",
      "outage all 14100-17400",
      "terminate a 18500-18800",
      "reset a 22500-23800",
      "etcdAway all 24800-25300",
      "slow all 29800-30500",
      "kill a 30800-31100",
    ].map((fault) => `${fault} confirmed`),
  );
  assert.deepEqual(harness.actions, [
    ...onAll("0 slow"),
    ...onAll("1600 fast"),
    "23800 reset a",
    "23800 accept a",
    "24800 stop etcd",
    "25300 start etcd",
    ...onAll("29800 slow"),
    ...onAll("30500 fast"),
  ]);
  assert.deepEqual(progress, [
    "latency was added to all links at 0.0 s",
    "TTL 3000",
    "a was partitioned from etcd at 2.1 s",
    "b was frozen at 9.6 s",
    "all copies were partitioned from etcd at 14.1 s",
    "a received SIGTERM at 18.5 s",
    "a's connections to etcd were reset at 22.5 s",
    "etcd was restarted at 24.8 s",
    "latency was added to all links at 29.8 s",
    "a was killed at 30.8 s",
  ]);
  assert.deepEqual([result.plan, result.longestGapMs, result.lateMs], [plan, 8000, 0]);
  assert.equal(result.ranMs, 36_100);
  await harness.clock.advance(5000);
  assert.ok(
    harness.copies.every(({ isRunning, isCut, isFrozen }) => isRunning && !isCut && !isFrozen),
  );
});

test("a default race starts on slow links and leaves the leader alone for 1.5 TTLs, unless it is short", async () => {
  const starts = async (options: Partial<ScheduleOptions>) =>
    (await race({}, options)).faults.map(({ fromMs }) => fromMs);
  const { faults, plan } = await race({});
  assert.deepEqual(plan[0], { kind: "slow", isAtStart: true, afterMs: 0, lastsMs: 1000 });
  assert.deepEqual([faults[0]?.kind, faults[0]?.toMs, faults[1]?.fromMs], ["slow", 1100, 4600]);
  assert.equal((await starts({ kinds: ["cut"], durationMs: 15_000 }))[0], 4600);
  assert.equal((await starts({ kinds: ["cut"], durationMs: 14_999 }))[0], 1100);
});

test("a copy that bypasses its link makes the race inconclusive", async () => {
  const kinds = ["cut"] as const;
  assert.match(
    outcome(await race({ neverStops: true, bypasses: "always" }, { kinds })),
    /^inconclusive: .* no traffic/,
  );
  assert.match(
    outcome(await race({ neverStops: true, bypasses: "renewals" }, { kinds })),
    /^inconclusive: .* kept working/,
  );
  const plan = (["reset", "slow", "outage", "etcdAway", "memberAway"] as const).map((kind) =>
    planned(kind, 100),
  );
  const { faults } = await race({ bypasses: "always" }, { plan, etcdMembers: 3 });
  assert.deepEqual(
    faults.map(({ effect }) => effect),
    Array(5).fill("noTraffic"),
  );
  assert.equal(faults[0]?.toMs, 6100);
});

test("a reset waits for a request, and then counts an idle connection", async () => {
  const harness = createSimulatedHarness({ bypasses: "always" });
  for (const { traffic } of harness.copies) traffic.openConnections = 1;
  assert.deepEqual(schedule(await harness.race({ plan: [planned("reset", 0)] })), [
    "reset a 1100-6100 confirmed",
  ]);
});

test("a race that is too short for the TTL is inconclusive, and ends on time", async () => {
  const result = await race({ ttlMs: 30_000, neverStops: true }, { durationMs: 20_000 });
  assert.match(outcome(result), /^inconclusive: The race ended before/);
  assert.equal(result.ranMs, 20_100);
  const killed = await race({}, { durationMs: 2000, plan: [planned("kill", 300)] });
  assert.deepEqual(
    [schedule(killed), killed.events.at(-1)?.kind],
    [["kill a 1100-2100 unfinished"], "ended"],
  );
});

test("a round is not cut off, however long the TTL", async () => {
  const result = await race({ ttlMs: 40_000 });
  assert.deepEqual(
    [result.verdict, result.evidence.confirmedFaults, result.ranMs > 650_000],
    ["pass", 22, true],
  );
});

test("a race without any playable fault ends, and is inconclusive", async () => {
  assert.match(
    outcome(await race({}, { kinds: ["memberAway"], durationMs: 30_000 })),
    /^inconclusive: No fault/,
  );
  assert.deepEqual(schedule(await race({}, { plan: [planned("memberAway", 0)] })), [
    "memberAway all 1100-1100 noTraffic",
  ]);
});

test("rounds repeat for the duration, and only one etcd member is down at a time", async () => {
  const harness = createSimulatedHarness({}, 3);
  const { verdict } = await harness.race({ kinds: ["memberAway"], durationMs: 120_000 });
  assert.equal(verdict, "pass");
  assert.match(harness.actions.join(";"), /^(\d+ kill (etcd-\d);\d+ start \2;?){10,}$/);
  assert.equal(new Set(harness.actions.map((action) => action.at(-1))).size, 3);
});

test("copies are not blamed for idling while etcd has no quorum", async () => {
  const isolations = async (etcdMembers: number) =>
    (await race({}, { etcdMembers, kinds: ["memberAway"] })).events.filter(
      ({ kind }) => kind === "isolated" || kind === "connected",
    ).length;
  assert.deepEqual([await isolations(2), await isolations(3)], [6, 0]);
});

test("a killed copy stays down until the first handover, for a limited time", async () => {
  const plan = [planned("kill", 300), planned("kill", 300)];
  assert.deepEqual(schedule(await race({}, { plan })), [
    "kill a 1100-4100 confirmed",
    "kill b 5200-5500 confirmed",
  ]);
  const alone = await race(
    { onlyCandidate: "a" },
    { plan: [planned("kill", 300)], longestGapMs: 20_000 },
  );
  assert.deepEqual(schedule(alone), ["kill a 1100-8100 confirmed"]);
  assert.match(outcome(alone), /^inconclusive: Only one copy ever worked/);
  const slowExit = await race({ ignoresSigterm: true }, { plan: [planned("terminate", 300)] });
  assert.equal(slowExit.events.find(({ kind }) => kind === "ended")?.atMs, 6100);
});

test("a crash loop ends the race as inconclusive, and idle copies end it as failed", async () => {
  const crashed = await race({ crashesFromMs: 2000 });
  assert.match(
    outcome(crashed),
    /^inconclusive: No copy was working when the race gave up at 30\.6 s/,
  );
  const starts = crashed.events.filter(({ kind, copy }) => kind === "started" && copy === "a");
  assert.deepEqual(
    starts.slice(0, 2).map(({ atMs }) => atMs),
    [0, 3000],
  );
  const idle = await race({ onlyCandidate: "a" }, { plan: [planned("cut", 60_000)] });
  assert.deepEqual([idle.verdict, idle.moments[0]?.kind, idle.ranMs], ["fail", "none", 11_250]);
});

test("an overlap is reported once, and the next fault does not cut it short", async () => {
  const harness = createSimulatedHarness({ ignoresLock: true });
  const noticed: number[] = [];
  const onMoment = () => void noticed.push(harness.record.nowMs);
  const { faults } = await harness.race({ plan: [planned("reset", 0)] }, { onMoment });
  assert.deepEqual([noticed, faults[0]?.fromMs], [[1250], 6100]);
  const stopped = await createSimulatedHarness({ ignoresLock: true }).race(
    {},
    { onMoment: () => false },
  );
  assert.deepEqual([stopped.verdict, stopped.plan.length], ["fail", 1]);
});

test("copies without an election fail, even if they only run a periodic job or write late", async () => {
  assert.equal(
    (await race({ ignoresLock: true, jobMs: 1500 }, { durationMs: 6000 })).verdict,
    "fail",
  );
  assert.equal(
    (await race({ ignoresLock: true, connectsAfterMs: 5000 }, { kinds: ["reset"] })).verdict,
    "fail",
  );
  assert.equal(
    (await race({ ignoresLock: true, onlyCandidate: "nobody" }, { kinds: ["reset"] })).verdict,
    "fail",
  );
  const offline = createSimulatedHarness({ ignoresLock: true, connectsAfterMs: 20_000 });
  await assert.rejects(offline.race(), {
    message: /^a, b and c all work, but none has written .*ETCD_ENDPOINTS/,
  });
  assert.equal(offline.record.nowMs, 10_100);
});

test("a program that never works is explained", async () => {
  const slow = createSimulatedHarness({ connectsAfterMs: 35_000 });
  slow.record.rejectedReport = "use POST";
  await assert.rejects(slow.race(), {
    message:
      /^no copy worked within 30 s\. Pass --start-timeout.*\n.*rejected: use POST\.\nIt printed nothing\.$/,
  });
  assert.equal(slow.record.nowMs, 30_050);
  assert.equal(
    (await race({ connectsAfterMs: 35_000 }, { startTimeoutMs: 40_000, kinds: ["cut"] })).verdict,
    "pass",
  );
  const broken = createSimulatedHarness({ crashesFromMs: 0 });
  const lines = ["old", ...Array(8).fill("x"), "y".repeat(200), "z".repeat(201)];
  broken.copies[1]?.lines.push(...lines.map((text) => ({ text })));
  await assert.rejects(broken.race(), {
    message:
      /^every copy exited before it started working, with exit code 3\nThe last lines of b:\n( {2}x\n){8} {2}y{200}\n {2}z{200}…$/,
  });
  await broken.clock.advance(5000);
  assert.deepEqual(
    broken.copies.map(({ failures }) => failures),
    [3, 3, 3],
  );
});

test("the TTL is the longest one seen, or the given one, and the gap limit allows for the job's interval", async () => {
  const limits = async (behaviour: Behaviour, ttls: readonly number[], options = {}) => {
    const harness = createSimulatedHarness(behaviour);
    harness.etcd.listLeaseTtls = () => ttls;
    const { ttlMs, longestGapMs, faults } = await harness.race({
      kinds: ["cut", "kill"],
      ...options,
    });
    return [ttlMs, longestGapMs, faults[0]?.kind];
  };
  assert.deepEqual(await limits({ jobMs: 2000 }, [2000, 4000, 3000]), [4000, 13_000, "cut"]);
  assert.deepEqual(await limits({}, []), [undefined, 8000, "kill"]);
  assert.deepEqual(await limits({}, [3000], { ttlMs: 7000 }), [7000, 12_000, "cut"]);
});

test("an aborted race is inconclusive", async () => {
  const stop = new AbortController();
  const result = await createSimulatedHarness().race(
    { kinds: ["cut"] },
    { signal: stop.signal, onFault: () => stop.abort() },
  );
  assert.match(outcome(result), /^inconclusive: The race was stopped early/);
  await assert.rejects(
    createSimulatedHarness().race({}, { signal: stop.signal }),
    /stopped before any copy worked/,
  );
});

test("a fault that cannot be injected or undone is an error, but does not lose a violation", async () => {
  for (const step of ["stop", "start"] as const) {
    const run = (behaviour: Behaviour) => {
      const harness = createSimulatedHarness(behaviour);
      harness.etcd[step] = () => Promise.reject(new Error("no space left"));
      return harness.race({ kinds: ["etcdAway"] });
    };
    await assert.rejects(run({}), {
      name: "RaceError",
      message: /could not be injected or undone: no space left/,
    });
    const { verdict, ranMs } = await run({ ignoresLock: true });
    assert.deepEqual([verdict, ranMs], ["fail", step === "stop" ? 9600 : 11_000]);
  }
});

test("violations are looked for twice a second, and less often in a very long record", async () => {
  const detectionTimes = async (oldEvents: number) => {
    const harness = createSimulatedHarness();
    const { record, clock } = harness;
    for (let count = 0; count < oldEvents; count++) record.add("z", { kind: "rests" });
    for (const job of ["1", "2"]) {
      clock.setTimer(Number(job) * 1200, () =>
        ["a", "b"].map((copy) => record.add(copy, { kind: "seen", job })),
      );
    }
    const times: number[] = [];
    const onMoment = () => times.push(record.nowMs) < 2;
    await harness.race({ plan: [planned("reset", 0, 9000)] }, { onMoment });
    return times;
  };
  assert.deepEqual(await detectionTimes(0), [1750, 2850]);
  assert.deepEqual(await detectionTimes(19_990), [2250, 3350]);
});

test("the leader after the last fault is observed for long enough, however late it takes over", async () => {
  const { evidence, ranMs } = await race(
    { ttlMs: 9000 },
    { ttlMs: 1000, longestGapMs: 12_000, plan: [planned("kill", 300)] },
  );
  assert.deepEqual([evidence.confirmedFaults, ranMs], [1, 10_650]);
});

test("a job is not blamed for the interval that a handover costs", async () => {
  const behaviour = { jobMs: 10_000, startsTimerWhenElected: true };
  // The leader is killed just before its next run, and its successor waits a full interval.
  const result = await race(behaviour, { plan: [planned("kill", 300, 29_000)] });
  assert.equal(outcome(result), "pass: ");
});

test("a job that runs once at startup and then on a schedule is measured by its schedule", async () => {
  const harness = createSimulatedHarness({ jobMs: 10_000 });
  harness.clock.setTimer(8500, () => harness.record.add("a", { kind: "seen" }));
  assert.equal(outcome(await harness.race({ kinds: ["cut"] })), "pass: ");
});

test("a job whose interval is too long to measure is not reported as idle", async () => {
  const run = (options: Partial<ScheduleOptions>) => {
    const harness = createSimulatedHarness({ jobMs: 60_000 });
    harness.clock.setTimer(200, () => harness.record.add("a", { kind: "seen" }));
    return harness.race({ kinds: ["cut"], ...options });
  };
  await assert.rejects(run({}), {
    name: "RaceError",
    message: /^a worked once, and no copy worked in the next 30 s.*--start-timeout/,
  });
  await assert.rejects(run({ durationMs: 20_000 }), /in the next 20 s/);
  assert.equal(outcome(await run({ startTimeoutMs: 70_000 })), "pass: ");
  assert.equal((await run({ longestGapMs: 5000 })).verdict, "fail");
});

test("no fault is injected in the first second after a frozen copy wakes up", async () => {
  const { faults } = await race({}, { plan: [planned("freeze", 4000), planned("kill", 300, 0)] });
  assert.ok((faults[1]?.fromMs ?? 0) - (faults[0]?.toMs ?? 0) >= 1000);
});
