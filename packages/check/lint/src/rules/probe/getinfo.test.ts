import assert from "node:assert/strict";
import { test } from "node:test";
import { createRuleLinter } from "../../testing/rule-linter.ts";

test("PROBE010 is silent where the output is examined, or getinfo follows a check of the state", async () => {
  const { rules, inManifest } = createRuleLinter("PROBE010");
  assert.deepEqual(await rules("lncli getinfo"), ["PROBE010"]);
  assert.deepEqual(await rules("lncli state | grep -q SERVER_ACTIVE && lncli getinfo"), []);
  assert.deepEqual(await rules("lncli getinfo | jq -e .synced_to_chain"), []);
  const [finding] = await inManifest("httpGet: {scheme: HTTPS, port: 8080, path: /v1/getinfo}");
  assert.equal(`${finding?.rule} ${finding?.severity}`, "PROBE010 error");
});
