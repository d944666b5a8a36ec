import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { UsageError } from "@leaderlab/options";
import { type Command, readCommandLine } from "./command-line/command-line.ts";
import { commands } from "./command-table.ts";

const proxy = "proxy --node a=a:1,a:2";
const race = "race worker";
const upgrade = "upgrade --from 0.20 --to 0.21 worker";
const link = "link --listen a:1 --to a:2";

/** The options of a command line, without running the command. */
async function optionsOf(text: string, ...more: string[]): Promise<Record<string, unknown>> {
  const [name, ...argv] = text.split(" ");
  const { line }: Command = await commands[name as keyof typeof commands].load();
  assert.ok(line !== undefined);
  return readCommandLine(line, [...argv, ...more]) as Record<string, unknown>;
}

/** Asserts the values at these paths of the options, such as `race.copies`. */
async function assertOptions(cases: Record<string, Record<string, unknown>>): Promise<void> {
  for (const [text, expected] of Object.entries(cases)) {
    const options = await optionsOf(text);
    for (const [path, value] of Object.entries(expected)) {
      const found = path.split(".").reduce((part, key) => Reflect.get(Object(part), key), options);
      assert.deepEqual({ text, [path]: found }, { text, [path]: value });
    }
  }
}

test("a number is accepted at both ends of its range, and refused next to them", async () => {
  const ranges: readonly (readonly [flag: string, least: number, most: number])[] = [
    ["up --nodes", 0, 50],
    ["up --ttl", 1, 9e9],
    ["up --port", 0, 65_535],
    ["sim --seed", 0, Number.MAX_SAFE_INTEGER - 1],
    ["sim --runs", 1, 1e6],
    ["sim --ttl", 1, 24 * 3600],
    ["sim --etcd-members", 1, 7],
    ["sim --timeout", 1, 1e6],
    ["scenario run killed-leader --seed", 0, 1e15 - 1],
    ["scenario run killed-leader --phases", 1, 200],
    ["check f --seed", 0, 1e9 - 1],
    ["check f --rest-port", 1, 65_535],
    [`${link} --seed`, 0, 2 ** 32 - 1],
    [`${proxy} --check-interval`, 10, 600_000],
    [`${proxy} --max-connections`, 1, 100_000],
    [`${race} --copies`, 2, 20],
    [`${race} --seed`, 0, 2 ** 32 - 1],
    [`${race} --etcd-members`, 1, 7],
    ["serve-lab --slow", 1, 3_600_000],
    ["serve-lab --control", 0, 65_535],
    ["serve-lab --states LOCKED,slow --rest-port", 1, 65_534],
    ["serve-lab --states LOCKED --rpc-port", 1, 65_535],
    ["generate nginx --proxy-admin", 1, 65_535],
    ["timing --simulate", 0, 100_000],
    ["timing --healthcheck.leader.attempts", 0, 999_999],
    ["timing --probe.failure-threshold", 1, 999_999],
    ["timing --probe.success-threshold", 1, 999_999],
  ];
  for (const [flag, least, most] of ranges) {
    for (const within of [least, most]) await optionsOf(`${flag}=${within}`);
    for (const beyond of [least - 1, most + 1]) {
      await assert.rejects(optionsOf(`${flag}=${beyond}`), UsageError, `${flag}=${beyond}`);
    }
  }
});

test("durations, addresses and lists are accepted up to their limits", async () => {
  const backends = (count: number) =>
    Array.from({ length: count }, (_, index) => `--node=a:${index + 1}`).join(" ");
  const states = (count: number) => Array(count).fill("LOCKED").join();
  for (const [start, within, beyond] of [
    [`${race} --for=`, "1s", "999ms"],
    [`${race} --for=`, "1h", "1h1ms"],
    [`${upgrade} --timeout=`, "1ms", "0s"],
    [`${upgrade} --timeout=`, "24h", "24h1ms"],
    ["up --etcd=a:", "65535", "65536"],
    ["up --proxy-ports=0,0,", "65535", "65536"],
    ["up --proxy-ports=0,0,", "0", "1e3"],
    ["up --proxy-ports=0", ",0,0", ",0"],
    ["up --speed=", "0", "1e2"],
    ["up --lightning-network=", "a", "a".repeat(200)],
    ["proxy ", backends(100), backends(101)],
    ["proxy --node=", "a:1", "a:0"],
    ["proxy --node=", "a=a:1", "=a:1"],
    ["proxy --node=", "a:1,a:2", "a:1,a:2,a:3"],
    ["serve-lab --states=", states(100), states(101)],
    ["generate nginx", "", " haproxy"],
    ["completion fish", "", " zsh"],
    ["completion ", "zsh", "tcsh"],
    ["scenario list", "", " all"],
    ["scenario run killed-leader", "", " paused-leader"],
    ["scenario run killed-leader --phases=2", "", " --runtime=sockets"],
    ["fix a", "", " - -"],
    ["check f --kubernetes=", "1.35", "new"],
    [`${link} --name=`, "a:b", "a"],
    [`${link} --to=`, "a:1", "a"],
    [`${race} --begins=`, "a", ""],
    [`${race} --begins=`, "/(a)/", "/(/"],
  ]) {
    await optionsOf(`${start}${within}`);
    await assert.rejects(optionsOf(`${start}${beyond}`), UsageError, `${start}${beyond}`);
  }
});

