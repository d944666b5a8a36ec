import assert from "node:assert/strict";
import { test } from "node:test";
import { buildOutage } from "../testing/timelines.ts";
import { joinOutages } from "./join-outages.ts";

const join = (...periods: (readonly [fromMs: number, toMs?: number])[]) =>
  joinOutages(periods.map(([fromMs, toMs]) => buildOutage(fromMs + 1000, toMs))).map(
    ({ fromMs, toMs = "" }) => `${fromMs}–${toMs}`,
  );

test("an instant of service does not split a long outage", () => {
  assert.deepEqual(join([0, 45_800], [45_830, 49_800]), ["0–49800"]);
  assert.deepEqual(join([0, 45_800], [45_830]), ["0–"]);
});

test("outages stay apart after a real recovery, and if every few requests succeed", () => {
  assert.deepEqual(join([0, 45_000], [47_000, 50_000]), ["0–45000", "47000–50000"]);
  assert.deepEqual(join([0, 6000], [6000, 12_000], [12_000]), ["0–6000", "6000–12000", "12000–"]);
});
