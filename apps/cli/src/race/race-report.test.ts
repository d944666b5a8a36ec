import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { findAdvice } from "@leaderlab/race/run";
import {
  describeAbortedRace,
  type FinishedRace,
  renderRace,
  renderRaceJson,
} from "./race-report.ts";

const cut = { kind: "cut", target: "a", fromMs: 2000, toMs: 8000, effect: "confirmed" } as const;
const overlap = { kind: "two", copies: ["a", "b"], fromMs: 3000, toMs: 13_250 } as const;
const evidence = {
  confirmedFaults: 1,
  handovers: 3,
  namedJobs: 0,
  untestedFaults: [],
  missing: [],
};

function finished(
  result: Partial<FinishedRace["result"]>,
  smallest?: FinishedRace["smallest"],
): FinishedRace {
  const times = { ranMs: 200_000, ttlMs: 3000, lateMs: 9999, longestGapMs: 8000 };
  const passed = {
    verdict: "pass" as const,
    evidence,
    moments: [],
    faults: [cut],
    plan: [],
    events: [],
  };
  const rest = { seed: 7, copies: 2, smallest, warnings: [], repeatCommand: "race -- w" };
  return { ...rest, result: { ...times, ...passed, ...result } };
}

const lines = (race: FinishedRace) => renderRace(race).trimEnd().split("\n");

test("a pass states what was exercised and what was not", () => {
  const [head, exercised, , tested, ...rest] = lines(finished({}));
  assert.deepEqual(
    [head, exercised, tested, rest.length],
    [
      "2 copies for 200.0 s, 1 fault, TTL 3 s, seed 7",
      "Pass: 1 fault, each seen to take effect; 3 handovers.",
      "Tested: partition.",
      1,
    ],
  );
  const partial = lines(
    finished({
      faults: [cut, { ...cut, kind: "kill", effect: "unfinished" }],
      evidence: { ...evidence, namedJobs: 2, untestedFaults: ["kill"] },
    }),
  );
  assert.equal(
    partial[1],
    "Pass: 1 of 2 faults seen to take effect; 3 handovers; 2 named jobs, each run once.",
  );
  assert.equal(partial[3], "Tested: partition. Not tested: kill.");
});

test("an inconclusive race says what was missing, and a busy machine is reported in both formats", () => {
  const race = finished({
    verdict: "inconclusive",
    evidence: { ...evidence, missing: ["Wait."] },
    lateMs: 10_000,
  });
  assert.match(
    renderRace(race),
    /seed 7\nInconclusive: Wait\.\nWarning: This machine was busy.*\n$/,
  );
  const json = JSON.parse(renderRaceJson(race));
  assert.deepEqual(
    [json.verdict, json.evidence.missing, json.machineBusy],
    ["inconclusive", ["Wait."], true],
  );
  assert.match(json.warnings[0], /busy/);
  assert.deepEqual(Object.keys(describeAbortedRace(7, 2, "Wait.")), Object.keys(json));
});

test("each violation is listed with its cause", () => {
  const moments = [{ ...overlap, kind: "none", fromMs: 1000, toMs: 1500 } as const, overlap];
  assert.deepEqual(lines(finished({ verdict: "fail", moments })).slice(1, 4), [
    "Fail: 2 violations, with 1 fault injected.",
    "  1.0 s  no copy works, although a and b can reach etcd, for 0.50 s  no fault before it",
    "  3.0 s  a and b both work, for 10.25 s                              a was partitioned from etcd at 2.0 s",
  ]);
  assert.match(
    lines(finished({ verdict: "fail", moments: Array(51).fill(overlap) })).at(-5) ?? "",
    /and 1 more/,
  );
});

test("the JSON keeps every field of version 1", () => {
  const json = JSON.parse(renderRaceJson(finished({ verdict: "fail", moments: [overlap] })));
  const { verdict, evidence, machineBusy, warnings, ...original } = json;
  assert.deepEqual(original, {
    version: 1,
    status: "fail",
    seed: 7,
    copies: 2,
    ranMs: 200_000,
    ttlMs: 3000,
    moments: [{ ...overlap, cause: cut, advice: findAdvice(overlap, cut) }],
    faults: [cut],
    fewestFaults: null,
  });
});

test("a race that an earlier release reported renders to the same JSON, plus new fields", () => {
  const path = "../../../../test/data/leaderlab-with-etcd-members/reports/race.json";
  const stored = JSON.parse(readFileSync(new URL(path, import.meta.url), "utf8"));
  const { seed, ranMs, ttlMs, faults } = stored;
  const moments = stored.moments.map((moment: object) => ({ ...moment, cause: undefined }));
  const race = { ...finished({ verdict: "fail", ranMs, ttlMs, faults, moments }), seed };
  const json = JSON.parse(renderRaceJson(race));
  for (const moment of json.moments) delete moment.advice;
  assert.deepEqual({ ...json, ...stored }, json);
});

test("faults are called sufficient only after a rerun", () => {
  for (const [count, isTried, end] of [
    [0, true, "It takes no fault at all."],
    [1, true, "One fault is enough: partition"],
    [2, true, "2 faults are enough: partition, partition"],
    [1, false, "The faults before it (not confirmed by a rerun): partition"],
  ] as const) {
    const plan = Array(count).fill({ kind: "cut", afterMs: 0, lastsMs: 1 });
    const race = finished({ verdict: "fail", moments: [overlap] }, { plan, isTried });
    assert.ok(renderRace(race).endsWith(`.\n${end}\nTo repeat:\n  race -- w\n`), renderRace(race));
    assert.deepEqual(
      JSON.parse(renderRaceJson(race)).fewestFaults,
      isTried ? Array(count).fill("cut") : null,
    );
  }
});