test("up's flags describe peers, channels and lnd's flags", async () => {
  await assertOptions({
    "up --nodes 0": { nodes: 0 },
    "up --peer --peers bob,alice --channel lnd:bob=9 --channel bob:alice=9,4 --mine-every 1s": {
      "network.peers": ["alice", "bob"],
      "network.channels": [
        { from: "lnd", to: "bob", capacity: 9, pushed: 0 },
        { from: "bob", to: "alice", capacity: 9, pushed: 4 },
      ],
      "network.mineEveryMs": 1000,
    },
    "up --db postgres --etcd a:1": {
      postgres: { hasElection: true },
      etcd: [{ address: "a:1", isTls: false, insecureSkipVerify: false }],
    },
    "up --network plan --channel lnd:bob=9": { "network.file": "plan" },
    "up --peer --lightning-network f --timeline t": { lightningNetworkDir: "f", timelinePath: "t" },
    "up --accept-amp --lnd-version 0.20 --lnd-flag a --lnd-flag=--b": {
      lndFlags: ["--accept-amp", "--sim.version=0.20.8", "--a", "--b"],
    },
  });
  const file = fileURLToPath(import.meta.url);
  for (const [flags, message] of Object.entries({
    "--nodes 0 --postgres dsn": /--db postgres needs nodes/,
    "--channel lnd": /--channel takes FROM:TO=SATOSHIS/,
    "--peer --channel lnd:alice=1 --lightning-network f": /share no chain/,
    "--network plan --channel lnd:alice=1 --lightning-network f": /share no chain/,
  })) {
    await assert.rejects(optionsOf(`up ${flags}`), message);
  }
  await assert.rejects(
    optionsOf("up", "--network", file, "--timeline", file),
    /--timeline would replace/,
  );
});

test("race recognizes work by the usual lines, unless it is given another sign", async () => {
  await assertOptions({
    [race]: {
      "race.program": { command: ["worker"], env: {} },
      "race.sign.lines.begins": "working=true",
      shrinkMs: 30_000,
    },
    [`${race} --begins /a+/ --ends b --env A=b=c`]: {
      "race.sign.lines": { begins: /a+/, ends: "b" },
      "race.program.env": { A: "b=c" },
    },
    [`${race} --http /up`]: { "race.sign": { lines: undefined, httpPath: "/up", key: undefined } },
    [`${race} --key {name}`]: { "race.sign.lines": undefined, "race.sign.key": "{name}" },
    "race --real-lnd ./lnd": {
      "race.program.command.0": "./lnd",
      "race.sign.lines.begins": "Elected as leader",
    },
  });
  const real = JSON.stringify(await optionsOf("race --real-lnd ./lnd -- --alias=a"));
  assert.match(real, /"--cluster\.leader-session-ttl=5",[^\]]*"--alias=a"\]/);
});

test("the proxy opens REST when every backend has it, and verifies an https etcd", async () => {
  await assertOptions({
    [proxy]: { rest: { host: "127.0.0.1", port: 8090 }, etcd: undefined },
    [`${proxy} --grpc off --rest :1`]: { grpc: undefined, rest: { host: "127.0.0.1", port: 1 } },
    "proxy --node a:1 --rest off": { rest: undefined },
    [`${proxy} --etcd a:1,b:1 --etcd-prefix p`]: {
      "etcd.endpoints": ["a:1", "b:1"],
      "etcd.tls": undefined,
      "etcd.prefix": "p",
    },
    [`${proxy} --etcd https://a:1`]: { "etcd.tls": { insecureSkipVerify: false } },
  });
});

test("the flags of the other commands reach their options", async () => {
  await assertOptions({
    "serve-lab --ports LOCKED=1,slow=0/2": {
      nodes: [
        { name: "lnd-1", state: "LOCKED", ports: { rest: 1, rpc: 0 } },
        { name: "lnd-2", state: "slow", ports: { rest: 0, rpc: 2 } },
      ],
    },
    "serve-lab --states LOCKED,slow": { "nodes.1.ports": { rest: 0, rpc: 0 } },
    "scenario run killed-leader --etcd https://a:1": {
      etcd: [{ address: "a:1", isTls: true, insecureSkipVerify: false }],
    },
    "replay --at 1s f": { path: "f", atMs: 1000 },
    "fix f": { settings: { contract: "serving", isContractRequired: false } },
    "fix f --kind script --shell bash --role waiter": {
      settings: {
        contract: "serving",
        isContractRequired: false,
        kind: "script",
        shell: "bash",
        role: "waiter",
      },
    },
    "generate nginx --listen *:1": { "options.listen": { host: "", grpcPort: 1, restPort: 8080 } },
    [`${upgrade} --lnd-flag a --lnd-flag=--b`]: { lndFlags: ["--a", "--b"] },
    timing: { target: {}, "nodes.0.name": "flags" },
    "timing --ttl 7 --max-overlap 1s": {
      target: { maxOverlapMs: 1000 },
      "nodes.0.settings.ttlSeconds": 7,
    },
    "check f -ooutput": { output: "output" },
    "race --ttl 30 --verbose --faults partition,pause,etcdDown -- w": {
      "race.ttlMs": 30_000,
      "race.kinds": ["cut", "freeze", "etcdAway"],
      showsOutput: true,
    },
    "race -- worker --jsno": { "race.program.command": ["worker", "--jsno"] },
  });
  await assert.rejects(optionsOf("up now"), /argument 1 is unexpected/);
  await assert.rejects(optionsOf("up --ttl soon"), /whole seconds, such as 30s, not "soon"/);
  await assert.rejects(optionsOf("up --ttl 1000001ms"), /in whole seconds/);
});

test("race refuses a second backend", async () => {
  for (const flags of ["--backend a:1 --backend b:2", "--backend a:1,b:2"])
    await assert.rejects(optionsOf(`${race} ${flags}`), /a race has one --backend, not a:1/);
});
