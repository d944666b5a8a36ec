import assert from "node:assert/strict";
import { test } from "node:test";
import { describeChainLimit } from "./chain-limit.ts";

test("a short chain gets no hint, unless periodic mining fills it within three days", () => {
  assert.equal(describeChainLimit(24_999, undefined, 1), undefined);
  assert.equal(describeChainLimit(100, 10_000, 1), undefined);
  assert.match(describeChainLimit(100, 1000, 1) ?? "", /in about 28 hours.*--mine-every/);
});

test("a long chain's hint says how far the limit is, at the speed of the lab's clock", () => {
  for (const [height, everyMs, speed, expected] of [
    [25_000, undefined, 1, /is 74,999 short of its limit of 100,000 blocks.*up --fresh/],
    [25_000, 10_000, 1, /in about 9 days/],
    [25_000, 10_000, 0, /in about 9 days/],
    [25_000, 10_000, 10, /in about 21 hours/],
    [99_998, 10_000, 1, /in about 1 minute,/],
    [99_999, 10_000, 1, /has reached its limit/],
  ] as const)
    assert.match(describeChainLimit(height, everyMs, speed) ?? "", expected);
});
