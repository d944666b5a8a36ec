import assert from "node:assert/strict";
import { test } from "node:test";
import { exec } from "../../testing/advice/deployments.ts";
import { createRuleLinter, curl } from "../../testing/rule-linter.ts";

const { lint, inManifest } = createRuleLinter("PROBE021");
const isActive = `'.state == "SERVER_ACTIVE"'`;

test("PROBE021 warns about jq 1.6 where its exit code on empty input decides", async () => {
  for (const [script, isWarned] of [
    [`${curl} | jq -e ${isActive}`, true],
    [`lncli state | jq --exit-status ${isActive} || exit 1`, true],
    [`s=$(${curl}); echo "$s" | jq -re --arg want SERVER_ACTIVE '.state == $want'`, true],
    [`${curl} >/tmp/state; jq -e ${isActive} /tmp/state`, true],
    [`until ${curl} | jq -e ${isActive}; do sleep 1; done`, true],
    [`#!/bin/bash\nset -o pipefail; ${curl} | jq -e ${isActive}`, false],
    [`s=$(${curl}) && echo "$s" | jq -e ${isActive}`, false],
    [`${curl} | jq -er .state | grep -qx SERVER_ACTIVE`, false],
    [`${curl} | jq -se '.[0].state == "SERVER_ACTIVE"'`, false],
  ] as const) {
    const { findings } = await lint(script, {
      role: script.startsWith("until") ? "waiter" : "readiness",
    });
    assert.deepEqual(
      findings.map(({ severity }) => severity),
      isWarned ? ["warning"] : [],
      script,
    );
  }
});

test("PROBE021 trusts the jq of lnd's recent images", async () => {
  const count = async (image: string) =>
    (await inManifest(exec(`lncli state | jq -e ${isActive}`), { image })).length;
  assert.equal(await count("lightninglabs/lnd:v0.20.0-beta"), 0);
  assert.equal(await count("example/lnd:v0.20.0-beta"), 1);
});
