import assert from "node:assert/strict";
import { test } from "node:test";
import { type NodeStateChange, RunRecord } from "./run-record.ts";

const at = (atMs: number, state: NodeStateChange["state"], isReady = false) => ({
  atMs,
  state,
  isReady,
  shouldGetTraffic: state === "SERVER_ACTIVE",
});

test("a record keeps only changes, and the last one of each moment", () => {
  const record = new RunRecord();
  const moments = [at(0, "down"), at(1, "down"), at(2, "LOCKED"), at(2, "UNLOCKED"), at(3, "down")];
  for (const moment of moments) record.note("a", moment);
  assert.deepEqual(record.history("a"), [at(0, "down"), at(2, "UNLOCKED"), at(3, "down")]);
});

test("times with several ready nodes and with none are counted within the period only", () => {
  const record = new RunRecord();
  record.note("a", at(10, "SERVER_ACTIVE", true));
  record.note("b", at(30, "SERVER_ACTIVE", true));
  record.note("a", at(70, "down"));
  record.note("b", at(80, "SERVER_ACTIVE"));
  const spans = (fromMs: number, toMs: number) =>
    record.spans(fromMs, toMs, ({ isReady }) => isReady);
  assert.deepEqual(spans(0, 100), { severalMs: 40, noneMs: 30 });
  assert.deepEqual(spans(5, 50), { severalMs: 20, noneMs: 5 });
});
