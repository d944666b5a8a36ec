import assert from "node:assert/strict";
import { test } from "node:test";
import { checkManifest, findDifferences, predict } from "./predict.ts";
import { readProbeRuns } from "./recordings.ts";
import { renderCluster } from "./render-cluster.ts";

for (const run of readProbeRuns()) {
  test(`check predicts when the probe "${run.name}" notices a frozen lnd, and whether it leaves zombies`, async () => {
    const report = await checkManifest(renderCluster(run));
    const { unreadyAfterSeconds } = run;
    assert.deepEqual(findDifferences({ unreadyAfterSeconds }, predict(report)), []);
    // A client that outlives its shell becomes a zombie only when it ends, which curl never does.
    const rules = report.findings.map(({ rule }) => rule);
    if (run.zombies > 0) assert.ok(rules.includes("PROBE017") || rules.includes("PROBE025"));
    else assert.ok(!rules.includes("PROBE025"));
  });
}
