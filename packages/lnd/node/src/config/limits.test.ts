import assert from "node:assert/strict";
import { test } from "node:test";
import { assertHas } from "../testing/assert-has.ts";
import { createFakeEnvironment, type FakeEnvironmentOptions } from "./fake-environment.ts";
import { describeFeatures } from "./features.ts";
import { accepted } from "./flag-row.ts";
import { defaultValue, setFlag } from "./flag-settings.ts";
import { isLoopback, parseIp, parseIpRange } from "./ip-address.ts";
import { parseListenAddress } from "./listen-address.ts";
import { lndHelp } from "./lnd-help.ts";
import { latestRelease } from "./lnd-release.ts";
import { loadLndConfig } from "./load-lnd-config.ts";
import { readLeaderSettings } from "./read-leader-settings.ts";

const load = (line: string, environment: FakeEnvironmentOptions = {}) =>
  loadLndConfig(line.split(" ").filter(Boolean), createFakeEnvironment(environment));

function parseConfig(line: string) {
  const outcome = load(line);
  return outcome.outcome === "config" ? outcome.config : assert.fail(`${line}: ${outcome.stderr}`);
}

function getError(line: string, environment: FakeEnvironmentOptions = {}): string {
  const outcome = load(line, environment);
  return outcome.outcome === "exit" ? outcome.stderr.join("\n") : "accepted";
}

test("a setting is accepted at its limit, and refused just beyond it", () => {
  for (const [flag, last, beyond] of [
    ["--autopilot.maxchannels", 0, -1],
    ["--autopilot.maxchansize", 0, -1],
    ["--autopilot.conftarget", 1, 0],
    ["--minchansize", 16_777_215, 16_777_216],
    ["--protocol.wumbo-channels --minchansize", 1e9, 1e9 + 1],
    ["--max-channel-fee-allocation", 1, 1.01],
    ["--max-channel-fee-allocation", 0.01, 0],
    ["--max-commit-fee-rate-anchors", 1, 0],
    ["--maxbackoff=1m --minbackoff", "1m", "1m1ns"],
    ["--default-remote-max-htlcs", 483, 484],
    ["--channel-commit-interval", "1h", "1h1ns"],
    ["--pending-commit-interval", "5m", "5m1ns"],
    ["--dust-threshold=1 --channel-max-fee-exposure", 0, 1],
    ["--channel-max-fee-exposure=1 --dust-threshold", 0, 1],
    ["--blockingprofile=1 --pprof.blockingprofile", 0, 1],
    ["--workers.write", 1, 0],
    ["--caches.reject-cache-size", 5000, 4999],
    ["--caches.channel-cache-size", 1000, 999],
    ["--wtclient.max-updates", 1, 0],
    ["--rpcmiddleware.intercepttimeout", "0", "-1ns"],
    ["--sweeper.maxfeerate", 100, 99],
    ["--sweeper.maxfeerate", 10_000, 10_001],
    ["--sweeper.nodeadlineconftarget", 144, 143],
    ["--htlcswitch.mailboxdeliverytimeout", "1ns", "0"],
    ["--htlcswitch.mailboxdeliverytimeout", "2m", "2m1ns"],
    ["--htlcswitch.quiescencetimeout", "30s", "29s"],
    ["--routing.blinding.min-num-real-hops", 2, 3],
    ["--routing.blinding.max-num-paths", 1, 0],
    ["--routing.blinding.policy-increase-multiplier", 1, 0.99],
    ["--routing.blinding.policy-decrease-multiplier", 1, 1.01],
    ["--routing.blinding.policy-decrease-multiplier", 0, -0.01],
    ["--gossip.announcement-conf", 3, 2],
    ["--bitcoin.timelockdelta", 24, 23],
    ["--bitcoin.maxlocaldelay", 144, 143],
    ["--healthcheck.diskspace.diskrequired", 0, -0.01],
    ["--healthcheck.chainbackend.interval", "1m", "59.999999999s"],
    ["--healthcheck.chainbackend.timeout", "1s", "999.999999ms"],
    ["--healthcheck.chainbackend.timeout=0 --healthcheck.chainbackend.attempts", 0, 1],
    ["--routing.blinding.num-hops", 255, 256],
    ["--bitcoin.maxlocaldelay", 65_535, 65_536],
    ["--sim.block-height", 2 ** 32 - 1, 2 ** 32],
    ["--bitcoin.basefee", "18446744073709551615", "18446744073709551616"],
    ["--db.postgres.maxconnections", "9223372036854775807", "9223372036854775808"],
    ["--rpclisten", 65_535, 65_536],
    ["--externalip", "a:1", "a:b"],
    ["--sim.migration-time", "0", "-1ms"],
  ] as const) {
    assert.equal(getError(`${flag}=${last}`), "accepted", `${flag}=${last}`);
    assert.notEqual(getError(`${flag}=${beyond}`), "accepted", `${flag}=${beyond}`);
  }
});

