/** What every `start…` function promises, checked with the same assertions on each. */

import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { type Clock, createRealClock, createScaledClock, type Duration } from "@leaderlab/clock";
import {
  type Cluster,
  type ClusterNode,
  startCluster,
  startMemoryCluster,
} from "@leaderlab/cluster-core";
import { type Lnd, startLnd, startNetwork } from "@leaderlab/cluster-core/standalone";
import { startEtcd } from "@leaderlab/etcd-server";
import { namedScenario, scenarioCluster } from "@leaderlab/experiments";
import { startLab } from "@leaderlab/lab-core";
import type { Counterparty } from "@leaderlab/lnd-sim";
import { lightning } from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";

interface Lab extends AsyncDisposable {
  advance(duration: Duration): Promise<void>;
  setSpeed(speed: number): void;
  stop(): Promise<void>;
}

type Node = Lnd | ClusterNode;

interface Subject {
  readonly name: string;
  readonly start: (options: object) => Promise<Lab>;
  /** Returns the first node, if the lab runs lnd. */
  readonly node?: (lab: Lab) => Node;
  readonly isInMemory?: boolean;
}

/** A server from `startEtcd` controls its clock itself. */
/** An etcd server has only `setSpeed`. */
const getTime = (lab: Lab) =>
  ("counterparty" in lab && "time" in lab ? lab.time : undefined) as Cluster["time"] | undefined;
const firstNode = (lab: Lab) => (lab as Cluster).nodes[0] as Node;
const subjects: readonly Subject[] = [
  { name: "startEtcd", start: startEtcd },
  { name: "startEtcd with members", start: (options) => startEtcd({ members: 1, ...options }) },
  { name: "startLnd", start: startLnd, node: (lab) => lab as Lnd },
  {
    name: "startNetwork",
    start: (options) => startNetwork({ nodes: 1, ...options }),
    node: firstNode,
  },
  {
    name: "startCluster",
    start: (options) => startCluster({ nodes: 1, ...options }),
    node: firstNode,
  },
  {
    name: "startCluster in memory",
    start: (options) => startCluster({ runtime: "memory", nodes: 1, ...options }),
    node: firstNode,
    isInMemory: true,
  },
  { name: "startMemoryCluster", start: startMemoryCluster, node: firstNode, isInMemory: true },
];

const invalidOptions = [
  [{ clock: "fake" }, RangeError, /clock must be "real", "virtual" or a clock/],
  [{ clock: {} }, TypeError, /clock must be/],
  [{ clok: "virtual" }, TypeError, /did you mean clock\?/],
  [{ seed: "abc" }, TypeError, /seed must be a finite number/],
  [{ seed: Number.NaN }, RangeError, /seed must be a finite number, not NaN/],
  [{ random: 7 }, TypeError, /random must be/],
  [{ history: { maxMessages: -1 } }, RangeError, /history.maxMessages must be/],
] as const;

const invalidEtcdOptions = [
  [{ version: "0.1" }, RangeError, /: version .*3\.6/],
  [{ flags: "--a=b" }, TypeError, /flags must be an array such as/],
  [{ flags: [7] }, TypeError, /flags\[0\] must be a string, not 7/],
  [{ flags: ["--nonsense"] }, Error, /nonsense/],
] as const;

const invalidLndOptions = [
  [{ lndVersion: "0.1" }, RangeError, /: lndVersion .*0\.\d\d/],
  [{ lndFlags: "--a=b" }, TypeError, /lndFlags must be an array such as/],
  [{ lndFlags: [7] }, TypeError, /lndFlags\[0\] must be a string, not 7/],
  [{ lndFlags: ["--nonsense"] }, Error, /nonsense/],
] as const;

const invalidDurations = [
  "soon",
  "30",
  "-1s",
  -1,
  Number.NaN,
  Number.POSITIVE_INFINITY,
  undefined,
  null,
  {},
];

