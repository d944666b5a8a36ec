import assert from "node:assert/strict";
import { test } from "node:test";
import { createRuleLinter, curl } from "../../testing/rule-linter.ts";

test("PROBE008 is about lncli's spaces, none, one or two", async () => {
  const { lint, rules } = createRuleLinter("PROBE008");
  for (const pattern of [
    '"state":"SERVER_ACTIVE"',
    '"state": "SERVER_ACTIVE"',
    '"state":  "SERVER_ACTIVE"',
  ]) {
    const script = `lncli state | grep -q '${pattern}'`;
    const [finding, ...others] = (await lint(script)).findings;
    assert.deepEqual([finding?.rule, others.length], ["PROBE008", 0], script);
    const { column = 0, endColumn = 0 } = finding?.position ?? {};
    const fixed =
      script.slice(0, column - 1) + finding?.edits?.[0]?.text + script.slice(endColumn - 1);
    assert.equal(fixed, `lncli state | grep -q '"state": *"SERVER_ACTIVE"'`);
  }
  assert.deepEqual(await rules(`${curl} | grep -q '"state":"SERVER_ACTIVE"'`), []);
});
