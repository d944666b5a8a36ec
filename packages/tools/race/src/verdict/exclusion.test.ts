import assert from "node:assert/strict";
import { test } from "node:test";
import type { RaceFaultKind } from "../model/race-fault.ts";
import { type Row, toEvents } from "../testing/events.ts";
import { judgeRace } from "./judge-race.ts";
import type { Lag } from "./lag.ts";

/** Reports a run every 1.5 s from `fromMs` to `toMs`, in the term with this token. */
function runs(copy: string, token: number, fromMs: number, toMs: number, isFenced = true): Row[] {
  return Array.from({ length: (toMs - fromMs) / 1500 + 1 }, (_, index) => [
    fromMs + 1500 * index,
    copy,
    "seen",
    { at: [token, token], ...(isFenced && { token }) },
  ]);
}

/** Judges a race of 20 s, in which one fault hits `a` from 10 s to 16 s. */
function judge(kind: RaceFaultKind, rows: readonly (readonly Row[])[], lags: readonly Lag[] = []) {
  const fault = { kind, target: "a", fromMs: 10_000, toMs: 16_000 };
  const { verdict, evidence } = judgeRace({
    events: toEvents(rows.flat()),
    faults: [{ ...fault, isAtStart: false, completed: true, sawTraffic: true }],
    kinds: [kind],
    requiresAllKinds: true,
    stopReason: "finished",
    ranMs: 20_000,
    ttlMs: 3000,
    periodMs: 1500,
    longestGapMs: 11_000,
    lags,
    isTruncated: false,
    rejectedReport: undefined,
  });
  return `${verdict}: ${evidence.missing.join("\n")}`;
}

test("a late run that is accepted does not make a periodic job's copies take turns", () => {
  const fenced = [runs("a", 1, 0, 13_500), runs("b", 2, 13_000, 19_000)];
  assert.equal(judge("cut", fenced), "pass: ");
  const revoked: Row[][] = [
    runs("a", 1, 0, 9000, false),
    [[10_000, "a", "deposed"]],
    runs("b", 2, 10_200, 19_200, false),
    runs("a", 2, 10_500, 10_500, false),
  ];
  assert.equal(judge("revoke", revoked), "pass: ");
});

test("a lock that is lost without a fault does not pass because fencing makes up for it", () => {
  const rows = [runs("b", 1, 0, 6000), runs("a", 2, 5000, 9500), runs("b", 3, 13_000, 19_000)];
  assert.match(judge("cut", rows), /^inconclusive: Only fencing stopped b at 6\.0 s/);
  assert.equal(judge("cut", rows, [{ atMs: 4900, lateMs: 3000 }]), "pass: ");
});
