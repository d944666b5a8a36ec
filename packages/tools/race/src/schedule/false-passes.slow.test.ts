import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { getSeeds } from "@leaderlab/clock/testing";
import { toEvents } from "../testing/events.ts";
import { type Behaviour, createSimulatedHarness } from "../testing/simulated-harness.ts";
import { findAdvice } from "../verdict/advice.ts";
import { findViolations } from "../verdict/violations.ts";
import type { RaceResult, ScheduleOptions } from "./race-options.ts";

const race = (behaviour: Behaviour, options: Partial<ScheduleOptions> = {}) =>
  createSimulatedHarness(behaviour).race(options);
const outcome = ({ verdict, evidence }: RaceResult) => `${verdict}: ${evidence.missing.join("\n")}`;
const seeds = getSeeds(3);

interface TurnOptions {
  readonly nameRun?: (turn: number, copy: number) => string;
  readonly stalls?: boolean;
}

/** Races copies that take turns: every 600 ms the next one runs a job, if it can reach the backend. */
function raceTurns(jobMs: number, { nameRun, stalls = false }: TurnOptions = {}) {
  const harness = createSimulatedHarness({ backend: "ttl", onlyCandidate: "nobody" });
  const { clock, record, copies } = harness;
  let turn = 0;
  const timer = clock.setTimer(600, () => {
    const able = copies.filter((copy) => copy.isRunning && !copy.isCut && !copy.isFrozen);
    const name = able[turn++ % able.length]?.name;
    timer.reset(600);
    // A stall stretches this job into the next one.
    const lateMs = stalls && turn % 10 === 0 ? 700 : 0;
    if (name === undefined) return;
    const job = nameRun?.(turn, "abc".indexOf(name));
    if (job !== undefined) record.add(name, { kind: "seen", job, etcd: readVersion(turn) });
    else record.add(name, { kind: "begins" });
    clock.setTimer(jobMs + lateMs, () => {
      record.add(name, { kind: "rests" });
      if (lateMs > 0) record.noteLag(lateMs);
    });
  });
  return harness.race({ ttlMs: 3000 });
}
const readVersion = (revision: number) => ({ revision, lockVersion: 0, usesLeases: false });

test("copies that take turns pass only if an overlap of their jobs could have been seen", async () => {
  for (const jobMs of [1, 100]) {
    const expected = `^inconclusive: The copies took turns .* jobs of about ${jobMs} ms[^\n]*$`;
    assert.match(outcome(await raceTurns(jobMs)), new RegExp(expected));
  }
  assert.equal(outcome(await raceTurns(400)), "pass: ");
});

test("named runs show exclusion only if every copy would give a run the same name", async () => {
  const time = (ms: number) => new Date(ms).toISOString();
  for (const nameRun of [
    (turn: number) => `run-${turn}`,
    (turn: number) => `backup-${time(20_000 * turn)}`,
    (turn: number) => `${turn % 2 ? "backup" : "report"}-${turn}`,
  ])
    assert.equal(outcome(await raceTurns(1, { nameRun })), "pass: ", nameRun(1));
  for (const nameRun of [
    (turn: number, copy: number) => `${"xyz"[copy]}-${turn}`,
    (turn: number, copy: number) => `copy-${copy}-run-${turn}`,
    (turn: number, copy: number) => `${Math.floor((turn - 1) / 3)}-${4000 + copy}`,
    (turn: number, copy: number) => time(600 * turn + 70 * copy),
    (turn: number) => createHash("md5").update(`${turn}`).digest("hex"),
  ]) {
    const result = outcome(await raceTurns(1, { nameRun }));
    assert.match(result, /^inconclusive: .* the same name in every copy/, nameRun(1, 1));
  }
});

test("a race that could not have seen an overlap ends after the partition, and does not blame the machine", async () => {
  const result = await raceTurns(20, { stalls: true });
  assert.match(outcome(result), /^inconclusive: The copies took turns[^\n]*$/);
  assert.equal(result.plan.at(-1)?.kind, "cut");
});

test("a TTL that is longer than the given or assumed one is measured and used", async () => {
  const behaviour = { backend: "ttl", ttlMs: 12_000 } as const;
  for (const options of [{}, { ttlMs: 1000 }]) {
    const result = await race(behaviour, options);
    const { measuredTtlMs, hasSessionLock, untestedFaults } = result.evidence;
    assert.deepEqual(
      [outcome(result), result.ttlMs, measuredTtlMs, hasSessionLock, untestedFaults],
      ["pass: ", 12_000, 12_000, undefined, []],
    );
    const faulty = await race({ ...behaviour, worksAfterFreezeMs: 15_000 }, options);
    assert.equal(faulty.moments[0]?.kind, "two");
  }
  const short = await race(behaviour, { ttlMs: 1000, durationMs: 60_000 });
  assert.match(outcome(short), /^inconclusive: The race ended before .* longer --for/);
  const exact = await race(behaviour, { ttlMs: 12_000 });
  assert.deepEqual([exact.verdict, exact.evidence.measuredTtlMs], ["pass", undefined]);
});

