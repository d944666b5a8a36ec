import assert from "node:assert/strict";
import { test } from "node:test";
import { createLeaseIds } from "./lease-ids.ts";

test("ids begin with the member's id and the time, without a sign, and increase", () => {
  const next = createLeaseIds({ memberId: 0xce43ac72f18eefen, startMs: 0x19b_4567_89ab });
  assert.equal(next(), 0x6efe_9b_4567_89ab_01n);
  assert.equal(next(), 0x6efe_9b_4567_89ab_02n);
  for (let count = 2; count < 256; count += 1) next();
  assert.equal(next(), 0x6efe_9b_4567_89ac_01n, "the count continues in the time");
});
