/** Changes a stored lab with the commands that a user would run. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import type { LabStatus, NodeDetails } from "@leaderlab/lab-core";
import { createFakeTerminal } from "@leaderlab/lncli/testing";
import { lightning, router } from "@leaderlab/proto/lnd";
import { createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import { runCommand } from "../run-command.ts";
import { startAt } from "../testing/fake-terminal.ts";

const clock = createRealClock();
let dir: string;
let lab: ReturnType<typeof startAt>;

async function up(...flags: readonly string[]): Promise<void> {
  const ports = ["--port=0", "--rest-port=0", "--rpc-port=0"];
  lab = startAt(["up", "--no-web", `--dir=${dir}`, ...ports, ...flags], { clock });
  await lab.shows("Try next");
}

/** Runs a command with `--json`, and returns what it printed and its exit code. */
async function run(line: string) {
  const terminal = createFakeTerminal();
  const argv = [...line.split(" "), `--dir=${dir}`, "--json"];
  const ending = await runCommand(argv, { ...terminal, clock });
  return { ...JSON.parse(terminal.stdout), ...ending };
}

async function succeed(line: string) {
  const result = await run(line);
  assert.equal(result.code, 0, result.error);
  return result;
}

async function refuse(line: string, code: number, message: RegExp): Promise<void> {
  const result = await run(line);
  assert.match(result.error ?? "", message, line);
  assert.equal(result.code, code, line);
}

const readStatus = (): Promise<LabStatus> => run("status");
const read = (path: string) => readFileSync(join(dir, path), "utf8");
const listChannels = async () =>
  (await readStatus()).channels.map((each) => `${each.from}:${each.to}`);

async function getNode(name: string): Promise<NodeDetails> {
  return (await readStatus()).nodes.find((node) => node.name === name) ?? assert.fail(name);
}

async function call<T>(
  name: string,
  request: (client: RpcClient, options: { metadata: { macaroon: string } }) => Promise<T>,
): Promise<T> {
  const { grpcHost, certPath, macaroonPath } = await getNode(name);
  const client = createRpcClient(grpcHost, { ca: readFileSync(certPath) });
  const metadata = { macaroon: readFileSync(macaroonPath, "hex") };
  return request(client, { metadata }).finally(() => client.close());
}

const getInfo = (name: string) =>
  call(name, (client, options) => client.unary(lightning.methods.GetInfo, {}, options));

const getCoins = (name: string) =>
  call(name, async (client, options) =>
    Number((await client.unary(lightning.methods.WalletBalance, {}, options)).confirmed_balance),
  );

/** Adds the peer bob, with a channel from lnd in which both sides can spend. */
async function addBob(): Promise<void> {
  await succeed("add-peer bob");
  await succeed("open-channel lnd-1 bob 1000000 --pushed 400000");
}

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
  return up();
});
afterEach(async () => {
  await lab.interrupt();
  rmSync(dir, { recursive: true });
});

test("an added peer has funds and its own settings, and is paid through a new channel", async () => {
  const env = read(".env");
  const bob = await succeed("add-peer bob --alias Bobby --lnd-version 0.19");
  const { alias, version, identity_pubkey } = await getInfo("bob");
  assert.deepEqual([alias, version.slice(0, 5), identity_pubkey], ["Bobby", "0.19.", bob.pubkey]);
  assert.equal(await getCoins("bob"), 100_000_000);
  await succeed("open-channel lnd-1 bob 1000000 --pushed 400000");
  const { invoice } = await succeed("create-invoice 500 --payee bob");
  const { preimage } = await succeed(`pay ${invoice} --from alice`);
  assert.deepEqual(await listChannels(), ["lnd:alice", "lnd:bob"]);
  assert.match(read("lab.json"), new RegExp(bob.pubkey));
  assert.equal(read(".env"), env);
  const log = read("logs/bob.log");
  assert.match(
    log,
    /Lightning\.GetInfo \(grpc, \d+ ms\): OK\n[\s\S]*500 sat from alice to bob settled/,
  );
  assert.ok(!log.includes(preimage));
});

