import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { hashWallet } from "../programs.ts";
import type { Withdrawal } from "./play-refunds.ts";

interface Run {
  readonly programs: Readonly<Record<string, string>>;
  readonly seen: { readonly database: string; readonly withdrawals: readonly Withdrawal[] };
}

const runs: Run[] = readFileSync(new URL("recording.jsonl", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line));

test("the refunds were recorded on each database, with the sample wallet as it ships", () => {
  assert.deepEqual(
    runs.map(({ programs, seen }) => [seen.database, programs["wallet.mjs"]]),
    ["bolt", "postgres", "postgres with native SQL"].map((database) => [database, hashWallet()]),
    "Play the refunds again: see test/real-cluster.",
  );
});

test("each recorded withdrawal ended with the right balance", () => {
  const withdrawals = runs.flatMap(({ seen }) => seen.withdrawals);
  assert.ok(withdrawals.length > 0);
  assert.deepEqual(
    withdrawals.filter(({ isRight }) => !isRight),
    [],
  );
});

test("the guide's check gave the right advice for each recorded withdrawal", () => {
  const withdrawals = runs.flatMap(({ seen }) => seen.withdrawals);
  const isWrong = ({ advice, invoice }: Withdrawal) =>
    advice !== (invoice === "SETTLED" ? "Book" : "Refund");
  assert.deepEqual(withdrawals.filter(isWrong), []);
});
