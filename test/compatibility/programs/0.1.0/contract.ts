import assert from "node:assert/strict";
import { test } from "node:test";
import { lncli } from "@leaderlab/cli/lncli";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import {
  breaks,
  ContractError,
  casesOf,
  checkCommand,
  checkFile,
  checkUrl,
  conclusionOf,
  fileKinds,
  fixFile,
  formatReports,
  kubernetesTimings,
  lintFile,
  nearRules,
  outcomeOf,
  overallOutcome,
  probeContract,
  probeOverTime,
  proxyContract,
  ruleIdOf,
  ruleLines,
  SourceError,
  withDuplicateIds,
} from "@leaderlab/contract";
import { startHeldLab } from "@leaderlab/contract/lab";
import * as lint from "@leaderlab/contract/lint";

const settings = {
  clock: createRealClock(),
  random: createSystemRandom(),
  lncli,
  hasNoScenarios: true,
  timeoutMs: 60_000,
};
const serving = { contract: "serving" } as const;
const good = "lncli state | grep -q SERVER_ACTIVE";
const bad = {
  file: "probe.sh",
  text: "#!/bin/sh\nlncli state | jq -r .State | grep -qx SERVER_ACTIVE\n",
};

for (const [name, api] of Object.entries({
  contract: { lintFile, fixFile },
  "contract/lint": lint,
})) {
  test(`${name} lints and fixes a file synchronously`, () => {
    assert.ok(api.lintFile(bad, serving).findings.some(({ rule }) => rule === "PROBE001"));
    const { text, mended } = api.fixFile(bad, serving);
    assert.notEqual(mended.length, 0);
    assert.deepEqual(api.lintFile({ ...bad, text }, serving).findings, []);
    assert.throws(() => api.lintFile(bad, { ...serving, kind: "none" }), SourceError);
  });
}

test("a file kind lints and rewrites by itself", () => {
  const kind = fileKinds.find((candidate) => candidate.recognises(bad));
  assert.ok(kind?.lint(bad, serving).findings.some(({ rule }) => rule === "PROBE001"));
  assert.ok(Array.isArray(kind?.rewrites?.(bad, serving)));
});

test("commands, URLs and files are checked and reported", async () => {
  const [passed, failed] = [await checkCommand(good, settings), await checkFile(bad, settings)];
  assert.deepEqual([outcomeOf(passed), overallOutcome([passed, failed])], ["holds", "broken"]);
  assert.equal(
    outcomeOf(await checkUrl("https://localhost:8080/v1/state", { ...settings, timeoutMs: 1000 })),
    "broken",
  );
  assert.equal(JSON.parse(formatReports([failed], "json")).schemaVersion, 1);
  assert.ok(casesOf(failed).length > 1 && conclusionOf(failed) !== conclusionOf(passed));
  assert.equal(withDuplicateIds([failed], [bad]).length, 1);
  assert.ok(failed.tables.some(({ rows }) => rows.some(breaks)));
  const action = { kind: "exec", command: ["sh", "-c", good] } as const;
  const [table] = passed.tables;
  assert.ok(table);
  const probes = [{ name: table.probe, role: table.role, action, timings: kubernetesTimings }];
  const verdicts = await probeOverTime({ name: "lnd", probes }, { ...serving, tables: [table] });
  assert.notEqual(verdicts.length, 0);
});

test("contracts consist of cases that reject a wrong subject", async () => {
  const [rules] = probeContract({ lncli }).cases;
  await rules?.run({ command: good });
  await assert.rejects(async () => rules?.run({ command: bad.text }), ContractError);
  const [scenario] = proxyContract().cases;
  await assert.rejects(async () => scenario?.run({ config: bad }));
});

test("rules are looked up", () => {
  assert.equal(ruleIdOf("probe001"), "PROBE001");
  assert.ok(nearRules("PROBE").includes("PROBE001") && ruleLines("PROBE001").length > 1);
});

test("a held node changes state", async () => {
  await using lab = await startHeldLab({ clock: settings.clock, random: settings.random });
  const node = await lab.hold("LOCKED");
  await node.turn("SERVER_ACTIVE");
  assert.equal(node.state, "SERVER_ACTIVE");
});