test("a lock that expires later than a pause lasts is no session lock", async () => {
  const plan = [
    { kind: "freeze", afterMs: 500, lastsMs: 1000 },
    { kind: "kill", afterMs: 500, lastsMs: 20_000 },
  ] as const;
  const options = { plan, ttlMs: 1000, longestGapMs: 30_000 };
  const { evidence } = await race({ backend: "ttl", ttlMs: 10_000 }, options);
  assert.equal(evidence.hasSessionLock, undefined);
});

test("a stall is no reason to repeat a pause that a session lock outlasts", async () => {
  const harness = createSimulatedHarness({ backend: "session" });
  const { evidence, faults } = await harness.race(
    {},
    { onFault: ({ kind }) => kind === "freeze" && harness.record.noteLag(400) },
  );
  const pauses = faults.filter(({ kind }) => kind === "freeze");
  assert.deepEqual([evidence.hasSessionLock, pauses.length], [true, 1]);
});

test("copies that a series of stalls has starved are not blamed for idling", () => {
  const events = toEvents([
    [0, "a", "started"],
    [0, "a", "begins"],
    [1000, "a", "rests"],
  ]);
  const count = (stalls: number) => {
    const lags = Array.from({ length: stalls }, (_, index) => ({
      atMs: 2000 + 1000 * index,
      lateMs: 800,
    }));
    return findViolations(events, 13_000, { longestGapMs: 8000, lags }).length;
  };
  assert.deepEqual([count(1), count(8)], [1, 0]);
});

test("a standby that leads once the one ahead of it is gone is found by each fault of a single standby", async () => {
  const behaviour = { followsPredecessor: true };
  for (const seed of seeds) assert.equal((await race(behaviour, { seed })).verdict, "fail");
  for (const kind of ["terminateStandby", "cutOneStandby", "killStandby"] as const) {
    const { moments, faults } = await race(behaviour, { kinds: [kind] });
    assert.equal(moments[0]?.kind, "two", kind);
    assert.equal(faults[0]?.target, "b");
    assert.match(findAdvice(moments[0], faults[0])?.usualFix ?? "", /list the keys again/);
  }
});

test("a leader that never campaigns again after a freeze cannot hide behind the other standby", async () => {
  for (const seed of seeds) {
    const { moments, faults } = await race({ breaksOnFreeze: true }, { seed });
    const frozen = faults.find(({ kind }) => kind === "freeze")?.target;
    assert.deepEqual([moments[0]?.kind, moments[0]?.copies], ["none", [frozen]]);
  }
});

test("a fault's damage has the time to show before the next fault", async () => {
  for (const seed of seeds) {
    const { faults } = await race({}, { seed });
    const quietAfter = (kind: string, ignored: readonly string[] = []) => {
      const index = faults.findIndex((fault) => fault.kind === kind);
      const next = faults.slice(index + 1).find((fault) => !ignored.includes(fault.kind));
      return (next?.fromMs ?? 0) - (faults[index]?.toMs ?? 0);
    };
    for (const kind of ["cut", "freeze", "outage"]) assert.ok(quietAfter(kind) >= 1000, kind);
    for (const kind of ["reset", "etcdAway"])
      assert.ok(quietAfter(kind, ["reset", "etcdAway"]) >= 4000, kind);
  }
});

test("stalls do not turn a standby that never takes over into a pass", async () => {
  for (const behaviour of [{ breaksOnFreeze: true }, { breaksOnCompaction: true }]) {
    const harness = createSimulatedHarness(behaviour);
    const timer = harness.clock.setTimer(1000, () => {
      harness.record.noteLag(400);
      timer.reset(1000);
    });
    assert.match(outcome(await harness.race()), /^inconclusive: No standby took over/);
  }
});

test("latency does not excuse the survivor of killOthers from taking over", async () => {
  const plan = [
    { kind: "slow", afterMs: 500, lastsMs: 20_000 },
    { kind: "killOthers", afterMs: 500, lastsMs: 300, awaitsTakeover: true },
  ] as const;
  const { moments } = await race({ onlyCandidate: "a" }, { plan });
  assert.equal(moments[0]?.kind, "none");
});

test("responses are delayed once by less than a third of the TTL, and that cannot stand in for the longer delay", async () => {
  const harness = createSimulatedHarness();
  const delaysMs: number[] = [];
  for (const copy of harness.copies) {
    const delay = async (direction: string, ms: number) => {
      if (direction === "toClient") delaysMs.push(ms);
      // A stall stretches an overlap during the first delay.
      if (direction === "toServer" && delaysMs.length === 1) {
        harness.record.add("late", { kind: "begins" });
        harness.clock.setTimer(200, () => {
          harness.record.add("late", { kind: "rests" });
          harness.record.noteLag(200);
        });
      }
      return async () => {};
    };
    Object.assign(copy, { delay });
  }
  assert.equal(outcome(await harness.race({ kinds: ["delay"] })), "pass: ");
  assert.deepEqual(delaysMs, [1350, 930, 1350]);
});
