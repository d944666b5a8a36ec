import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { UsageError } from "@leaderlab/options";
import { type Command, readCommandLine } from "./command-line/command-line.ts";
import { commands } from "./command-table.ts";
import { type ProxyEtcd, readEtcdCredentials } from "./proxy/proxy-etcd.ts";

/** The options of a command line, without running the command. */
async function optionsOf(
  text: string,
  ...more: readonly string[]
): Promise<Record<string, unknown>> {
  const [name, ...argv] = text.split(" ");
  const { line }: Command = await commands[name as keyof typeof commands].load();
  assert.ok(line !== undefined);
  return readCommandLine(line, [...argv, ...more]) as Record<string, unknown>;
}

/** Command lines, with the options that they must set. */
const accepted = {
  up: {
    nodes: 3,
    ttlSeconds: 3,
    etcdPort: 2379,
    restPort: 8080,
    rpcPort: 10_009,
    hasWeb: true,
    proxy: undefined,
    postgres: undefined,
  },
  "up --nodes 5 --ttl 9 --speed 0.5 --no-web --json": {
    nodes: 5,
    ttlSeconds: 9,
    speed: 0.5,
    hasWeb: false,
    isJson: true,
  },
  "up --port 1 --etcd-port 2 --rest-port 3 --rpc-port 0": {
    webPort: 1,
    etcdPort: 2,
    restPort: 3,
    rpcPort: 0,
  },
  "up --proxy": { proxy: { grpcPort: 11_009, restPort: 8090, adminPort: 9110 } },
  "up --proxy-ports 0,1,65535": { proxy: { grpcPort: 0, restPort: 1, adminPort: 65_535 } },
  "up --db postgres --no-election": { postgres: { hasElection: false } },
  "up --postgres dsn": { postgres: { hasElection: true, dsn: "dsn" } },
  "up --etcd https://a:1 --etcd-user u --etcd-insecure-skip-verify": {
    etcd: [{ address: "a:1", isTls: true, insecureSkipVerify: true }],
    etcdUserName: "u",
  },
  "up --ttl 1m30s": { ttlSeconds: 90 },
  "sim --ttl 20s --for 90m --timeout 2m --profile none -o x": {
    ttlSeconds: 20,
    durationMs: 5_400_000,
    limitSeconds: 120,
    profile: "none",
    folder: "x",
  },
  "race --verbose -- w": { showsOutput: true },
  "proxy --node a --check-interval 1.5s --check-timeout 300": {
    checkIntervalMs: 1500,
    checkTimeoutMs: 300,
  },
  "serve-lab --slow 2s": { slowMs: 2000 },
  "check --json x": { format: "json" },
  "sim --seed 0 --runs 2 --for 30m --timeout 9 --proxy": {
    firstSeed: 0,
    runs: 2,
    durationMs: 1_800_000,
    limitSeconds: 9,
    hasProxy: true,
  },
  "scenario run killed-leader": { runtime: "memory", seed: 1 },
  "scenario run killed-leader --runtime sockets": { runtime: "sockets" },
  "scenario run killed-leader --etcd http://a:1": { runtime: "sockets" },
  "check f": {
    shells: undefined,
    runningProxy: {},
    runsAnything: false,
    ports: { rest: 8080, rpc: 10_009 },
  },
  "check f --shell dash --shell dash --seed 0 --kubernetes 1.35 --no-scenarios": {
    shells: ["dash"],
    seed: 0,
    kubernetes: "1.35",
    hasNoScenarios: true,
  },
  "check f --node a:1:2 --grpc b:3": {
    runningProxy: {
      nodes: [{ host: "a", grpcPort: 1, restPort: 2 }],
      grpc: { host: "b", port: 3 },
    },
  },
  "link --listen [::1]:1 --to a:2 --seed 0": {
    listen: { host: "::1", port: 1 },
    to: { host: "a", port: 2 },
    seed: 0,
  },
};

test("flags reach the options of their command", async () => {
  for (const [text, expected] of Object.entries(accepted)) {
    const options = await optionsOf(text);
    assert.deepEqual(options, { ...options, ...expected }, text);
  }
});

