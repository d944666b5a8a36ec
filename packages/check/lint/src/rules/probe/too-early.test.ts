import assert from "node:assert/strict";
import { test } from "node:test";
import { createRuleLinter, curl } from "../../testing/rule-linter.ts";

test("PROBE012 depends on the contract", async () => {
  const { rules } = createRuleLinter("PROBE012");
  const script = `${curl} | jq -r .state | grep -qxE 'NON_EXISTING|LOCKED|UNLOCKED|RPC_ACTIVE|SERVER_ACTIVE'`;
  assert.deepEqual(await rules(script), ["PROBE012"]);
  assert.deepEqual(await rules(script, { contract: "leader" }), []);
});