test("bad names and settings are refused, and change nothing", async () => {
  await succeed("add-peer bob");
  mkdirSync(join(dir, "nodes/taken"));
  writeFileSync(join(dir, "nodes/taken/tls.key"), "mine");
  const { nodes, height } = await readStatus();
  for (const name of ["Bob", "../x", "a/b", "x".repeat(32)]) {
    await refuse(`add-peer ${name}`, 2, /cannot name a peer/);
  }
  for (const name of ["lnd", "lnd-2", "etcd"]) await refuse(`add-peer ${name}`, 2, /is reserved/);
  await refuse("add-peer bob", 1, /already has a peer named bob/);
  await refuse("add-peer taken", 1, /tls\.key .*in the way/);
  await refuse("add-peer x --lnd-version 0.3", 2, /no lnd version "0\.3"/);
  await refuse("add-peer x --lnd-flag=--no-such-flag", 2, /unknown flag/);
  await refuse(
    "set-node bob --lnd-flag=--rpclisten=:1",
    2,
    /--rpclisten cannot be set for one node/,
  );
  await refuse("set-node bob --lnd-flag=--sim.hold-in=LOCKED", 2, /cannot be set for one node/);
  await refuse("set-node bob --lnd-flag=--db.etcd.namespace=x", 2, /cannot be set for one node/);
  await refuse("set-node bob --lnd-flag=-- --alias X", 2, /"--" is not an lnd flag/);
  await refuse(`set-node bob --alias ${"é".repeat(17)}`, 2, /at most 32 bytes/);
  await refuse("remove-peer lnd-1", 2, /only a peer can be removed/);
  await refuse("remove-peer constructor", 2, /no node constructor, only lnd-1, alice, bob/);
  await refuse("open-channel bob bob 100000", 2, /to itself/);
  await refuse("open-channel bob carol 100000", 2, /no node carol/);
  await refuse("open-channel bob alice 1btc", 2, /too large|max/);
  await refuse("close-channel alice bob", 2, /no channel between/);
  const now = await readStatus();
  assert.deepEqual([now.nodes, now.height], [nodes, height]);
  assert.equal(read("nodes/taken/tls.key"), "mine");
});

test("a node that does not work with new settings gets its old ones back", async () => {
  await addBob();
  const flags = "--lnd-flag=--upfront-shutdown-address=nowhere";
  for (const name of ["bob", "lnd-1"]) {
    await refuse(`set-node ${name} ${flags}`, 1, /keeps its earlier settings/);
    assert.equal((await getInfo(name)).num_active_channels, name === "bob" ? 1 : 2);
  }
});

test("a password in a node's flags is kept, but never shown", async () => {
  await succeed("add-peer bob");
  await succeed("set-node bob --lnd-flag=--tor.password=hunter22");
  const { flags } = await succeed("set-node bob --alias Bobby");
  assert.deepEqual(flags, ["--tor.password=***"]);
  assert.doesNotMatch(JSON.stringify(await readStatus()) + read("lab.json"), /hunter22/);
  assert.match(read("state/leaderlab.json"), /hunter22/);
});

test("a command does not follow a stale lab.json to another lab", async () => {
  const [info, { height }] = [read("lab.json"), await readStatus()];
  writeFileSync(join(dir, "lab.json"), JSON.stringify({ ...JSON.parse(info), pid: 1 }));
  await refuse("mine 1", 1, /is not ready/).finally(() =>
    writeFileSync(join(dir, "lab.json"), info),
  );
  assert.equal((await readStatus()).height, height);
});

test("a peer stays until the payments that only it can finish have ended", async () => {
  await addBob();
  const { invoice: held } = await succeed("create-invoice 700 --payee alice --outcome hold");
  await succeed(`pay ${held} --from bob`);
  await refuse("remove-peer bob --force", 1, /bob is still sending the payment/);
  await succeed(`cancel-invoice ${held}`);
  const { invoice, paymentHash } = await succeed("create-invoice 700 --payee lnd");
  await succeed("fail-next-payment stuck");
  await succeed(`pay ${invoice} --from bob`);
  await refuse(
    "remove-peer bob --force",
    1,
    new RegExp(`still sending the payment ${paymentHash}`),
  );
  await succeed(`cancel-invoice ${paymentHash}`);
});

