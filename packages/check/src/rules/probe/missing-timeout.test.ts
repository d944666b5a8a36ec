import assert from "node:assert/strict";
import { test } from "node:test";
import { createRuleLinter, curl } from "../../testing/rule-linter.ts";

const serves = "lncli state | grep -q SERVER_ACTIVE";

test("PROBE017 notes a client without a time limit, once a file", async () => {
  const { inManifest } = createRuleLinter("PROBE017");
  const notes = async (script: string) => {
    const probe = `exec: {command: [sh, -c, "${script}"]}`;
    return (await inManifest(probe, { more: [`livenessProbe: {${probe}}`] })).length;
  };
  assert.deepEqual([await notes(serves), await notes(`${curl} -m 1`)], [1, 0]);
});
