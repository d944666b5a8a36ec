import assert from "node:assert/strict";
import { test } from "node:test";
import type { RaceFaultKind } from "../model/race-fault.ts";
import { type Behaviour, createSimulatedHarness } from "../testing/simulated-harness.ts";
import type { RaceProgress, RaceResult, ScheduleOptions } from "./race-options.ts";
import { shrinkPlan } from "./shrink-plan.ts";

const race = (behaviour: Behaviour, options: Partial<ScheduleOptions> = {}) =>
  createSimulatedHarness(behaviour).race(options);
const kindsOf = (items: readonly { readonly kind: string }[] = []) => items.map(({ kind }) => kind);
const outcome = ({ verdict, evidence }: RaceResult) => `${verdict}: ${evidence.missing.join("\n")}`;

test("a round has every kind of fault, and ends with those of a single standby", async () => {
  const { plan } = await race({}, { seed: 7 });
  assert.equal(
    plan
      .slice(0, 10)
      .map(({ kind, afterMs, lastsMs }) => `${kind} ${afterMs} ${lastsMs}`)
      .join(", "),
    "slow 0 1000, freeze 4500 3813, killOthers 500 300, cut 747 6678, outage 412 3698, terminate 410 743, slow 684 7272, kill 847 722, etcdAway 419 1122, reset 538 0",
  );
  assert.deepEqual(kindsOf(plan.slice(10, -3)).sort(), [
    ...["compact", "cutStandby", "delay", "delay", "errors", "halfOpen"],
    ...["kill", "kill", "revoke"],
  ]);
  assert.deepEqual(kindsOf(plan.slice(-3)), ["terminateStandby", "cutOneStandby", "killStandby"]);
});

test("the expected duration is close to the real one, and shrinks with each fault", async () => {
  for (const ttlMs of [3000, 15_000]) {
    const reports: (RaceProgress | undefined)[] = [];
    const { ranMs } = await createSimulatedHarness({ ttlMs }).race(
      {},
      { onWork: (_, now) => reports.push(now), onFault: (_, now) => now && reports.push(now) },
    );
    const times = reports.map((progress) => progress?.remainingMs ?? 0);
    assert.ok(Math.abs((times[0] ?? 0) / ranMs - 1) < 0.2, `${times[0]} for ${ranMs}`);
    assert.deepEqual(
      times,
      times.toSorted((a, b) => b - a),
    );
    assert.deepEqual([reports[0]?.planned, reports.at(-1)?.injected], [22, 22]);
  }
});

test("a leader that loses its lock without notice has one TTL to stop", async () => {
  for (const [kind, behaviour] of [
    ["revoke", {}],
    ["deleteKey", {}],
    ["halfOpen", { backend: "session" }],
  ] as const) {
    const correct = await race(behaviour, { kinds: [kind] });
    assert.equal(outcome(correct), "pass: ", kind);
    assert.deepEqual(kindsOf(correct.evidence.acceptedOverlaps), ["afterLockLoss"]);
    const faulty = await race({ ...behaviour, neverStops: true }, { kinds: [kind] });
    assert.deepEqual(kindsOf(faulty.moments), ["two"], kind);
  }
});

test("a short overlap after a freeze is its own finding, and only a short one can be accepted", async () => {
  const kinds = ["freeze"] as const;
  const announced: string[] = [];
  const brief = await createSimulatedHarness({ worksAfterFreezeMs: 2000 }).race(
    { kinds },
    { onMoment: ({ kind }) => void announced.push(kind) },
  );
  assert.deepEqual(
    [brief.verdict, kindsOf(brief.moments), announced],
    ["fail", ["afterFreeze"], ["afterFreeze"]],
  );
  assert.deepEqual(brief.moments[0]?.copies, ["a", "b"]);
  const allowed = await race({ worksAfterFreezeMs: 2000 }, { kinds, allowFreezeOverlap: true });
  assert.deepEqual(
    [outcome(allowed), kindsOf(allowed.evidence.acceptedOverlaps)],
    ["pass: ", ["afterFreeze"]],
  );
  for (const allowFreezeOverlap of [true, false]) {
    const long = await race({ worksAfterFreezeMs: 3500 }, { kinds, allowFreezeOverlap });
    assert.deepEqual(kindsOf(long.moments), ["two"]);
  }
});

test("standbys that a compaction has broken are found by the next election, and the two faults shrink together", async () => {
  const result = await race({ breaksOnCompaction: true }, { kinds: ["cut", "compact"] });
  assert.deepEqual(kindsOf(result.moments), ["none"]);
  const attempts: string[] = [];
  await shrinkPlan(result, async (plan) => attempts.push(kindsOf(plan).join()) === 1);
  assert.equal(attempts[0], "compact,kill");
});

test("with a backend, the faults of the server are skipped, and no message names etcd", async () => {
  const result = await race({ backend: "ttl" });
  assert.deepEqual([outcome(result), result.evidence.untestedFaults], ["pass: ", []]);
  assert.deepEqual(
    result.evidence.skippedFaults?.map(({ name }) => name),
    ["restart", "revoke", "compact", "errors"],
  );
  const partial = await race(
    { backend: "ttl", bypasses: "renewals", neverStops: true },
    { kinds: ["cut"] },
  );
  assert.match(outcome(partial), /^inconclusive: .*partitioned from the backend.*LAB_BACKEND/);
  assert.doesNotMatch(JSON.stringify([result.evidence, result.faults, partial.evidence]), /etcd/i);
  await assert.rejects(race({ backend: "ttl", bypasses: "always" }), /no traffic has passed/);
});

