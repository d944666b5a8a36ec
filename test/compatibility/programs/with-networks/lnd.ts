import assert from "node:assert/strict";
import { mkdtempSync } from "node:fs";
import { get } from "node:https";
import { test } from "node:test";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { awaitEvent, networkOf, startCluster, startPeer, watchPayments } from "@leaderlab/cluster";
import {
  createChainNetwork,
  createFakeEnvironment,
  createMadeUpEnvironment,
  isLabRefusal,
  LabNetwork,
  type Lnd,
  loadLndConfig,
  noOverrides,
  OverrideError,
  parseLndConfig,
  parseOverrides,
  SimulationOverrides,
  silentLog,
  startHostedNode,
  startLnd,
  startLndNodeUntil,
  startNetwork,
  thisMachine,
} from "@leaderlab/lnd-sim";
import { lightning } from "@leaderlab/proto/lnd";

const clock = createRealClock();
const random = createSystemRandom();

function getStatus(node: Lnd, path: string): Promise<number | undefined> {
  const options = {
    ca: node.cert,
    headers: { "Grpc-Metadata-macaroon": node.macaroon },
    agent: false,
  };
  return new Promise((resolve, reject) => {
    get(node.restUrl + path, options, (response) => resolve(response.resume().statusCode)).on(
      "error",
      reject,
    );
  });
}

test("a node answers graph requests and records them", async () => {
  await using node = await startLnd();
  assert.equal(await getStatus(node, "/v1/graph?include_auth_proof=true"), 200);
  assert.equal(node.history.calls(lightning.methods.DescribeGraph).length, 1);
});

test("a network opens channels and mines blocks", async () => {
  await using network = await startNetwork({ channels: [] });
  const point = await network.openChannel({ from: "alice", to: "bob", capacity: 1_000_000 });
  const { height } = network;
  network.mine(2);
  assert.equal(network.height, height + 2);
  const path = `/v1/graph/edge/0?chan_point=${point}&include_auth_proof=true`;
  assert.equal(await getStatus(network.node("alice"), path), 200);
});

test("nodes start from a parsed configuration", async () => {
  const configure = () => {
    const listen = ["--rpclisten=127.0.0.1:0", "--restlisten=127.0.0.1:0"];
    const parsed = parseLndConfig([
      `--lnddir=${mkdtempSync("lnd-")}`,
      "--bitcoin.regtest",
      ...listen,
    ]);
    assert.ok(parsed.outcome === "config");
    return parsed.config;
  };
  const deps = { clock, random, log: silentLog };
  await using waiting = await startLndNodeUntil("NON_EXISTING", configure(), {
    ...deps,
    describeEnd: String,
  });
  assert.equal(waiting.state, "NON_EXISTING");
  await using hosted = await startHostedNode(configure(), { ...deps, machine: thisMachine });
  assert.equal(hosted.rpcAddresses.length, 1);
});

test("a configuration loads from a fake environment, and overrides are parsed", () => {
  for (const environment of [
    createFakeEnvironment({ hostName: "h" }),
    createMadeUpEnvironment({ hostName: "h" }),
  ]) {
    const loaded = loadLndConfig(["--bitcoin.regtest"], environment);
    assert.equal(loaded.outcome === "config" && loaded.config.cluster.id, "h");
  }
  const overrides = new SimulationOverrides(
    { ...noOverrides, ...parseOverrides({ migrationMs: 5 }) },
    clock,
  );
  assert.equal(overrides.settings.migrationMs, 5);
  assert.throws(() => parseOverrides({ unknown: 1 }), OverrideError);
});

test("a cluster and a peer share a chain", async () => {
  const lightning = await createChainNetwork(clock);
  await using cluster = await startCluster({
    clock,
    random,
    folder: mkdtempSync("cluster-"),
    nodes: 1,
    sessionTtlSeconds: 90,
    lightning,
  });
  await using peer = await startPeer({
    name: "bob",
    clock,
    random,
    folder: mkdtempSync("peer-"),
    lightning,
  });
  void watchPayments(cluster.timeline, [peer]);
  await awaitEvent(
    cluster.timeline,
    (event) => event.kind === "state" && event.state === "SERVER_ACTIVE",
  );
  const network = networkOf(lightning.ledger, cluster, [peer]);
  assert.match(await network.fund("lnd", 100_000), /^[0-9a-f]{64}$/);
  assert.equal(new LabNetwork(lightning.ledger, () => [peer]).height, network.height);
  await assert.rejects(network.openChannel({ from: "bob", to: "lnd", capacity: 1 }), isLabRefusal);
});
