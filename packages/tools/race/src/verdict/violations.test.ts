import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { type Row, toEvents } from "../testing/events.ts";
import { causeOf, describeMoment } from "./describe-violation.ts";
import { type Lag, lagAllowanceMs, measureLag } from "./lag.ts";
import { findWorkSpans } from "./spans.ts";
import { findViolations, type Violation } from "./violations.ts";

function find(
  rows: readonly Row[],
  { nowMs = 20_000, longestGapMs = Infinity, lags = [] as Lag[] } = {},
) {
  return findViolations(toEvents(rows), nowMs, { longestGapMs, lags }).map(
    ({ kind, copies, fromMs, toMs, job = "" }) =>
      `${kind} ${copies} ${fromMs}-${toMs} ${job}`.trim(),
  );
}

const spans = (rows: readonly Row[]) =>
  findWorkSpans(toEvents(rows), 9000).map(({ fromMs, toMs }) => `${fromMs}-${toMs}`);
const handover = (untilMs: number): Row[] => [
  [0, "a", "begins"],
  [1000, "b", "begins"],
  [untilMs, "a", "rests"],
];

test("an overlap counts from 50 ms on", () => {
  assert.deepEqual(find(handover(1049)), []);
  assert.deepEqual(find(handover(1050)), ["two a,b 1000-1050"]);
});

test("overlaps that touch are one violation, and others are separate", () => {
  const rows: Row[] = [
    ...handover(2000),
    [2000, "c", "begins"],
    [3000, "c", "ended"],
    [4000, "d", "begins"],
  ];
  assert.deepEqual(find(rows), ["two a,b,c 1000-3000", "two b,d 4000-20000"]);
  assert.deepEqual(find([...handover(2000), [1990, "c", "begins"], [2000, "c", "rests"]]), [
    "two a,b 1000-2000",
  ]);
});

test("a frozen copy does not work, and has 0.3 s to stop after it wakes up", () => {
  const rows: Row[] = [
    [0, "a", "begins"],
    [100, "a", "frozen"],
    [3000, "b", "begins"],
    [5000, "a", "woken"],
  ];
  assert.deepEqual(find([...rows, [5250, "a", "rests"]]), []);
  assert.deepEqual(find([...rows, [5900, "a", "rests"]]), ["two b,a 5300-5900"]);
});

test("work spans follow lines, reports, freezes and restarts", () => {
  assert.deepEqual(
    spans([
      [5, "a", "begins"],
      [5, "a", "rests"],
    ]),
    ["5-5"],
  );
  assert.deepEqual(
    spans([
      [0, "a", "seen"],
      [1000, "a", "seen"],
      [2001, "a", "seen"],
    ]),
    ["0-1000", "2001-2001"],
  );
  assert.deepEqual(
    spans([
      [0, "a", "seen"],
      [100, "a", "rests"],
      [200, "a", "seen"],
    ]),
    ["0-0", "200-200"],
  );
  const frozen: Row[] = [
    [0, "a", "frozen"],
    [10, "a", "seen"],
  ];
  assert.deepEqual(
    spans([...frozen, [100, "a", "woken"], [399, "a", "seen"], [400, "a", "seen"]]),
    ["400-400"],
  );
  assert.deepEqual(spans([...frozen, [20, "a", "begins"], [100, "a", "woken"]]), ["400-9000"]);
  assert.deepEqual(spans([...frozen, [100, "a", "ended"], [200, "a", "begins"]]), ["200-9000"]);
  assert.deepEqual(
    spans([
      [0, "a", "begins"],
      [5, "a", "rests"],
      [6, "a", "frozen"],
      [7, "a", "woken"],
    ]),
    ["0-5"],
  );
  assert.deepEqual(
    spans([
      [0, "a", "begins"],
      [5, "a", "frozen"],
      [7, "a", "woken"],
      [8, "a", "rests"],
    ]),
    ["0-5"],
  );
});