test("each of two settings that exclude each other is accepted alone", () => {
  for (const line of [
    "--db.no-rev-log-amt-data --tor.v3 --nat --cpuprofile=x --db.no-graph-cache",
    "--wtclient.active --tor.v3 --externalhosts=a --pprof.cpuprofile=x",
    "--nolisten --listen=unix:/x --cluster.etcd-election-prefix=",
    "--db.backend=etcd --db.etcd.embedded --no-rest-tls --rpclisten=8.8.8.8",
    "--db.backend=sqlite --db.use-native-sql --norest --restlisten=8.8.8.8 --no-macaroons",
  ]) {
    assert.equal(getError(line), "accepted", line);
  }
  assert.match(getError("--nolisten --tor.v3"), /listening must be enabled/);
  assertHas(load("--norest --nolisten").log.slice(0, 2), [
    { text: "REST API is disabled!" },
    { text: "Listening on the p2p interface is disabled!" },
  ]);
});

test("a strict node finds its backend's credentials in flags, variables or the backend's own file", () => {
  const zmq = "--bitcoind.zmqpubrawblock=a --bitcoind.zmqpubrawtx=b";
  const bitcoind = (flags: string) => `--bitcoin.node=bitcoind ${flags}`;
  const files = {
    "/b/btcd.conf": "rpcuser=a\n rpcpass = b",
    "/user/btcd.conf": "rpcuser=a",
    "/b/bitcoin.conf": "zmqpubrawblock=a\nzmqpubrawtx=b\nrpcuser=a\nrpcpassword=b",
    "/other.conf": "zmqpubrawblock=a\nzmqpubrawtx=b\nrpcuser=a",
  };
  const braced = (text: string) => `$\{${text}}`;
  const environment = { files, variables: { SET: "x" } };
  for (const [line, expected] of [
    ["--btcd.rpcuser=a --btcd.rpcpass=$SET", /^accepted/],
    [`--btcd.rpcuser=${braced("SET")} --btcd.rpcpass=${braced("UNSET:-x")}`, /^accepted/],
    ["--btcd.rpcuser=a --btcd.rpcpass=$UNSET", /both or neither/],
    ["--btcd.dir=/b", /^accepted/],
    ["--btcd.dir=/user", /unable to find rpcuser in config/],
    [bitcoind(`--bitcoind.rpcuser=a --bitcoind.rpcpass=b ${zmq}`), /^accepted/],
    [bitcoind("--bitcoind.rpccookie=/c --bitcoind.rpcpolling"), /^accepted/],
    [bitcoind("--bitcoind.rpccookie=/c --bitcoind.rpcpass=b"), /only provide either/],
    [bitcoind("--bitcoind.rpccookie=/c --bitcoind.zmqpubrawblock=a"), /together with/],
    [bitcoind("--bitcoind.rpccookie=/c"), /together with/],
    [bitcoind(`--bitcoind.rpcuser=a ${zmq}`), /together with/],
    [bitcoind("--bitcoind.rpcpass=b"), /together with/],
    [bitcoind("--bitcoind.zmqpubrawblock=a"), /together with/],
    [bitcoind("--bitcoind.zmqpubrawtx=a"), /together with/],
    [bitcoind("--bitcoind.dir=/b"), /^accepted/],
    [bitcoind("--bitcoind.config=/other.conf"), /unable to find rpcpassword in config/],
  ] as const) {
    assert.match(getError(`--sim.strict --bitcoin.regtest ${line}`, environment), expected, line);
  }
  assert.deepEqual(load("--sim.strict --bitcoin.regtest --btcd.dir=/b", environment).stdout, [
    "Attempting automatic RPC configuration to btcd",
    "Automatically obtained btcd's RPC credentials",
  ]);
});

test("protocol flags add and remove the feature bits of BOLT 9", () => {
  const usual = parseConfig("").features;
  assert.deepEqual(usual, [0, 5, 7, 8, 12, 14, 17, 23, 25, 27, 31, 35, 39, 44, 261, 2023]);
  for (const [line, added, removed] of [
    ["--protocol.wumbo-channels --accept-keysend", [19, 55], []],
    ["--protocol.option-scid-alias --protocol.zero-conf", [47, 51], []],
    ["--protocol.simple-taproot-chans", [61, 81, 181], []],
    [
      "--sim.version=0.21 --protocol.simple-taproot-chans --protocol.no-anchors",
      [61, 161],
      [23, 2023],
    ],
    ["--protocol.no-anchors", [], []],
  ] as const) {
    const { features } = parseConfig(line);
    assert.deepEqual(
      features.filter((bit) => !usual.includes(bit)),
      added,
    );
    assert.deepEqual(
      usual.filter((bit) => !features.includes(bit)),
      removed,
    );
  }
  for (const [bit, { name }] of Object.entries(
    describeFeatures([...usual, 19, 47, 51, 55, 81, 181, 262]),
  )) {
    assert.notEqual(name, "unknown", `bit ${bit}`);
  }
});

