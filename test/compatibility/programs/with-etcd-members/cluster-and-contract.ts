import assert from "node:assert/strict";
import { mkdtempSync } from "node:fs";
import { test } from "node:test";
import { createRealClock, createSystemRandom, createVirtualClock } from "@leaderlab/clock";
import {
  defaultProbe,
  defaultTakeover,
  explainBadCheck,
  explainLateNotice,
  isFromForeignSite,
  namedScenario,
  networkOf,
  noticesInTime,
  ScenarioNetwork,
  simulateSuggestion,
  startCluster,
  startDryRuns,
  watchLedger,
} from "@leaderlab/cluster";
import { playPhase } from "@leaderlab/cluster/memory";
import { checkFiles, judgeFile, overallOutcome, proposeFixes } from "@leaderlab/contract";
import {
  createChainNetwork,
  createMemoryFiles,
  createMemoryStore,
  createRestHandler,
  parseLndConfig,
  quickKey,
  silentLog,
  startHostedNode,
  thisMachine,
} from "@leaderlab/lnd-sim";

const clock = createRealClock();
const random = createSystemRandom();

test("a scenario is played in phases", async () => {
  const scenario = namedScenario("killed-leader");
  assert.ok(scenario);
  const { shiftMs, events } = await playPhase({ scenario, seed: 1 }, 1, 2);
  assert.ok(shiftMs > 0 && events.some(({ kind }) => kind === "failover"));
});

test("blocks are recorded on the timeline while dry runs go on", async () => {
  const lightning = await createChainNetwork(createVirtualClock());
  await using cluster = await startCluster({ runtime: "memory", seed: 1, nodes: 1, lightning });
  assert.equal(await ScenarioNetwork.open({ peers: [], channels: [] }, cluster), undefined);
  await cluster.time.advance(10_000);
  await watchLedger(lightning.ledger, cluster, []);
  const stop = startDryRuns(cluster, cluster.clock);
  networkOf(lightning.ledger, cluster, []).mine(1);
  await cluster.time.advance(10_000);
  stop();
  assert.ok(cluster.timeline.events.some(({ kind }) => /block/i.test(kind)));
});

test("conflicting timing settings are explained and corrected", async () => {
  const leaderCheck = { intervalMs: 60_000, attempts: 1, timeoutMs: 5000, backoffMs: 5000 };
  const settings = { ttlSeconds: 10, leaderCheck, probe: defaultProbe, takeover: defaultTakeover };
  assert.deepEqual([noticesInTime(settings), explainBadCheck(settings)], [false, undefined]);
  assert.match(explainLateNotice(settings), /\d/);
  assert.equal((await simulateSuggestion(settings, {})).isMet, true);
  assert.equal(isFromForeignSite({ host: "127.0.0.1:5170", origin: "https://example.com" }), true);
});

test("files are judged, fixed and checked asynchronously", async () => {
  const source = {
    file: "probe.sh",
    text: "#!/bin/sh\nlncli state | jq -r .State | grep -qx SERVER_ACTIVE\n",
  };
  const { text } = await proposeFixes(source, { contract: "serving" });
  assert.deepEqual((await judgeFile({ ...source, text }, { contract: "serving" })).findings, []);
  assert.equal(
    overallOutcome(await checkFiles([source], { clock, random, isLintOnly: true })),
    "broken",
  );
});

test("a node runs on a host that the program assembles", async () => {
  const files = createMemoryFiles();
  files.write("/a", Buffer.from("b"), 0o600);
  assert.equal(String(files.read("/a")), "b");
  const store = createMemoryStore();
  const flags = [
    "--bitcoin.regtest",
    "--noseedbackup",
    "--rpclisten=127.0.0.1:0",
    "--restlisten=127.0.0.1:0",
  ];
  const parsed = parseLndConfig([`--lnddir=${mkdtempSync("lnd-")}`, ...flags]);
  assert.ok(parsed.outcome === "config");
  const machine: typeof thisMachine = {
    ...thisMachine,
    deriveKey: (secret, salt, cost) => quickKey(secret, salt, cost),
    openLocalStore: async () => store,
    openPorts(router, options) {
      assert.equal(typeof createRestHandler(router, ["*"]), "function");
      return thisMachine.openPorts(router, options);
    },
  };
  let onActive = () => {};
  const active = new Promise<void>((resolve) => {
    onActive = resolve;
  });
  await using node = await startHostedNode(parsed.config, {
    clock,
    random,
    log: silentLog,
    machine,
    onEvent(event) {
      if (event.kind === "state" && event.state === "SERVER_ACTIVE") onActive();
    },
  });
  await active;
  assert.ok(node.state === "SERVER_ACTIVE" && store.entries.size > 0);
});