test("one copy that never uses its link to the backend makes the race inconclusive", async () => {
  const harness = createSimulatedHarness({ backend: "ttl" });
  Object.defineProperty(harness.copies[2]?.traffic, "bytes", { get: () => 0, set() {} });
  assert.match(outcome(await harness.race({ kinds: ["cut"] })), /^inconclusive: .* link of c,/);
});

test("a session lock passes although a partition or a freeze causes no failover", async () => {
  const result = await race({ backend: "session", ttlMs: 6000 }, { ttlMs: 6000 });
  assert.deepEqual(
    [outcome(result), result.evidence.untestedFaults, result.evidence.hasSessionLock],
    ["pass: ", ["cut", "freeze"], true],
  );
  assert.match(outcome(await race({ backend: "session" }, { kinds: ["cut"] })), /needs halfOpen/);
});

test("a fault during which the machine stalled is repeated, at most three times", async () => {
  const run = async (stalls: number) => {
    const harness = createSimulatedHarness();
    const { record, clock } = harness;
    const injected: RaceFaultKind[] = [];
    const stall = (copy: string) => {
      // The old leader's last lines arrive late, after its successor has started.
      clock.setTimer(2500, () => record.add(copy, { kind: "begins" }));
      clock.setTimer(3700, () => {
        record.add(copy, { kind: "rests" });
        record.noteLag(1500);
      });
    };
    const result = await harness.race(
      { kinds: ["cut"] },
      { onFault: ({ kind, target = "" }) => injected.push(kind) <= stalls && stall(target) },
    );
    return [
      outcome(result).replace(/At .*, but/, "…"),
      injected.length,
      result.evidence.repeatedFaults,
    ];
  };
  assert.deepEqual(await run(0), ["pass: ", 1, undefined]);
  assert.deepEqual(await run(2), ["pass: ", 3, 2]);
  const [verdict, count] = await run(9);
  assert.match(`${count} ${verdict}`, /^4 inconclusive: … the machine was too busy/);
});

test("a reset fits into a race that is much shorter than the TTL", async () => {
  const result = await race({ ttlMs: 600_000 }, { kinds: ["reset"], durationMs: 8000 });
  assert.equal(outcome(result), "pass: ");
});

test("a reset waits until etcd is back, and a standby fault until a restarted copy campaigns", async () => {
  const gapMs = async (first: RaceFaultKind, second: RaceFaultKind) => {
    const plan = [first, second].map((kind) => ({ kind, afterMs: 400, lastsMs: 1500 }));
    const [before, after] = (await race({ connectsAfterMs: 2500 }, { plan })).faults;
    return (after?.fromMs ?? 0) - (before?.toMs ?? 0);
  };
  assert.ok((await gapMs("etcdAway", "reset")) >= 1000);
  assert.ok((await gapMs("kill", "compact")) >= 2500);
});

test("a leader that works on through errors keeps getting them while a standby takes over", async () => {
  const { moments } = await race({ trustsErrors: true }, { kinds: ["errors"] });
  assert.deepEqual(kindsOf(moments), ["two"]);
  assert.ok(moments.every(({ fromMs, toMs }) => toMs - fromMs > 3000));
});

test("waiting for a backend's lock for over a minute is no violation while its TTL is only assumed", async () => {
  const behaviour = { backend: "ttl", ttlMs: 90_000 } as const;
  const assumed = await race(behaviour, { kinds: ["kill"] });
  assert.match(outcome(assumed), /^inconclusive: No copy worked for more than 8 s, .* --ttl/);
  assert.deepEqual(assumed.moments, []);
  assert.equal((await race(behaviour, { kinds: ["kill"], ttlMs: 3000 })).verdict, "fail");
  assert.equal((await race(behaviour, { kinds: ["kill"], ttlMs: 90_000 })).verdict, "pass");
});

test("a stall during the clean-up does not excuse the violation that ended the race", async () => {
  const harness = createSimulatedHarness({ ignoresLock: true });
  const stall = () => harness.clock.sleep(2000).then(() => harness.record.noteLag(2000));
  for (const copy of harness.copies) copy.slowDown = async () => stall;
  assert.equal((await harness.race({}, { onMoment: () => false })).verdict, "fail");
});

test("an overlap is not announced if the stall that explains it is measured just after the check", async () => {
  const harness = createSimulatedHarness();
  const { record, clock } = harness;
  clock.setTimer(1300, () => record.add("c", { kind: "begins" }));
  clock.setTimer(1660, () => {
    record.add("c", { kind: "rests" });
    record.noteLag(400);
  });
  const announced: string[] = [];
  await harness.race({ kinds: ["cut"] }, { onMoment: ({ kind }) => void announced.push(kind) });
  assert.deepEqual(announced, []);
});
