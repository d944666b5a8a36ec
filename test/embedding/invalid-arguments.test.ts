/** An invalid argument gets an error that names it, instead of a hang or a failure deep inside. */
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  checkCommand,
  checkFile,
  checkPaths,
  checkUrl,
  manifestContract,
  probeContract,
} from "@leaderlab/check-core";
import { formatReports } from "@leaderlab/check-report";
import { createVirtualClock } from "@leaderlab/clock";
import { awaitEvent, startCluster, startMemoryCluster } from "@leaderlab/cluster-core";
import { startLnd, startNetwork } from "@leaderlab/cluster-core/standalone";
import { createEtcd3Client } from "@leaderlab/election-client/etcd3";
import { Election, Mutex, openSession } from "@leaderlab/election-core";
import { startEtcd } from "@leaderlab/etcd-server";
import { simulate } from "@leaderlab/experiments";
import { startLeaderProxy } from "@leaderlab/leader-proxy";
import { startRace } from "@leaderlab/race";

/** Hides a value's type, as untyped code does. */
const untyped = (value?: unknown) => value as never;

async function assertRefused(cases: readonly (readonly [() => unknown, string])[]): Promise<void> {
  for (const [call, start] of cases) {
    const error = await Promise.resolve()
      .then(call)
      .then(
        () => "no error",
        (thrown: unknown) => thrown,
      );
    assert.ok(error instanceof TypeError || error instanceof RangeError, `${call}: ${error}`);
    assert.equal(error.message.slice(0, start.length), start);
  }
}

const clock = createVirtualClock();

test("functions refuse invalid arguments before they start anything", async () => {
  const backends = [{ name: "a", grpcAddress: "127.0.0.1:1" }];
  await assertRefused([
    [() => startEtcd(untyped(null)), "startEtcd: options must be an object"],
    [() => startEtcd({ port: 70_000 }), "startEtcd: port must be"],
    [() => startEtcd({ electionTimeoutMs: "long" }), "startEtcd: electionTimeoutMs must be"],
    [() => startLnd({ holdIn: untyped("locked") }), "startLnd: holdIn must be one of"],
    [() => startLnd({ lndVersion: untyped(0.2) }), "startLnd: lndVersion must be a string"],
    [() => startLnd({ clock }), "startLnd: lnd cannot start on a clock from createVirtualClock"],
    [() => startNetwork({ nodes: untyped("alice") }), "startNetwork: nodes must be an array"],
    [
      () => startNetwork({ channels: [untyped({ from: "alice", to: "bob" })] }),
      "startNetwork: channels.capacity is missing",
    ],
    [() => startCluster({ nodes: -1 }), "startCluster: nodes must be"],
    [() => startCluster({ runtime: untyped("docker") }), "startCluster: runtime must be one of"],
    [() => startCluster({ ttl: "1.5s" }), "startCluster: ttl must be"],
    [() => startMemoryCluster({ clock: untyped("real") }), "startCluster: a cluster in memory"],
    [() => simulate(untyped({ seed: 1, ttlSeconds: 3 }), []), "simulate: durationMs is missing"],
    [() => startRace({ ttl: Number.NaN }), "startRace: ttl must be"],
    [() => startLeaderProxy(untyped({ clock })), "startLeaderProxy: backends is missing"],
    [() => startLeaderProxy(untyped({ backends })), "startLeaderProxy: clock is missing"],
    [
      () => createEtcd3Client({ clock, endpoints: untyped("a:1") }),
      "createEtcd3Client: endpoints must be",
    ],
    [() => openSession(untyped(), { clock }), "openSession: the client is missing"],
    [() => new Election(untyped(Promise.resolve()), "a"), "Election: the session must be"],
    [() => new Mutex(untyped({ client: {}, lease: 1n }), untyped(7)), "Mutex: the name must be"],
    [() => checkCommand(untyped(["lncli"])), "checkCommand: the command must be"],
    [() => checkUrl("http://localhost", { timeoutMs: "soon" }), "checkUrl: timeoutMs must be"],
    [() => checkPaths(untyped("deploy")), "checkPaths: the paths must be an array"],
    [() => checkFile(untyped({ path: "a" })), "checkFile: a first argument"],
    [() => formatReports([], untyped("xml")), "formatReports: the format must be one of"],
    [() => manifestContract({ survives: [untyped("fire")] }), "manifestContract: survives[0]"],
    [() => probeContract().cases[0]?.run(untyped("lncli state")), "run: the subject must be"],
    [() => clock.advance(Number.NaN), "advance: NaN is not a duration"],
  ]);
});

