import assert from "node:assert/strict";
import { mkdtempSync } from "node:fs";
import { test } from "node:test";
import { lncli } from "@leaderlab/cli/lncli";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { startCluster, startPeer } from "@leaderlab/cluster";
import {
  getsTraffic,
  LeaderTracker,
  parseAddress,
  startLeaderProxy,
  stateConnectionOver,
} from "@leaderlab/leader-proxy";
import {
  ConfError,
  createFolderNetwork,
  createLightningNetwork,
  createTextLog,
  KnobError,
  Knobs,
  ListenError,
  parseKnobChanges,
  parseLndConfig,
  plainKnobs,
  readLeaderSettings,
  silentLog,
  startLndNode,
} from "@leaderlab/lnd-sim";

const clock = createRealClock();
const random = createSystemRandom();

function configure(rpcAddress: string) {
  const listen = [`--rpclisten=${rpcAddress}`, "--restlisten=127.0.0.1:0"];
  const parsed = parseLndConfig([
    `--lnddir=${mkdtempSync("lnd-")}`,
    "--bitcoin.regtest",
    "--noseedbackup",
    ...listen,
  ]);
  assert.ok(parsed.outcome === "config");
  return parsed.config;
}

test("lncli reaches a node through the proxy", async () => {
  const config = configure("127.0.0.1:0");
  const lines: string[] = [];
  const log = createTextLog((line) => lines.push(line), clock);
  const lightning = createFolderNetwork(mkdtempSync("net-"), clock);
  await using node = await startLndNode(config, { clock, random, log, lightning });
  const [grpcAddress = ""] = node.rpcAddresses;
  await using proxy = await startLeaderProxy({
    backends: [{ name: "lnd-1", grpcAddress, restAddress: undefined }],
    clock,
    grpc: parseAddress("127.0.0.1:0"),
    mostConnections: 10,
    timings: { checkTimeoutMs: 60_000, dialTimeoutMs: 60_000 },
    onFault: assert.ifError,
  });
  await new Promise((resolve) => proxy.tracker.onTurn(resolve));
  let output = "";
  const write = (text: string) => {
    output += text;
  };
  const argv = [
    `--tlscertpath=${config.tls.certPath}`,
    `--rpcserver=${proxy.grpcAddress}`,
    "--no-macaroons",
    "state",
  ];
  const { signal } = new AbortController();
  assert.equal(await lncli({ argv, env: {}, out: write, err: write, signal }), 0, output);
  assert.ok(getsTraffic(JSON.parse(output).state, "serving"));
  assert.notEqual(lines.length, 0);
  await assert.rejects(
    startLndNode(configure(grpcAddress), { clock, random, log: silentLog }),
    ListenError,
  );
});

test("a tracker follows a state source that the program implements", async () => {
  const closed = new AbortController();
  const connection = {
    async *states() {
      yield "SERVER_ACTIVE" as const;
      await new Promise((resolve) => closed.signal.addEventListener("abort", resolve));
    },
    state: async () => "SERVER_ACTIVE" as const,
    close: () => closed.abort(),
  };
  const backends = [{ name: "a", grpcAddress: "127.0.0.1:1", restAddress: undefined }];
  const tracker = new LeaderTracker({ backends, clock, source: { connect: () => connection } });
  const turned = new Promise((resolve) => tracker.onTurn(resolve));
  tracker.start();
  await turned;
  assert.deepEqual(
    [tracker.leader?.name, tracker.turns, tracker.standings[0]?.isHeard],
    ["a", 1, true],
  );
  await tracker.stop();
});

test("settings are parsed, and invalid ones are rejected", () => {
  const knobs = new Knobs(plainKnobs, clock);
  knobs.turn(parseKnobChanges({ holdIn: "LOCKED" }));
  assert.equal(knobs.settings.holdIn, "LOCKED");
  assert.throws(() => parseKnobChanges({ holdIn: 1 }), KnobError);
  const read = (text: string) => readLeaderSettings({ path: "lnd.conf", text }, {});
  assert.equal(read("[cluster]\ncluster.leader-session-ttl=30\n").sessionTtlSeconds, 30);
  assert.throws(() => read("[cluster"), ConfError);
});

test("a peer starts outside a cluster", async () => {
  const lightning = createLightningNetwork();
  await using peer = await startPeer({ clock, random, folder: mkdtempSync("peer-"), lightning });
  assert.match(peer.rpcAddress, /^127\.0\.0\.1:\d+$/);
});

test("a state connection wraps a node's client", async () => {
  await using cluster = await startCluster({ fabric: "memory", seed: 1, nodes: 1 });
  await cluster.time.advance(10_000);
  const connection = stateConnectionOver(cluster.node("lnd-1").connect());
  assert.equal(await cluster.finish(connection.state()), "SERVER_ACTIVE");
  connection.close();
});