for (const { name, start, node, isInMemory = false } of subjects) {
  describe(name, () => {
    let lab: Lab;
    before(async () => {
      const own = node
        ? { lndVersion: "0.19", lndFlags: ["--alias=zed"] }
        : { version: "3.6", flags: ["--quota-backend-bytes=123456"] };
      lab = await start({ clock: "virtual", seed: 7, history: { maxMessages: 10 }, ...own });
      if (isInMemory) await lab.advance("10s");
    });
    after(() => lab.stop());

    test("an invalid option is refused with what to pass", async () => {
      const own = node ? invalidLndOptions : invalidEtcdOptions;
      for (const [options, type, message] of [...invalidOptions, ...own]) {
        const starting = start(options).then((started) => started.stop());
        await assert.rejects(
          starting,
          (error) => error instanceof type && message.test(error.message),
        );
      }
    });

    test("advance refuses what is not a duration", async () => {
      for (const duration of invalidDurations) {
        const error = { name: "RangeError", message: /^advance: .* such as "30s"/ };
        await assert.rejects(lab.advance(duration as Duration), error);
      }
    });

    test("a virtual clock can be paused again, and advanced", async () => {
      if (!isInMemory) getTime(lab)?.pause();
      await lab.advance("1s");
    });

    if (node !== undefined) testNode(() => lab, node, isInMemory);
    if (!isInMemory) testRunningClock(start);

    test("stop can be repeated, as by await using after an explicit call", async () => {
      await lab.stop();
      await lab.stop();
      await lab[Symbol.asyncDispose]();
    });
  });
}

function testRunningClock(start: Subject["start"]): void {
  test("a clock that is passed in is paused, advanced, resumed and sped up", async () => {
    const clock = createScaledClock(createRealClock());
    await using lab = await start({ clock });
    await assert.rejects(lab.advance("1s"), /pause/);
    const time = getTime(lab);
    if (time) time.pause();
    else lab.setSpeed(0);
    assert.equal(await measure(clock, () => lab.advance("1.5s")), 1500);
    assert.equal(await measure(clock, () => lab.advance(250)), 250);
    if (time) time.resume();
    else lab.setSpeed(1);
    assert.equal(clock.speed, 1);
    lab.setSpeed(2);
    assert.equal(clock.speed, 2);
    assert.throws(() => lab.setSpeed(-1), RangeError);
    assert.throws(() => lab.setSpeed(undefined as never), TypeError);
  });
}

function testNode(getLab: () => Lab, getNode: (lab: Lab) => Node, isInMemory: boolean): void {
  const getInfo = async () => {
    const node = getNode(getLab());
    const ca = Buffer.from(isInMemory ? "" : node.cert);
    const client = isInMemory
      ? (node as ClusterNode).connect()
      : createRpcClient(node.grpcHost, { ca });
    const metadata = { macaroon: node.macaroon };
    const info = client.unary(lightning.methods.GetInfo, {}, { metadata });
    return (isInMemory ? (getLab() as Cluster).finish(info) : info).finally(() => client.close());
  };

  test("a node serves at once, with the version and the flags", async () => {
    const node = getNode(getLab());
    assert.equal(node.state, "SERVER_ACTIVE");
    assert.match(node.restUrl, /^https:\/\/.+:\d+$/);
    const { version, alias } = await getInfo();
    assert.deepEqual([version.slice(0, 4), alias], ["0.19", "zed"]);
    assert.equal(node.history.calls("GetInfo").length, 1);
  });

  test("override changes a node, and an invalid change leaves it as it was", async () => {
    const node = getNode(getLab());
    node.override({ blockHeight: 42, callDelayMs: { ListPeers: "48h" } });
    const refused = [
      undefined,
      { blockHeigt: 1 },
      { blockHeight: -1 },
      { holdIn: "locked" },
      { callDelayMs: { GetInfo: "soon" } },
    ];
    for (const changes of refused) {
      assert.throws(() => node.override(changes as never), {
        name: "TypeError",
        message: /^override: /,
      });
    }
    node.release();
    assert.equal((await getInfo()).block_height, 42);
  });

  test("the counterparty's invoice expires when the clock is advanced", async () => {
    const lab = getLab() as Lab & { readonly counterparty: Counterparty };
    const { invoice } = await lab.counterparty.createInvoice({ expirySeconds: "1m" });
    await lab.advance("30s");
    assert.equal((await lab.counterparty.lookupInvoice(invoice)).state, "open");
    await lab.advance(40_000);
    assert.equal((await lab.counterparty.lookupInvoice(invoice)).state, "expired");
  });

  if (isInMemory) return;
  test("a node restarts while the clock is virtual, and keeps its overrides", async () => {
    await getNode(getLab()).restart();
    await getLab().advance("5s");
    assert.equal((await getInfo()).block_height, 42);
  });
}

async function measure(clock: Clock, work: () => Promise<void>): Promise<number> {
  const startMs = clock.now();
  await work();
  return Math.round(clock.now() - startMs);
}

test("etcd's flags take effect, and must not contradict an option", async () => {
  await using etcd = await startEtcd({ flags: ["--quota-backend-bytes", "123456"] });
  assert.equal(etcd.core.quotaBytes, 123_456);
  await assert.rejects(startEtcd({ flags: ["--max-txn-ops=1"], maxTxnOps: 2 }), /contradicts/);
  await assert.rejects(startEtcd({ flags: ["--data-dir=x"] }), /only with `leaderlab etcd`/);
  await assert.rejects(startEtcd({ flags: ["--election-timeout=1"] }), RangeError);
});