test("methods refuse invalid arguments", async () => {
  await using etcd = await startEtcd();
  await using members = await startEtcd({ members: 2, clock: "virtual" });
  await using network = await startNetwork({ nodes: 1 });
  await using cluster = await startMemoryCluster({ nodes: 1 });
  await using race = await startRace();
  const alice = network.node("alice");
  await assertRefused([
    [() => etcd.put("a", untyped(1)), "put: the value must be"],
    [() => etcd.get(untyped()), "get: the key is missing"],
    [() => etcd.load(untyped({})), "load: the dump must be"],
    [() => etcd.expireLease("first"), "expireLease: the id must be"],
    [() => etcd.injectFault({ drop: true, at: untyped("reply") }), "injectFault: at must be"],
    [() => etcd.stop({ graceMs: "soon" }), "stop: graceMs must be"],
    [() => members.peerLink(1, 2).delay(Number.NaN), "delay: NaN is not a duration"],
    [() => network.mine(0.5), "mine: the number of blocks must be"],
    [() => network.fund("alice", -1), "fund: the amount in satoshis must be"],
    [() => network.openChannel(untyped()), "openChannel: from is missing"],
    [() => network.counterparty.calls(untyped(null)), "calls: options must be"],
    [() => alice.decidePayments(untyped("fail")), "decidePayments: the argument must be"],
    [() => alice.payInvoice("lnbcrt1", -1n), "payInvoice: the amount"],
    [() => cluster.link("lnd-1", untyped()), "link: the second name is missing"],
    [() => cluster.onChange(untyped()), "onChange: the listener is missing"],
    [() => cluster.finish(untyped(() => {})), "finish: the work must be a promise"],
    [() => cluster.node("lnd-1").drift(Number.NaN), "drift: the parts per million must be"],
    [() => awaitEvent(untyped(cluster), () => true), "awaitEvent: the first argument must be"],
    [() => race.run(untyped(["node", "a.js"])), "run: the program must be"],
    [() => race.neverTwo(untyped(1)), "neverTwo: begins must be"],
  ]);
});

test("loosely typed calls that have one meaning work", async () => {
  const etcd = await startEtcd({
    port: untyped("0"),
    seed: 0.5,
    history: untyped(true),
    name: untyped(null),
  });
  etcd.injectFault({ delayMs: "1s" });
  assert.equal(etcd.faults[0]?.fault.delayMs, 1000);
  await etcd.stop(untyped("SIGINT"));
  await using cluster = await startMemoryCluster(
    untyped({ nodes: "2", proxy: true, lndVersion: 0.19 }),
  );
  assert.deepEqual(
    cluster.nodes.map(({ version }) => version),
    ["0.19.3", "0.19.3"],
  );
  assert.notEqual(cluster.proxy, undefined);
});

test("calls that worked before arguments were validated still work", async () => {
  const isVerbose = false;
  const etcd = await startEtcd(Object.create({ clock: "virtual", log: isVerbose && console.log }));
  assert.equal(etcd.time, "virtual");
  // What is left of a deadline can be negative.
  await etcd.stop({ graceMs: -1 });
  const options = {
    nodes: 1,
    lndFlags() {
      return [`--alias=one-of-${this.nodes}`];
    },
  };
  await using cluster = await startMemoryCluster(options);
  assert.ok(cluster.node("lnd-1").flags.includes("--alias=one-of-1"));
});
