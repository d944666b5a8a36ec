import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "../../analysis/judge-file.ts";

const helper = `wait_lnd() {
  for i in 1 2; do lncli state | grep -q SERVER_ACTIVE && return 0; sleep 1; done
  return 1
}`;

test("a script that ignores the failure of its wait goes on without a leader", async () => {
  for (const [call, rules] of [
    ["wait_lnd || true", ["PROBE013"]],
    ["if ! wait_lnd; then echo late; fi", ["PROBE013"]],
    ["wait_lnd || exit 1", []],
    ["if ! wait_lnd; then echo late; exit 1; fi", []],
  ] as const) {
    const text = `#!/bin/sh\nset -e\n${helper}\n${call}\nlncli newaddress p2wkh\n`;
    const { findings, judged } = await judgeFile({ file: "a.sh", text }, { contract: "serving" });
    assert.deepEqual([findings.map(({ rule }) => rule), judged], [rules, 1], call);
  }
});
