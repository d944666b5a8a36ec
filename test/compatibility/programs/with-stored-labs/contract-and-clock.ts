import assert from "node:assert/strict";
import { mkdtempSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { checkPaths, manifestContract, outcomeOf } from "@leaderlab/check";
import { isBlank, isSkipped, proposeRewrites } from "@leaderlab/check/lint";
import {
  AsyncQueue,
  createRealClock,
  createSystemRandom,
  formatRoundedSeconds,
  formatSeconds,
  nextTurn,
  Wakeup,
} from "@leaderlab/clock";
import {
  createBackendLinks,
  explainSplitBrainOutage,
  splitBrainOutageMs,
} from "@leaderlab/cluster";
import { startEtcd } from "@leaderlab/etcd-server";

test("a folder is checked, and a rewrite is proposed", async () => {
  const folder = mkdtempSync("probes-");
  const text = "#!/bin/sh\nlncli state | jq -r .State | grep -qx SERVER_ACTIVE\n";
  writeFileSync(join(folder, "probe.sh"), text);
  const reports = await checkPaths([folder], { isLintOnly: true });
  assert.deepEqual(
    reports.map((report) => [outcomeOf(report), isSkipped(report)]),
    [["broken", false]],
  );
  assert.equal(
    (await proposeRewrites({ file: "probe.sh", text }, { contract: "serving" })).length,
    1,
  );
  assert.deepEqual([isBlank(" \n"), isBlank(text)], [true, false]);
  assert.ok(manifestContract().cases.length > manifestContract({ survives: [] }).cases.length);
});

test("a program reaches any backend over a link of its own", async () => {
  await using etcd = await startEtcd();
  const address = new URL(etcd.endpoint).host;
  const links = createBackendLinks({
    address,
    clock: createRealClock(),
    random: createSystemRandom(),
  });
  const { endpoints } = await links.openProgramLink("worker");
  const response = await fetch(`http://${endpoints[0]?.replace("http://", "")}/version`);
  await links.stop();
  assert.equal(response.status, 200);
});

test("the outage after a split brain grows with the TTL", () => {
  assert.ok(splitBrainOutageMs({ ttlSeconds: 60 }) > splitBrainOutageMs({ ttlSeconds: 10 }));
  assert.match(explainSplitBrainOutage({ ttlSeconds: 60 }), /\d/);
});

test("queues, wakeups and durations", async () => {
  const queue = new AsyncQueue<number>({ capacity: 1 });
  assert.deepEqual([queue.push(1), queue.push(2)], [true, false]);
  const wakeup = new Wakeup();
  await Promise.all([wakeup.wait(), nextTurn().then(() => wakeup.wake())]);
  assert.deepEqual([formatSeconds(1500), formatRoundedSeconds(2000, 1)], ["1.5 s", "2 s"]);
});