test("the last value within a limit is accepted, and the first beyond it is refused", async () => {
  const limits = [
    ["up --speed", "1000", "1000.1"],
    ["up --etcd-members", "7", "8"],
    ["up --etcd-members", "1", "0"],
    ["up --rest-port", "65533", "65534"],
    ["up --peer --rpc-port", "65532", "65533"],
    ["up --peers", "a,b,c,d,e,f,g,h,i,j", "a,b,c,d,e,f,g,h,i,j,k"],
    ["up --proxy-ports", "1,2,3", "1,2,3,4"],
    ["sim --nodes", "1", "0"],
    ["sim --nodes", "10000", "10001"],
    ["sim --for", "1ms", "0s"],
    ["sim --for", "8784h", "8785h"],
    ["scenario run killed-leader --seed", "0", "-1"],
    ["check f --timeout", "1ms", "0s"],
    ["check f --timeout", "10m", "10m1ms"],
    ["check f --grpc", "a:1", "a:0"],
    ["check f --grpc", "a:65535", "a:65536"],
  ];
  for (const [text, within, beyond] of limits) {
    await optionsOf(`${text}=${within}`);
    await assert.rejects(optionsOf(`${text}=${beyond}`), UsageError, `${text}=${beyond}`);
  }
});

test("flags that conflict or are incomplete are refused by name", async () => {
  const refused = {
    "up --etcd http://a:1 --speed 2": /--speed .* --etcd/,
    "up --etcd http://a:1 --etcd-members 2": /--etcd-members applies only to the in-memory etcd/,
    "up --nodes 0 --proxy": /--proxy needs nodes/,
    "up --nodes 0 --db postgres": /--db postgres needs nodes/,
    "up --real=": /--real takes the folder that has lnd and btcd/,
    "up --real lnd --nodes 2": /real lnd cannot have --nodes 2/,
    "up --lnd-version 0.99": /--lnd-version takes a release from/,
    "up --fresh": /--fresh needs --dir/,
    "up --dir lab --db etcd": /--db etcd cannot be combined with --dir/,
    "up --listen 0.0.0.0:10009": /--listen takes an IP address without a port/,
    "mine --dir lab --api http://127.0.0.1:1": /pass only one of them/,
    "up --no-election": /requires --db postgres/,
    "up --db etcd --postgres dsn": /requires --db postgres/,
    "scenario run killed-leader --runtime memory --etcd http://a:1": /requires --runtime sockets/,
    "proxy --node a=a:1 --etcd http://a:2,https://b:2": /all https, or all http/,
    "link --to a:1": /--listen and --to are required/,
    "replay a b": /exactly one file/,
    "replay a --page --at 1s": /--page and --at/,
  };
  for (const [text, message] of Object.entries(refused))
    await assert.rejects(optionsOf(text), message, text);
});

test("with --real, --lnd-version is left for the program to confirm", async () => {
  for (const lndVersion of ["0.21", "0.99.0"]) {
    const options = await optionsOf(`up --real lnd --lnd-version ${lndVersion}`);
    assert.partialDeepStrictEqual(options, { given: { lndVersion }, lndFlags: [] });
  }
});

test("the proxy reads etcd's CA, and a client certificate only together with its key", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const pem = (name: string) => Buffer.from(`-----BEGIN ${name}-----\n`);
  const flagOf = (name: string) => {
    writeFileSync(join(folder, name), pem(name));
    return `--etcd-${name}=${join(folder, name)}`;
  };
  const proxy = "proxy --node a=a:1 --etcd https://a:2";
  const readTls = async (flags: readonly string[], env = {}) =>
    readEtcdCredentials((await optionsOf(proxy, ...flags))["etcd"] as ProxyEtcd, env).tls;
  const tls = { insecureSkipVerify: false, ca: pem("ca"), cert: pem("cert"), key: pem("key") };
  assert.deepEqual(await readTls(["ca", "cert", "key"].map(flagOf)), tls);
  const env = { ETCDCTL_CACERT: join(folder, "ca"), ETCDCTL_CERT: "overridden" };
  assert.deepEqual(await readTls(["cert", "key"].map(flagOf), env), tls);
  for (const name of ["cert", "key"])
    await assert.rejects(readTls([flagOf(name)]), /given together/);
});