test("a removed method and a refused keysend are explained once, and the advice works", async () => {
  const dest = Buffer.from((await getNode("lnd-1")).pubkey ?? "", "hex");
  const keysend = (byte: number) =>
    call("alice", async (client, options) => {
      const preimage = Buffer.alloc(32, byte);
      const payment_hash = createHash("sha256").update(preimage).digest();
      const records = { dest_custom_records: { 5482373484: preimage }, no_inflight_updates: true };
      const request = { dest, amt: 10, payment_hash, timeout_seconds: 60, ...records };
      const updates = client.serverStream(router.methods.SendPaymentV2, request, options);
      for await (const { status } of updates) return status;
      return undefined;
    });
  const sendSync = () =>
    call("lnd-1", (client, options) =>
      client.unary(lightning.methods.SendPaymentSync, {}, options),
    );
  for (const byte of [1, 2]) {
    await assert.rejects(sendSync(), { code: "UNIMPLEMENTED" });
    assert.equal(await keysend(byte), "FAILED");
  }
  const { hints } = await readStatus();
  assert.equal(hints.length, 2);
  assert.match(hints.join(), /SendPaymentSync.*--lnd-version 0\.20.*keysend.*--accept-keysend/);
  for (const text of [lab.terminal.stderr, read("logs/lnd-1.log")]) {
    for (const hint of hints) assert.equal(text.split(hint).length, 2);
  }
  await succeed("set-node lnd --lnd-version 0.20 --lnd-flag=--accept-keysend");
  await assert.rejects(sendSync(), ({ code }) => code !== "UNIMPLEMENTED");
  assert.equal(await keysend(3), "SUCCEEDED");
  assert.deepEqual((await readStatus()).hints, []);
});

test("a peer with a payment in flight is removed only by force, and a stopped lab can reuse its name", async () => {
  await addBob();
  const { invoice, paymentHash } = await succeed(
    "create-invoice 5000 --payee alice --outcome hold",
  );
  await succeed(`pay ${invoice} --from lnd`);
  await refuse("remove-peer alice", 1, /has a payment in flight.*--force/);
  const { closedChannels } = await succeed("remove-peer alice --force");
  assert.deepEqual(
    closedChannels.map(({ isForced }: { isForced: boolean }) => isForced),
    [true],
  );
  assert.equal(existsSync(join(dir, "nodes/alice")), false);
  for (const blocks of [200, 1, 6, 6]) await succeed(`mine ${blocks}`);
  const status = await call("lnd-1", async (client, options) => {
    const request = { payment_hash: Buffer.from(paymentHash, "hex"), no_inflight_updates: true };
    const updates = client.serverStream(router.methods.TrackPaymentV2, request, options);
    for await (const update of updates) return update.status;
    return undefined;
  });
  assert.equal(status, "FAILED");

  // A stopped lab changes while its ports are in use, and keeps the other nodes as they were.
  const [lnd, bob] = (await readStatus()).nodes;
  const [env, coins] = [read(".env"), await getCoins("lnd-1")];
  await succeed("down");
  assert.deepEqual(await lab.ended, { code: 0 });
  assert.deepEqual([(await run("status")).code, (await run("down")).code], [1, 0]);
  const squatter = createServer().listen(Number(lnd?.grpcHost.split(":")[1]), "127.0.0.1");
  await once(squatter, "listening");
  const alice = await succeed("add-peer alice").finally(() => squatter.close());
  assert.equal(read(".env"), env);

  await up("--peers=carol", "--channel=carol:alice=50000");
  const { nodes } = await readStatus();
  assert.deepEqual(nodes.slice(0, 2), [lnd, bob]);
  assert.deepEqual([nodes[2]?.pubkey, nodes[2]?.grpcHost], [alice.pubkey, alice.grpcHost]);
  // The first alice had channels and payments, and this one is a new node.
  assert.deepEqual([await getCoins("alice"), (await getInfo("alice")).num_peers], [100_000_000, 1]);
  assert.deepEqual(await listChannels(), ["lnd:bob", "carol:alice"]);

  await succeed("stop bob");
  await refuse("close-channel lnd bob", 1, /bob is offline/);
  await succeed("remove-peer bob");
  assert.ok((await getCoins("lnd-1")) > coins + 590_000);
  await succeed("close-channel alice carol");

  // Repeating the flags does not reopen the channel that was closed.
  await lab.interrupt();
  await up("--peers=carol", "--channel=carol:alice=50000");
  assert.deepEqual(await listChannels(), []);
  assert.match(lab.terminal.stderr, /the lab keeps alice/);
});
