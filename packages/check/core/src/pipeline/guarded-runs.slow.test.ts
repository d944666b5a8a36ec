import assert from "node:assert/strict";
import { test } from "node:test";
import { generators } from "@leaderlab/check-formats";
import {
  applyTextEdits,
  guardedManifest,
  handoverManifest,
  soundManifest,
} from "@leaderlab/check-lint/testing";
import { type CheckReport, splitBrainMeasure } from "@leaderlab/check-model";
import { generateDefaults } from "@leaderlab/check-proxies";
import { checkFolder } from "../testing/check-folder.ts";

const check = (manifest: string, isLintOnly = true) =>
  checkFolder({ "lnd.yaml": manifest }, { isLintOnly });

function getSeconds(
  reports: readonly CheckReport[],
  name: string,
  measure = "no node for clients",
) {
  const { measures } = reports[0]?.scenarios.find(({ scenario }) => scenario === name) ?? {};
  return (measures?.find((item) => item.name === measure)?.value ?? Number.NaN) / 1000;
}

const poolDrain = "drain of one machine after another";
const lostPod = "kill of the leader's pod";

test("with the handover, only the loss of a machine costs a TTL", async () => {
  const { reports, text } = await check(handoverManifest);
  for (const name of ["crash of the leader's lnd", "new version on Kubernetes", poolDrain])
    assert.ok(getSeconds(reports, name) < 30, `${name}:\n${text}`);
  assert.ok(getSeconds(reports, lostPod) > 60, text);
  assert.match(
    text,
    /for about \d+ s after a crash, or about [12] min( 30 s)? if its machine is lost \(one run\)/,
  );
  assert.match(text, /with the watchdog's handover/);
});

test("the generated manifest passes without a finding", async () => {
  const files = { "lnd.yaml": generators.kubernetes(generateDefaults) };
  const { reports, outcome, text } = await checkFolder(files);
  assert.deepEqual([outcome, reports[0]?.findings], ["holds", []], text);
  assert.match(text, / s, even if all machines are drained in a row/);
});

test("without the handover, drains in a row cost a TTL, also under the watchdog", async () => {
  const { reports, text } = await check(guardedManifest);
  assert.ok(getSeconds(reports, poolDrain) > 60, text);
  assert.match(text, /etcd:2379 with the watchdog\s/);
  assert.doesNotMatch(text, /handover|after a crash/);
});

test("a pod that is killed after its grace period hands nothing over", async () => {
  const { reports, text } = await check(
    applyTextEdits(handoverManifest, [
      ["[bash, /scripts/watchdog.sh, lnd]", `[sh, -c, '/scripts/watchdog.sh lnd "$@"; sync', sh]`],
    ]),
  );
  assert.match(text, /START008/);
  assert.ok(getSeconds(reports, "drain of the leader's machine") > 60, text);
});

test("a TTL that the watchdog refuses is one error, and fails no other scenario", async () => {
  const ttl = "- --cluster.leader-session-ttl=5\n            - --bitcoin.signet";
  const { mistakes, text } = await check(
    applyTextEdits(handoverManifest, [["- --bitcoin.signet", ttl]]),
  );
  assert.deepEqual(mistakes, ["error ROUTE003 lnd.yaml"]);
  assert.doesNotMatch(text, /no pod ever became ready/);
});

test("the advice for a rollout waits for no TTL if the nodes hand over", async () => {
  const toRolling = (manifest: string) =>
    applyTextEdits(manifest, [["  updateStrategy: {type: OnDelete}\n", ""]]);
  const toDeployment = (manifest: string) =>
    applyTextEdits(toRolling(manifest), [
      ["StatefulSet", "Deployment"],
      ["podManagementPolicy: Parallel", "strategy: {rollingUpdate: {maxUnavailable: 2}}"],
    ]);
  for (const [rule, edit] of [
    ["ROLLOUT003", toRolling],
    ["ROLLOUT003", toDeployment],
  ] as const)
    for (const manifest of [guardedManifest, handoverManifest]) {
      const { reports, text } = await check(edit(manifest));
      const { advice } =
        reports[0]?.findings.find((item) => item.rule === rule) ?? assert.fail(text);
      assert.equal(advice.includes("session TTL"), manifest === guardedManifest, advice);
    }
});

test("probes are run through failovers with the node's watchdog", async () => {
  const getSplitBrain = (reports: readonly CheckReport[]) =>
    Math.max(
      ...["SIGSTOP", "partition", "etcd outage"].map((name) =>
        getSeconds(reports, name, splitBrainMeasure),
      ),
    );
  const unguarded = await check(soundManifest, false);
  assert.ok(getSplitBrain(unguarded.reports) > 1, unguarded.text);
  assert.match(unguarded.text, /In a run with no watchdog/);
  for (const manifest of [guardedManifest, handoverManifest]) {
    const { reports, mistakes, text } = await check(manifest, false);
    assert.deepEqual(mistakes, [], text);
    assert.ok(getSplitBrain(reports) <= 0.5, text);
    assert.match(text, /In a run with the watchdog/);
  }
});
