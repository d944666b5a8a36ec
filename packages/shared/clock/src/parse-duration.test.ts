import assert from "node:assert/strict";
import { test } from "node:test";
import { type Duration, parseDuration, toMilliseconds } from "./parse-duration.ts";

test("a duration is a sum of numbers with units", () => {
  const expected = {
    "5ms": 5,
    "1.1s": 1100,
    "1h2m3s4ms": 3_723_004,
    "30s1m": 90_000,
    ".5s": 500,
    "5.s": 5000,
    "+2m": 120_000,
    "1500us": 1.5,
    "1µs1μs": 0.002,
    "1ns": 0.000_001,
    "0": 0,
    "-0s": 0,
    "9000000h": 32_400_000_000_000,
  };
  for (const [text, ms] of Object.entries(expected)) assert.equal(parseDuration(text), ms, text);
});

test("text without a unit, with an unknown one or with a negative value is not a duration", () => {
  const invalid = ["", "+", "5", "00", "s", ".s", "-1s", "1d", "1S", "1s ", " 1s", "1m30", "1e3s"];
  for (const text of [...invalid, "1m-1s", "1min", `${"9".repeat(400)}h`]) {
    assert.equal(parseDuration(text), undefined, text);
  }
});

test("an argument is milliseconds or text, and its error names the argument", () => {
  assert.deepEqual(
    [0, 1.5, "30s"].map((duration) => toMilliseconds(duration, "ttl")),
    [0, 1.5, 30_000],
  );
  assert.throws(() => toMilliseconds("30", "ttl"), {
    name: "RangeError",
    message: 'ttl: "30" is not a duration. Pass milliseconds, or text such as "30s" or "1m30s".',
  });
  for (const value of [-1, Number.NaN, Number.POSITIVE_INFINITY, undefined, null, true, [5], 5n]) {
    assert.throws(() => toMilliseconds(value as Duration, "ttl"), /ttl: .* is not a duration/);
  }
});