test("a stale fencing token is a violation unless it was already in flight", () => {
  const rows: Row[] = [
    [0, "a", "seen", { token: 17 }],
    [2000, "b", "seen", { token: 19 }],
  ];
  const stale = (atMs: number): Row => [atMs, "a", "seen", { token: 17 }];
  assert.deepEqual(find([...rows, stale(2049)]), []);
  assert.deepEqual(find([...rows, [2040, "b", "seen", { token: 19 }], stale(2050), stale(6000)]), [
    "oldToken a,b 2050-6000",
  ]);
  assert.deepEqual(find([...rows, [3000, "a", "woken"], stale(3299), stale(3300)]), [
    "oldToken a,b 3300-3300",
  ]);
  assert.deepEqual(find([...rows, [4000, "b", "seen", { token: 19 }], [6000, "b", "seen"]]), []);
  assert.equal(find([...rows, stale(4000)], { lags: [{ atMs: 4000, lateMs: 100 }] }).length, 1);
  assert.equal(find([...rows, stale(4000)], { lags: [{ atMs: 4000, lateMs: 100.1 }] }).length, 0);
});

test("idle time counts only while one copy could have worked throughout", () => {
  const rows: Row[] = [
    [0, "a", "started"],
    [0, "b", "started"],
    [500, "a", "begins"],
    [1000, "a", "ended"],
  ];
  const idle = (more: Row[], nowMs: number) =>
    find([...rows, ...more], { nowMs, longestGapMs: 7000 });
  assert.deepEqual(idle([], 8000), []);
  assert.deepEqual(idle([], 8001), ["none b 1000-8001"]);
  assert.deepEqual(idle([[9000, "b", "begins"]], 30_000), ["none b 1000-9000"]);
  assert.deepEqual(
    idle(
      [
        [9000, "b", "frozen"],
        [10_000, "b", "woken"],
      ],
      30_000,
    ),
    ["none b 1000-9000", "none b 10000-30000"],
  );
  const nested: Row[] = [
    [1000, "b", "isolated"],
    [2000, "b", "isolated"],
    [3000, "b", "connected"],
    [5000, "b", "connected"],
  ];
  assert.deepEqual(idle(nested, 13_000), ["none b 5000-13000"]);
  assert.deepEqual(find([[0, "a", "seen"]], { longestGapMs: 10 }), []);
});

const report = (atMs: number, copy: string, revision: number, lock: number, more = {}): Row => [
  atMs,
  copy,
  "seen",
  { at: [revision, lock], ...more },
];

test("a periodic job that runs in two copies under one lock is a violation", () => {
  const rows = [
    report(0, "a", 2, 1),
    report(1, "b", 3, 1),
    report(2000, "a", 4, 1),
    report(2001, "b", 5, 1),
  ];
  assert.deepEqual(find(rows), ["two a,b 1-2000"]);
  assert.deepEqual(find([...rows, report(4000, "b", 6, 1), report(4001, "a", 7, 1)]), [
    "two a,b 1-4000",
  ]);
  assert.deepEqual(find(rows.slice(0, 2)), []);
  assert.deepEqual(find(rows, { lags: [{ atMs: 5, lateMs: 650 }] }), []);
  const lines = rows.flatMap(([atMs, copy, , details]): Row[] => [
    [atMs, copy, "begins", details ?? {}],
    [atMs + 5, copy, "rests"],
  ]);
  assert.deepEqual(find(lines), ["two a,b 1-2000"]);
});

test("one stray run is a violation, unless its report may just have been late or it follows a freeze", () => {
  const stray = (atMs: number) => [
    report(0, "b", 2, 1),
    report(atMs, "a", 2, 1),
    report(2000, "b", 2, 1),
  ];
  assert.deepEqual(find(stray(49)), []);
  assert.deepEqual(find(stray(50)), ["two b,a 50-2000"]);
  assert.deepEqual(find(stray(1951)), []);
  assert.deepEqual(find([[0, "a", "frozen"], ...stray(1000)]), []);
  assert.deepEqual(find([[701, "a", "woken"], ...stray(1000)]), []);
  assert.equal(find([[700, "a", "woken"], ...stray(1000)]).length, 1);
  assert.equal(find([[0, "a", "frozen"], [5, "a", "started"], ...stray(1000)]).length, 1);
});

test("handovers between runs of a job are no violation, however short its interval", () => {
  for (const ms of [200, 2000]) {
    const turns = (at: (run: number) => readonly [number, number, object?]) =>
      find([0, 1, 2, 3, 4].map((run) => report(run * ms, run % 2 ? "b" : "a", ...at(run))));
    assert.deepEqual(
      turns((run) => [run, run]),
      [],
    );
    assert.deepEqual(
      turns((run) => [run, 1, { job: `run-${run}` }]),
      [],
    );
    assert.equal(turns((run) => [1, 1, { job: `run-${run}` }]).length, 1);
    assert.equal(turns((run) => [run, 1]).length, 1);
    assert.equal(turns(() => [1, 0, { leases: false }]).length, 1);
  }
  assert.deepEqual(
    find(
      [0, 1, 2].map((run) => report(run * 2000, run % 2 ? "b" : "a", run, 0, { leases: false })),
    ),
    [],
  );
});

