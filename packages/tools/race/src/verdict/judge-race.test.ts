import assert from "node:assert/strict";
import { test } from "node:test";
import type { RaceFaultKind } from "../model/race-fault.ts";
import { type Row, toEvents } from "../testing/events.ts";
import type { ObservedFault } from "./fault-effect.ts";
import { judgeRace, type RaceLog } from "./judge-race.ts";
import { assertNeverTwo, type ManualRace } from "./never-two.ts";

const handover: Row[] = [
  [0, "a", "begins"],
  [3000, "a", "rests"],
  [4000, "b", "begins"],
];
const recording = { lags: [], isTruncated: false, rejectedReport: undefined };

function fault(kind: RaceFaultKind, more: Partial<ObservedFault> = {}): ObservedFault {
  return {
    kind,
    target: "a",
    fromMs: 1000,
    toMs: 7000,
    isAtStart: false,
    completed: true,
    sawTraffic: true,
    ...more,
  };
}

function judge(faults: readonly ObservedFault[], more: Partial<RaceLog> = {}, rows = handover) {
  const kinds = [...new Set(faults.map(({ kind }) => kind))];
  const limits = { ranMs: 10_000, periodMs: 0, longestGapMs: 8000, requiresAllKinds: false };
  return judgeRace({
    ...recording,
    ...limits,
    events: toEvents(rows),
    faults,
    kinds,
    stopReason: "finished",
    ...more,
  });
}

function assertInconclusive({ verdict, evidence }: ReturnType<typeof judge>, reason: RegExp) {
  assert.equal(verdict, "inconclusive");
  assert.equal(evidence.missing.length, 1, evidence.missing.join("\n"));
  assert.match(evidence.missing[0] ?? "", reason);
}

const effect = (one: ObservedFault, more: Partial<RaceLog> = {}, rows = handover) =>
  judge([one], more, rows).faults[0]?.effect;

test("a pass states what was exercised and what was not", () => {
  const faults = [
    fault("slow", { isAtStart: true }),
    fault("cut"),
    fault("reset", { sawTraffic: false }),
  ];
  const { verdict, evidence } = judge(faults, {}, [...handover, [5000, "b", "seen", { job: "7" }]]);
  assert.equal(verdict, "pass");
  assert.deepEqual(evidence, {
    confirmedFaults: 2,
    handovers: 1,
    namedJobs: 1,
    untestedFaults: ["slow", "reset"],
    missing: [],
  });
});

test("a violation fails the race whatever else is missing", () => {
  const { verdict, evidence } = judge([], { stopReason: "aborted" }, [
    [0, "a", "begins"],
    [0, "b", "begins"],
  ]);
  assert.deepEqual([verdict, evidence.missing], ["fail", []]);
});

test("a fault counts only if the race went on long enough to show its consequences", () => {
  const settledMs = {
    cut: 4000,
    freeze: 7000,
    kill: 4000,
    terminate: 4000,
    slow: 1000,
    outage: 7000,
    reset: 7000,
  };
  for (const [kind, ms] of Object.entries(settledMs) as [RaceFaultKind, number][]) {
    assert.equal(effect(fault(kind), { ranMs: ms + 600, periodMs: 100 }), "confirmed", kind);
    assert.equal(effect(fault(kind), { ranMs: ms + 599, periodMs: 100 }), "unfinished", kind);
  }
  const until = (ms: number): Row[] => [
    [0, "a", "begins"],
    [ms, "a", "rests"],
  ];
  assert.deepEqual(
    [6999, 7000].map((ms) => effect(fault("outage"), {}, until(ms))),
    ["unfinished", "confirmed"],
  );
  assert.equal(effect(fault("cut", { completed: false })), "confirmed");
  assert.equal(effect(fault("freeze", { completed: false })), "unfinished");
  assert.equal(effect(fault("cut", { completed: false, sawTraffic: false })), "unfinished");
});

test("faults on a link need traffic, and signals to a process do not", () => {
  const kinds = [
    "cut",
    "outage",
    "reset",
    "slow",
    "etcdAway",
    "memberAway",
    "freeze",
    "kill",
  ] as const;
  assert.deepEqual(
    kinds.map((kind) => effect(fault(kind, { sawTraffic: false }))),
    [...Array(6).fill("noTraffic"), "confirmed", "confirmed"],
  );
});