test("a lab and a cluster take the same names", async () => {
  const options = {
    ttl: "30s",
    lndVersion: "0.19",
    lndFlags: ["--alias=zed"],
    db: "etcd",
  } as const;
  await using lab = await startLab({ nodes: 2, peers: [], web: false, ...options });
  const { sessionTtlSeconds } = Object(await (await fetch(`${lab.apiUrl}api/snapshot`)).json());
  const { version, alias } = lab.status().nodes[0] ?? assert.fail();
  assert.deepEqual([sessionTtlSeconds, version.slice(0, 4), alias], [30, "0.19", "zed"]);

  await using cluster = await startMemoryCluster({ nodes: 1, ...options });
  assert.equal(cluster.sessionTtlSeconds, 30);
  assert.deepEqual(cluster.node("lnd-1").flags.slice(-2), ["--sim.version=0.19", "--alias=zed"]);
  await cluster.fault({ kind: "partition", link: "lnd-1:etcd" });
  await cluster.fault({ kind: "reset", link: "lnd-1:etcd" });
  assert.equal(cluster.faults.length, 2);
});

test("a scenario's options can be overridden", async () => {
  const options = scenarioCluster({
    ...(namedScenario("killed-leader") ?? assert.fail()),
    database: "etcd",
  });
  await using cluster = await startMemoryCluster({ ...options, ttl: "30s", db: "postgres" });
  assert.deepEqual([cluster.sessionTtlSeconds, cluster.process("postgres").name], [30, "postgres"]);
});

test("a cluster takes its TTL, its faults' delays and their limit as text", async () => {
  await using cluster = await startMemoryCluster({ nodes: 1, ttl: "1m" });
  const fault = await cluster.link("lnd-1", "etcd").latency({ latencyMs: "0.2s" }, { forMs: "1m" });
  assert.equal(cluster.sessionTtlSeconds, 60);
  assert.deepEqual(fault.spec, { kind: "latency", link: "lnd-1:etcd", latencyMs: 200 });
  await cluster.time.advance("45s");
  assert.equal(Math.round(fault.remainingMs ?? 0), 15_000);
});

test("a virtual cluster's proxy serves at once, and a held cluster does not delay the start", async () => {
  await using cluster = await startCluster({ clock: "virtual", nodes: 2, proxy: {} });
  assert.equal(cluster.proxy?.leader, "lnd-1");
  await cluster.node("lnd-1").kill();
  await cluster.advance("10s");
  assert.equal(cluster.proxy?.leader, "lnd-2");
  await using held = await startCluster({
    clock: "virtual",
    nodes: 1,
    lndFlags: ["--sim.hold-in=RPC_ACTIVE"],
  });
  assert.equal(held.node("lnd-1").state, "RPC_ACTIVE");
});

test("nodes of a virtual network restart at the same time", async () => {
  await using network = await startNetwork({ clock: "virtual", nodes: 2, channels: [] });
  await Promise.all(network.nodes.map((node) => node.restart()));
  assert.deepEqual(
    network.nodes.map(({ name, state }) => `${name} ${state}`),
    ["alice SERVER_ACTIVE", "bob SERVER_ACTIVE"],
  );
  await network.advance("1s");
});

test("a network takes its channels in the notation of up --channel", async () => {
  await using network = await startNetwork({ channels: ["alice:bob=300000,100000"] });
  await network.openChannel("bob:alice=200000");
  const { grpcHost, cert, macaroon } = network.node("bob");
  const client = createRpcClient(grpcHost, { ca: Buffer.from(cert) });
  const { channels } = await client
    .unary(lightning.methods.ListChannels, {}, { metadata: { macaroon } })
    .finally(() => client.close());
  assert.deepEqual(channels.map((each) => `${each.capacity} ${each.push_amount_sat}`).sort(), [
    "200000 0",
    "300000 100000",
  ]);
  await assert.rejects(network.openChannel("bob"), /a text such as "alice:bob=1000000", not "bob"/);
});

test("a cluster names its leader, as an etcd cluster does", async () => {
  await using cluster = await startCluster({ runtime: "memory", nodes: 2 });
  await cluster.advance("10s");
  const first = cluster.leader;
  assert.equal(first?.name, cluster.snapshot().leader);
  await cluster.finish(cluster.node(first?.name ?? "").kill());
  assert.equal(cluster.leader, undefined);
  await cluster.advance("10s");
  assert.equal(
    cluster.leader,
    cluster.nodes.find((node) => node !== first),
  );
});
