import assert from "node:assert/strict";
import { test } from "node:test";
import { formatRoundedSeconds, formatSeconds } from "./format-duration.ts";

test("formatSeconds pads or rounds only when given a number of decimals", () => {
  assert.equal(formatSeconds(90_000), "90 s");
  assert.equal(formatSeconds(1234), "1.234 s");
  assert.equal(formatSeconds(2000, 1), "2.0 s");
  assert.equal(formatSeconds(1500, 0), "2 s");
});

test("formatRoundedSeconds drops trailing zeros", () => {
  assert.equal(formatRoundedSeconds(2049, 1), "2 s");
  assert.equal(formatRoundedSeconds(2051, 1), "2.1 s");
  assert.equal(formatRoundedSeconds(100, 3), "0.1 s");
});