test("settings reach the configuration in the node's units, with gRPC's defaults for 0", () => {
  const zeros =
    "--grpc.server-ping-time=0 --grpc.server-ping-timeout=0 --grpc.client-ping-min-wait=0";
  assertHas(
    parseConfig(
      `${zeros} --bitcoin.mainnet --nolisten --externalip=a --bitcoin.defaultremotedelay=-1`,
    ),
    {
      rpc: {
        keepalive: { intervalMs: 2 * 3_600_000, timeoutMs: 20_000 },
        pings: { minIntervalMs: 5 * 60_000 },
      },
      coinType: 0,
      externalAddresses: [],
      channelSettings: {
        maxSize: 16_777_215,
        confirmations: 0,
        demands: { delay: 0 },
        picksRandomCoins: false,
      },
    },
  );
  assertHas(parseConfig("--protocol.wumbo-channels --externalip=a --externalhosts=b:1"), {
    coinType: 1,
    externalAddresses: ["a:9735", "b:1"],
    channelSettings: { maxSize: 1e9 },
  });
  const conf = {
    path: "lnd.conf",
    text: "cluster.leader-session-ttl=7\nhealthcheck.leader.attempts=2",
  };
  assertHas(
    readLeaderSettings(
      conf,
      {
        "healthcheck.leader.attempts": "3",
        "healthcheck.leader.timeout": "2s",
      },
      latestRelease,
    ),
    {
      sessionTtlSeconds: 7,
      leaderCheck: { attempts: 3, timeoutMs: 2000, intervalMs: 60_000 },
    },
  );
  assertHas(readLeaderSettings(undefined, {}, latestRelease), { sessionTtlSeconds: 90 });
});

test("a mistyped flag gets a hint unless the node is strict, and the help aligns its descriptions", () => {
  assertHas(load("--aliass=x"), { hint: "did you mean --alias?", exitCode: 1 });
  assert.equal("hint" in load("--aliass=x --sim.strict"), false);
  assert.equal(getError("-- --sim.strict"), "accepted");
  assertHas(load("-hx --nope"), { exitCode: 0 });
  const help = lndHelp(createFakeEnvironment(), latestRelease);
  assert.match(help, /^ {2}-h, --help {34}Show this help message$/m);
  assert.match(help, /^ {6}--lnddir= +\w.* \(default: \/home\/ann\/\.lnd\)$/m);
  assert.match(help, /^ {6}--bitcoin\.node=\[btcd\|.*\] {2}\w/m);
  assert.doesNotMatch(help, /hodl:|\(default: \)/);
});

test("addresses are valid up to their last value", () => {
  assert.deepEqual(["255.255.255.255", "1.1.1.256"].map(parseIp), [2n ** 48n - 1n, undefined]);
  assert.deepEqual(["::1.2.3.4", "1:2:3:4:5:6:7::8"].map(parseIp), [0x01020304n, undefined]);
  const bits = ["1.0.0.0/32", "1.0.0.0/33", "::/128", "::/129"].map(
    (text) => parseIpRange(text)?.bits,
  );
  assert.deepEqual(bits, [128, undefined, 128, undefined]);
  assert.deepEqual([0n, 1n, 2n].map(isLoopback), [false, true, false]);
  assert.deepEqual(parseListenAddress("a:", 1), { host: "a", port: 0, family: undefined });
  assert.deepEqual(parseListenAddress("tcp4://:2", 1), { host: "", port: 2, family: 6 });
});

test("an integer flag has the range and the zero value of its Go type", () => {
  for (const [type, min, max] of [
    ["int32", -(2n ** 31n), 2n ** 31n - 1n],
    ...(["int", "int64", "btcutil.Amount", "chainfee.SatPerVByte"] as const).map(
      (type) => [type, -(2n ** 63n), 2n ** 63n - 1n] as const,
    ),
    ["uint8", 0n, 255n],
    ["uint16", 0n, 65_535n],
    ["[]uint16", 0n, 65_535n],
    ["uint32", 0n, 2n ** 32n - 1n],
    ["uint64", 0n, 2n ** 64n - 1n],
    ["lnwire.MilliSatoshi", 0n, 2n ** 64n - 1n],
  ] as const) {
    const row = accepted("x", type);
    const set = (value: bigint | string) => setFlag(new Map(), row, String(value));
    for (const value of [min, max]) set(value);
    for (const value of [min - 1n, max + 1n, "0x1"]) assert.throws(() => set(value), /parsing/);
    assert.equal(Number(defaultValue(row, "")), 0);
  }
});
