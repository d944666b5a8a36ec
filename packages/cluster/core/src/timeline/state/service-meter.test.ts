import assert from "node:assert/strict";
import { test } from "node:test";
import type { EventBody, TimelineEvent } from "../timeline-event.ts";
import { measureService } from "./service-meter.ts";

const added = { kind: "invoiceAdded", target: "lnd-1" } as const;
const failed = { kind: "invoiceFailed", target: "lnd-1", reason: "refused" } as const;

/** Events by their second. */
type Script = Readonly<Record<number, EventBody>>;

const eventsOf = (script: Script): TimelineEvent[] =>
  Object.entries(script).map(([second, body], index) => {
    return { ...body, seq: index + 1, atMs: Number(second) * 1000, unixMs: 0 };
  });

const outagesOf = (script: Script) =>
  measureService(eventsOf(script)).outages.map(({ fromMs, failedMs, toMs }) => [
    fromMs,
    failedMs,
    toMs,
  ]);

test("an outage lasts from success to success, and is felt from the first invoice that hangs", () => {
  const script = { 1: added, 7: { ...failed, hungMs: 5000 }, 8: failed, 9: added, 60: added };
  assert.deepEqual(outagesOf(script), [[1000, 2000, 9000]]);
  const meter = measureService(eventsOf(script));
  const felt = [1999, 2000, 8999, 9000].map((atMs) => meter.at(atMs) !== undefined);
  assert.deepEqual(felt, [false, true, true, false]);
  assert.deepEqual(
    meter.until(5000).map(({ toMs }) => toMs),
    [undefined],
  );
});

test("an invoice that hangs and then succeeds is an outage too", () => {
  assert.deepEqual(outagesOf({ 1: added, 6: { ...added, hungMs: 4000 } }), [[1000, 2000, 6000]]);
});

test("a new cluster may need a moment, but one that never serves has an outage", () => {
  assert.deepEqual(outagesOf({ 1: failed, 9: failed, 11: added }), []);
  assert.deepEqual(outagesOf({ 1: failed, 21: failed }), [[1000, 1000, undefined]]);
});

test("time in which no invoice was tried does not count", () => {
  const script = { 1: added, 2: { kind: "invoicesPaused" }, 50: failed, 51: added } as const;
  assert.deepEqual(outagesOf(script), [[50_000, 50_000, 51_000]]);
});