test("an overlap after a freeze is explained, and accepted overlaps are listed", () => {
  const afterFreeze = { ...overlap, kind: "afterFreeze" } as const;
  assert.match(
    renderRace(finished({ verdict: "fail", moments: [afterFreeze] })),
    /both work after a wakes up.*\n.*client-go.*\nFix: Only fencing.*Pass --allow-freeze-overlap/,
  );
  assert.match(
    renderRace(finished({ evidence: { ...evidence, acceptedOverlaps: [afterFreeze] } })),
    /^Apart from the accepted overlaps, .*^Accepted: a and b both work after a wakes up, for 10\.25 s/ms,
  );
});

test("each fix is printed once", () => {
  const moments = [overlap, { ...overlap, fromMs: 4000 }];
  const [cause, fix, ...rest] = lines(finished({ verdict: "fail", moments })).slice(4);
  assert.match(cause ?? "", /^Likely cause at 3\.0 s: a keeps working until it hears/);
  assert.match(fix ?? "", /^Fix: Count the TTL on your own clock/);
  assert.deepEqual(rest, ["To repeat:", "  race -- w"]);
});

test("a bug that needs no fault is not blamed on one", () => {
  const slow = { kind: "slow", target: undefined, fromMs: 0, toMs: 1200 } as const;
  const atStart = { kind: "slow", isAtStart: true, afterMs: 0, lastsMs: 1000 } as const;
  const plan = [atStart, { kind: "cut", afterMs: 0, lastsMs: 1 } as const];
  const blame = (startsMs: readonly number[], smallest?: FinishedRace["smallest"]) => {
    const moments = startsMs.map((fromMs) => ({ ...overlap, fromMs }));
    const race = finished({ verdict: "fail", moments, plan, faults: [slow, cut] }, smallest);
    return JSON.parse(renderRaceJson(race)).moments.map(
      ({ cause }: { cause: { kind: string } | null }) => cause?.kind ?? "none",
    );
  };
  assert.deepEqual(blame([3000], { plan: [], isTried: true }), ["none"]);
  assert.deepEqual(blame([1500, 3000]), ["none", "none"]);
  assert.deepEqual(blame([500, 3000]), ["none", "cut"]);
  assert.deepEqual(blame([500, 3000], { plan: [atStart], isTried: true }), ["slow", "cut"]);
});

test("a write that fencing has stopped is listed, with what it relies on", () => {
  const acceptedOverlaps = [{ ...overlap, kind: "oldToken" } as const];
  assert.match(
    renderRace(finished({ evidence: { ...evidence, acceptedOverlaps } })),
    /^Accepted: a was fenced off by b's newer token at 3\.0 s.*\n.*only if your real database/m,
  );
});

test("a measured TTL is stated", () => {
  const measured = { ttlMs: 6500, evidence: { ...evidence, measuredTtlMs: 6500 } };
  assert.match(renderRace(finished(measured)), /^The TTL is measured: a standby took over 6\.5 s/m);
});

test("a pass presents the allowed gap as a limit, and names skipped faults as --faults does", () => {
  const skippedFaults = [{ name: "restart", reason: "needs control of the server" }];
  const report = renderRace(finished({ evidence: { ...evidence, skippedFaults } }));
  assert.match(report, /the limit of 8\.0 s \(--gap\)/);
  assert.match(report, /needs control of the server: etcdDown\.$/m);
});

test("a closed connection is not said to end the lock, which may be a key with a TTL", () => {
  for (const kind of ["halfOpen", "reset"] as const) {
    const advice = findAdvice(overlap, { ...cut, kind }, "127.0.0.1:6379");
    assert.match(advice?.likelyCause ?? "", /was closed, and meanwhile another copy gets the lock/);
    assert.match(advice?.usualFix ?? "", /timeout.*its connection.*otherwise.*TTL/);
  }
});

test("on a busy machine, a pass and a failure both say that they count", () => {
  const passed = renderRace(finished({ lateMs: 10_000 }));
  assert.match(passed, /^This machine was busy, but the pass counts, and you need not run/m);
  assert.doesNotMatch(passed, /Warning/);
  const failed = finished({ verdict: "fail", moments: [overlap], lateMs: 10_000 });
  assert.match(renderRace(failed), /^Warning: This machine was busy\..* so they count/m);
});

test("a command with masked secrets says what to fill in", () => {
  const race = { ...finished({ verdict: "fail", moments: [overlap] }), repeatCommand: "w '***'" };
  assert.match(renderRace(race), /^To repeat, with your secrets in place of \*\*\*:$/m);
});

test("a narrow terminal gets each cause on its own line, and the whole command", () => {
  const repeatCommand = `race --${" word".repeat(20)}`;
  const race = { ...finished({ verdict: "fail", moments: [overlap] }), repeatCommand };
  const text = renderRace(race, 60);
  assert.match(text, /both work, for 10\.25 s\n {9}a was partitioned/);
  assert.deepEqual(
    text.split("\n").filter((line) => line.length > 60),
    [`  ${repeatCommand}`],
  );
});
