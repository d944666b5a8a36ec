import assert from "node:assert/strict";
import { test } from "node:test";
import { createRuleLinter } from "../../testing/rule-linter.ts";

test("PROBE009 is about sleeping for longer than the limit", async () => {
  const { rules } = createRuleLinter("PROBE009");
  assert.deepEqual(await rules("sleep 2; lncli state | grep -q SERVER_ACTIVE"), ["PROBE009"]);
  assert.deepEqual(await rules("sleep 0.1; lncli state | grep -q SERVER_ACTIVE"), []);
});