test("a takeover counts only while the leader is cut off or frozen", () => {
  const takeover = (kind: RaceFaultKind, atMs: number) =>
    effect(fault(kind), {}, [
      [0, "a", "seen"],
      [atMs, "b", "begins"],
    ]);
  for (const kind of ["cut", "freeze"] as const) {
    assert.deepEqual(
      [1000, 1001, 7000, 7001].map((atMs) => takeover(kind, atMs)),
      ["noTakeover", "confirmed", "confirmed", "noTakeover"],
    );
  }
  const lastSeen = (atMs: number) => effect(fault("cut"), { periodMs: 500 }, [[atMs, "a", "seen"]]);
  assert.deepEqual([5499, 5500, 7000, 7001].map(lastSeen), [
    "noTakeover",
    "ignored",
    "ignored",
    "noTakeover",
  ]);
  assert.deepEqual(
    [7000, 7001].map((atMs) => effect(fault("kill"), {}, [[atMs, "a", "begins"]])),
    ["unfinished", "confirmed"],
  );
});

test("a race whose faults tested nothing is inconclusive", () => {
  const alone: Row[] = [[0, "a", "begins"]];
  assertInconclusive(judge([]), /^No fault was injected/);
  assertInconclusive(
    judge([fault("slow", { isAtStart: true })]),
    /ended before .*: slow\. Pass a longer --for/,
  );
  assertInconclusive(
    judge([fault("reset")], { kinds: ["cut", "reset", "kill"] }),
    /ended before .*: partition, kill\./,
  );
  assertInconclusive(
    judge([fault("cut")], { kinds: ["cut", "kill"], requiresAllKinds: true }),
    /: kill\./,
  );
  assertInconclusive(
    judge([fault("cut", { completed: false })], {}, alone),
    /ended before .*: partition\./,
  );
  assertInconclusive(
    judge([fault("cut"), fault("cut", { sawTraffic: false })]),
    /a was partitioned from etcd at 1\.0 s, but no traffic/,
  );
  assertInconclusive(
    judge([fault("reset", { sawTraffic: false })], { requiresAllKinds: true }),
    /were reset .* no traffic/,
  );
  assertInconclusive(judge([fault("cut")], {}, alone), /kept working .* --ttl/);
  assertInconclusive(
    judge([fault("freeze")], {}, alone),
    /a was frozen .* no other copy took over/,
  );
  assertInconclusive(
    judge([fault("kill")], {}, [...alone, [8000, "a", "begins"]]),
    /^Only one copy ever worked/,
  );
  assertInconclusive(judge([fault("cut")], { stopReason: "aborted" }), /stopped early/);
  assertInconclusive(judge([fault("cut")], { stopReason: "stalled" }), /gave up at 10\.0 s/);
  assert.equal(judge([fault("reset")], { requiresAllKinds: true }, alone).verdict, "pass");
  assert.equal(judge([fault("cut"), fault("cut", { fromMs: 5000 })]).verdict, "pass");
});

test("a race that gave up on an overloaded machine does not blame exits that never happened", () => {
  const idle: Row[] = [
    [0, "a", "started"],
    [0, "b", "started"],
    [0, "a", "begins"],
    [3000, "a", "rests"],
  ];
  const lags = [5000, 10_000, 15_000].map((atMs) => ({ atMs, lateMs: 2000 }));
  assertInconclusive(
    judge([fault("reset")], { stopReason: "stalled", ranMs: 20_000, lags }, idle),
    /gave up at 20\.0 s, but the machine was too busy to blame the program/,
  );
});

test("a recording that may hide a violation is inconclusive", () => {
  const cut = [fault("cut")];
  assertInconclusive(judge(cut, { isTruncated: true }), /too many events/);
  assertInconclusive(
    judge(cut, { rejectedReport: "use POST" }),
    /LAB_WORK was rejected.*: use POST\./,
  );
  const lags = [{ atMs: 5000, lateMs: 200 }];
  const late: Row[] = [
    [5000, "a", "begins"],
    [5400, "a", "rests"],
  ];
  assertInconclusive(
    judge(cut, { lags }, [...handover, ...late]),
    /^At 5\.0 s b and a both work, but the machine was too busy/,
  );
  assert.equal(judge(cut, { lags }, [...handover, [4700, "a", "woken"], ...late]).verdict, "pass");
});