test("a partitioned copy cannot have taken the lock back, however often the lock's keys change", () => {
  const turns = (atMs: number, more = {}) => [
    report(0, "a", 1, 1),
    report(4000, "b", 2, 2),
    report(atMs, "a", 3, 3, more),
  ];
  const cut = (atMs: number, copy = "a"): Row => [atMs, copy, "isolated"];
  assert.deepEqual(find([...turns(6000), cut(1000)]), ["two a,b 4000-6000"]);
  assert.deepEqual(find([...turns(6000), cut(1000), [5000, "a", "connected"]]), []);
  assert.deepEqual(find([...turns(6000), cut(5000)]), []);
  // Either report may have been delayed, and a named run may have been claimed before the partition.
  assert.deepEqual(find([...turns(4049), cut(1000)]), []);
  assert.deepEqual(find([...turns(6000), cut(3951)]), []);
  assert.deepEqual(find([...turns(6000), cut(1000), cut(1000, "b")]), []);
  assert.deepEqual(find([...turns(6000, { job: "7" }), cut(1000)]), []);
});

test("a lock that is granted to two copies at once is no handover", () => {
  const rows = [1, 2, 3].flatMap((run) => [
    report(run * 200, "a", run, run),
    report(run * 200 + 1, "b", run, run),
  ]);
  assert.deepEqual(find(rows), ["two a,b 201-600"]);
});

test("a named run that two copies report is a duplicate, but the name of a recurring job is not", () => {
  const run = (atMs: number, copy: string, job: string) => report(atMs, copy, atMs, atMs, { job });
  assert.deepEqual(
    find([run(0, "a", "7"), run(3, "b", "7"), run(9, "c", "7"), run(5000, "c", "8")]),
    ["duplicate a,b,c 3-9 7"],
  );
  assert.deepEqual(
    find([run(0, "a", "backup"), run(2000, "a", "backup"), run(4000, "b", "backup")]),
    [],
  );
});

test("lag around an overlap raises the threshold by three times the lag", () => {
  const lags = [{ atMs: 1000, lateMs: 100 }];
  assert.deepEqual(
    [find(handover(1349), { lags }).length, find(handover(1350), { lags }).length],
    [0, 1],
  );
  const allowance = (atMs: number) =>
    lagAllowanceMs({ fromMs: 5000, toMs: 6000 }, [{ atMs, lateMs: 10 }]);
  assert.deepEqual([2999, 3000, 6110, 6111].map(allowance), [0, 30, 30, 0]);
});

test("lag is sampled every 50 ms, and up to 20 ms is ignored", async () => {
  const clock = createVirtualClock();
  let skewMs = 0;
  const seen: string[] = [];
  const stop = measureLag({ ...clock, now: () => clock.now() + skewMs }, (lateMs) =>
    seen.push(`${clock.now()}: ${lateMs}`),
  );
  for (const lateMs of [20, 21, 0, 70]) {
    skewMs += lateMs;
    await clock.advance(50);
  }
  stop();
  assert.deepEqual([seen, clock.pending], [["100: 21", "200: 70"], 0]);
});

test("violations are described, and blamed on the last fault of the copy that should have stopped", () => {
  const make = (kind: Violation["kind"], ...copies: string[]) => ({
    kind,
    copies,
    fromMs: 30,
    toMs: 40,
    job: "7",
  });
  assert.deepEqual(
    [
      make("two", "a", "b"),
      make("duplicate", "a", "b", "c"),
      make("oldToken", "a", "b"),
      make("oldToken", "a", "a"),
      make("none", "a"),
    ].map(describeMoment),
    [
      "a and b both work",
      'a, b and c all run job "7"',
      "a works with an older token than b",
      "a works with an older token than before",
      "no copy works, although a can reach etcd",
    ],
  );
  const faults = ["a", "b", "c", "a"].map(
    (target, index) =>
      ({ kind: "cut", target, fromMs: 10 * (index + 1), toMs: undefined }) as const,
  );
  assert.equal(causeOf(make("two", "a", "b"), faults), faults[0]);
  assert.equal(causeOf(make("two", "d", "b"), faults), faults[2]);
});
