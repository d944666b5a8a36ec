import assert from "node:assert/strict";
import { test } from "node:test";
import type { RuleId } from "../model/rule-id.ts";
import { type Slip, wiredManifest, withSlips } from "../testing/wired-clusters.ts";
import { readSettings } from "./check-settings.ts";
import { checkFile } from "./project/check-paths.ts";

async function listAnswers(slip: Slip, ignore: readonly RuleId[] = []) {
  const { survivals = [] } = await checkFile(
    { file: "lnd.yaml", text: withSlips(wiredManifest, [slip]) },
    readSettings("checkFile", { isLintOnly: true, ignore }),
  );
  return survivals.flatMap(({ answers }) => answers.map(({ holds, detail }) => holds || detail));
}

const slips = [
  ["PROBE002", [" | grep -q SERVER_ACTIVE", ""]],
  ["PROBE015", [/ +readinessProbe:.*?timeoutSeconds: 5\n/s.exec(wiredManifest)?.[0] ?? "?", ""]],
  ["ROLLOUT006", ["spec: {selector", "spec: {publishNotReadyAddresses: true, selector"]],
] as const;

for (const [rule, slip] of slips) {
  test(`a cluster whose standbys get traffic survives nothing: ${rule}`, async () => {
    const detail = "clients also reach standbys, which cannot serve them";
    assert.deepEqual(await listAnswers(slip), [detail, detail, detail]);
  });
}

test("traffic to standbys that the user has accepted does not count", async () => {
  for (const [rule, slip] of [slips[0], slips[2]])
    assert.deepEqual(await listAnswers(slip, [rule]), [true, true, true]);
});
