import assert from "node:assert/strict";
import { test } from "node:test";
import { createRuleLinter, curl } from "../../testing/rule-linter.ts";

test("PROBE005 is silent where the pattern allows UNLOCKED on purpose, or matches the whole word", async () => {
  const { rules } = createRuleLinter("PROBE005");
  assert.ok((await rules("lncli state | grep -q LOCKED && lncli unlock")).includes("PROBE005"));
  for (const script of [
    "lncli state | grep -qw LOCKED",
    "lncli state | grep -q '\"LOCKED\"'",
    "lncli state | grep -qE 'LOCKED|UNLOCKED'",
    `${curl} | jq -r .state | grep -qx LOCKED`,
  ]) {
    assert.ok(!(await rules(script, { contract: "leader" })).includes("PROBE005"), script);
  }
});

test("PROBE005 accepts a match of UNLOCKED in a probe that also passes on a serving node", async () => {
  const { rules } = createRuleLinter("PROBE005");
  const script = "lncli state | grep -qE 'NON_EXISTING|LOCKED|ACTIVE'";
  assert.deepEqual(await rules(script, { contract: "leader" }), []);
  assert.deepEqual(await rules(script), []);
  const isAlive = "lncli state | grep -qE 'WAITING|NON_EXISTING|LOCKED|ACTIVE'";
  assert.deepEqual(await rules(isAlive, { role: "liveness" }), []);
  assert.deepEqual(await rules(isAlive, { role: "startup" }), []);
  assert.deepEqual(await rules("lncli state | grep -q LOCKED", { contract: "leader" }), [
    "PROBE005",
  ]);
});