test("turns with only plain writes in between are inconclusive unless a fault or a job name explains them", () => {
  const turns = (kind: "seen" | "begins", job?: string, secondMs = 2000) =>
    [0, secondMs, 4000].flatMap((atMs, run): Row[] => [
      [
        atMs,
        run === 1 ? "b" : "a",
        kind,
        { at: [run, 0], leases: false, ...(job && { job: job + run }) },
      ],
      [atMs, run === 1 ? "b" : "a", "rests"],
    ]);
  const verdict = (rows: Row[]) => judge([fault("cut")], {}, rows).verdict;
  assertInconclusive(
    judge([fault("cut")], {}, turns("seen")),
    /^a and b took turns from 2\.0 s on.*"job"/,
  );
  assert.equal(verdict(turns("seen", undefined, 3950)), "inconclusive");
  assert.equal(verdict(turns("seen", undefined, 3951)), "pass");
  assert.equal(verdict(turns("seen", "run-")), "pass");
  assert.equal(verdict(turns("begins")), "pass");
  assert.equal(
    verdict([...turns("seen"), [1000, "a", "isolated"], [3000, "a", "connected"]]),
    "pass",
  );
});

test("neverTwo fails on an overlap, and is inconclusive if it could not have seen one", () => {
  const copy = (name: string, more = {}) => ({
    name,
    isRunning: false,
    usedLink: false,
    droppedLines: 0,
    ...more,
  });
  const check =
    (rows: Row[], more: Partial<ManualRace> = {}) =>
    () =>
      assertNeverTwo({
        ...recording,
        events: toEvents(rows),
        nowMs: 9000,
        begins: "go",
        copies: [copy("a"), copy("b")],
        ...more,
      });
  const alone: Row[] = [[0, "a", "begins"]];
  const cut: Row[] = [...handover, [1000, "a", "isolated"]];
  assert.equal(
    check(cut, { copies: [copy("a", { usedLink: true }), copy("b")] })(),
    "copies: 2, partitions: 1, handovers: 1",
  );
  assert.match(
    check(alone, { copies: [copy("a"), copy("b", { isRunning: true })] })(),
    /handovers: 0/,
  );
  assert.match(check(alone, { copies: [copy("a"), copy("b", { usedLink: true })] })(), /copies: 2/);
  assert.throws(check([...alone, [1500, "b", "begins"]]), {
    message: "a and b both work for 7.50 s, from 1.5 s on",
  });
  assert.throws(check([]), /inconclusive: no copy has ever worked: none printed go/);
  assert.throws(check(alone), /inconclusive: fewer than two copies/);
  assert.throws(check(cut), /inconclusive: a never used its link/);
  assert.throws(
    check(handover, { copies: [copy("a"), copy("b", { droppedLines: 1 })] }),
    /inconclusive: b printed so much/,
  );
  assert.throws(
    check(handover, { rejectedReport: "use POST" }),
    /inconclusive: A request to LAB_WORK/,
  );
});

test("neverTwo waits for a deposed copy's grace period before it passes or fails", () => {
  const check = (nowMs: number, ...rows: Row[]) =>
    assertNeverTwo({
      events: toEvents([
        [0, "a", "begins"],
        [1000, "a", "deposed"],
        [1100, "b", "begins"],
        ...rows,
      ]),
      lags: [],
      isTruncated: false,
      rejectedReport: undefined,
      nowMs,
      ttlMs: 3000,
      begins: "go",
      copies: ["a", "b"].map((name) => ({
        name,
        isRunning: true,
        usedLink: true,
        droppedLines: 0,
      })),
    });
  assert.throws(() => check(4000), /inconclusive: a has lost its lock and is still working/);
  assert.throws(() => check(4001), /a and b both work/);
  assert.match(check(9000, [4000, "a", "rests"]), /handovers: 1/);
});
