import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { EtcdClientError } from "@leaderlab/election-core";
import { NaiveEtcd } from "@leaderlab/election-core/testing";
import * as lnd from "@leaderlab/proto/lnd";
import { Deferred } from "../async/deferred.ts";
import { quickKey } from "../crypto/quick-key.ts";
import { DatabaseError } from "../db/key-value-store.ts";
import { assertHas } from "../testing/assert-has.ts";
import { MemoryNode } from "../testing/memory-node.ts";
import type { CreateServer } from "./server.ts";

const { GetState, SubscribeState } = lnd.state.methods;
const { GetVersion } = lnd.versioner.methods;
const bytes = (length: number) => Buffer.alloc(length, 1);
const { GenSeed, InitWallet, UnlockWallet, ChangePassword } = lnd.walletUnlocker.methods;
const password = Buffer.from("12345678");
const clock = createVirtualClock();

/** Kills the node's process if it has one, starts a new one, and advances the clock by a second. */
async function run(node: MemoryNode, ...flags: string[]) {
  await node.process?.kill();
  node.log.length = 0;
  await node.launch(flags);
  await clock.advance(1000);
  return node;
}

const start = (...flags: string[]) => run(new MemoryNode({ clock, seed: 1 }), ...flags);
const getExit = (node: MemoryNode) =>
  node.events.findLast((event) => event.kind === "exited")?.exit;
const eventKinds = ({ events }: MemoryNode) =>
  events.map(({ kind }) => kind).filter((kind) => kind !== "state" && kind !== "committed");

function assertLogged({ log }: MemoryNode, lines: readonly string[]): void {
  const found = log.flatMap((line) => lines.filter((item) => line.startsWith(item)));
  assert.deepEqual(found, lines);
}

function createCluster(authenticate = async () => {}) {
  const etcd = new NaiveEtcd(clock);
  const closed: string[] = [];
  const campaign = (id: string, ...flags: string[]) => {
    const connectEtcd = () =>
      Object.assign(etcd.connect(id), { authenticate, close: () => void closed.push(id) });
    const node = new MemoryNode({ clock, seed: 1, machine: { connectEtcd } });
    const election = ["--cluster.enable-leader-election", "--db.etcd.namespace=ns"];
    return run(node, ...election, `--cluster.id=${id}`, ...flags);
  };
  const join = (id: string, ...flags: string[]) => campaign(id, "--noseedbackup", ...flags);
  return { etcd, closed, join, campaign };
}

async function createWallet(node: MemoryNode): Promise<void> {
  const { cipher_seed_mnemonic } = await node.call(GenSeed);
  await node.call(InitWallet, { cipher_seed_mnemonic, wallet_password: password });
  await clock.advance(1000);
}

test("the State service follows a node from WAITING_TO_START to SERVER_ACTIVE", async () => {
  const { join, campaign } = createCluster();
  const leader = await join("a");
  const node = await campaign("b");
  assert.deepEqual(await node.call(GetState), { state: "WAITING_TO_START" });
  const states = node.stream(SubscribeState);
  void leader.process.stop();
  await clock.advance(1000);
  await node.assertRejects(GetVersion, {}, [[{}, "wallet not created"]]);
  await createWallet(node);
  assert.deepEqual(
    (await states.take()).map(({ state }) => state),
    ["WAITING_TO_START", "NON_EXISTING", "UNLOCKED", "RPC_ACTIVE", "SERVER_ACTIVE"],
  );
  assertHas(await node.call(GetVersion), { app_major: 0 });
});

test("the life cycle opens its server before it is unlocked, and calls each hook in its state", async () => {
  const calls: string[] = [];
  const createServer: CreateServer = ({ hub }) => {
    const record = (name: string) => void calls.push(`${name} ${hub.state}`);
    return {
      createEndpoints: (builtIn) => builtIn,
      async open() {
        record("open");
        return {
          connect: async () => record("connect"),
          onStarting: () => record("starting"),
          onServing: () => record("serving"),
          onStopping: async () => record("stopping"),
        };
      },
    };
  };
  const node = await run(new MemoryNode({ clock, seed: 1, createServer }), "--noseedbackup");
  void node.process.stop();
  await clock.advance(1000);
  assert.deepEqual(calls, [
    "open NON_EXISTING",
    "connect NON_EXISTING",
    "starting RPC_ACTIVE",
    "serving SERVER_ACTIVE",
    "stopping SERVER_ACTIVE",
  ]);
});

test("no password opens a wallet from --noseedbackup, until ChangePassword sets one", async () => {
  const node = await run(await start("--noseedbackup"));
  const hello = Buffer.from("hello");
  const refused = /invalid passphrase for master public key/;
  await assert.rejects(node.call(UnlockWallet, { wallet_password: hello }), refused);
  const change = { new_password: password };
  await assert.rejects(node.call(ChangePassword, { ...change, current_password: hello }), refused);
  await node.call(ChangePassword, change);
  await clock.advance(1000);
  assert.equal(node.process.state, "SERVER_ACTIVE");
});

test("a host can accept the password of --noseedbackup, as held nodes need", async () => {
  const node = new MemoryNode({ clock, seed: 1, machine: { acceptsDefaultPassword: true } });
  await run(await run(node, "--noseedbackup"));
  await node.call(UnlockWallet, { wallet_password: Buffer.from("hello") });
  await clock.advance(1000);
  assert.equal(node.process.state, "SERVER_ACTIVE");
});

test("a node whose start fails stops the services that it has opened", async () => {
  let stopping: AbortSignal | undefined;
  const createServer: CreateServer = () => ({
    createEndpoints: (builtIn) => builtIn,
    async open({ signal }) {
      stopping = signal;
      return {};
    },
  });
  const node = new MemoryNode({ clock, seed: 1, createServer });
  await run(node, "--noseedbackup", "--sim.fail-in=UNLOCKED");
  assertHas(getExit(node), { code: 1 });
  assert.equal(stopping?.aborted, true);
});

test("a node that is killed while it derives a key exits at once, and is never unlocked", async () => {
  const derived = new Deferred<void>();
  const deriveKey: typeof quickKey = (...args) => derived.promise.then(() => quickKey(...args));
  const node = await run(
    new MemoryNode({ clock, seed: 1, machine: { deriveKey } }),
    "--noseedbackup",
  );
  void node.process.kill();
  await clock.advance(1);
  assert.deepEqual(getExit(node), { code: 137 });
  derived.resolve();
  await clock.advance(1000);
  assert.equal(node.process.state, "NON_EXISTING");
});

test("a killed node closes its ports before its services stop, so that it sends nothing more", async () => {
  let arePortsOpen = true;
  const stop = async () => {
    arePortsOpen = false;
  };
  const openPorts = async () => ({ rpcAddresses: [], restAddresses: [], stop });
  const node = await run(new MemoryNode({ clock, seed: 1, machine: { openPorts } }));
  const exited = node.process.kill();
  assert.equal(arePortsOpen, false);
  await exited;
});

test("a leader that is stopped resigns, and the waiting node takes over", async () => {
  const { etcd, closed, join } = createCluster();
  const [first, second, third] = [await join("a"), await join("b"), await join("c")];
  assert.deepEqual(
    [first.process.state, second.process.state],
    ["SERVER_ACTIVE", "WAITING_TO_START"],
  );
  assert.ok(etcd.keyNames().every((name) => name.startsWith("ns/leader/")));
  assert.ok(Number(first.process.candidacy?.revision) < Number(second.process.candidacy?.revision));
  assert.ok(first.events.some(({ kind }) => kind === "committed"));
  await second.assertRejects(GetVersion, {}, [[{}, "waiting to start"]]);
  void third.process.stop();
  void first.process.stop("interrupt");
  await clock.advance(1000);
  assert.deepEqual(eventKinds(first), [
    "campaigning",
    "elected",
    "resigning",
    "resigned",
    "exited",
  ]);
  assert.deepEqual(getExit(first), { code: 0 });
  assertLogged(first, [
    "INF LTND Using leader elector",
    "INF CLUS Applied namespace to leader elector: ns",
    "INF LTND Starting leadership campaign",
    "INF LTND Elected as leader",
    "INF LTND Opening the main database",
    "INF LTND Creating local graph and channel state DB instances",
    "INF LTND Database(s) now open",
    "INF LTND Received interrupt",
    "INF LTND Shutting down...",
    "INF LTND Gracefully shutting down with exit code 0 (stop requested).",
    "INF LTND Attempting to resign from leader role",
  ]);
  await first.assertRejects(GetVersion, {}, [[{}, "macaroon store is locked"]]);
  assert.deepEqual(getExit(third), {
    code: 1,
    message: "leadership campaign failed: context canceled",
  });
  assertLogged(third, ["ERR LTND Shutting down due to error in main method"]);
  assert.deepEqual(eventKinds(third), ["campaigning", "exited"]);
  assert.equal(second.process.state, "SERVER_ACTIVE");
  void first.process.stop();
  assertLogged(first, ["INF LTND Already shutting down..."]);

  assert.deepEqual(await second.process.kill(), { code: 137 });
  assert.deepEqual(eventKinds(second), ["campaigning", "elected", "exited"]);
  assert.equal(etcd.keyNames().length, 2);
  assert.deepEqual(closed.toSorted(), ["a", "b", "c"]);
});

test("a leader that cannot reach etcd stops at its health check, and gives up resigning after 5 seconds", async () => {
  const { etcd, join } = createCluster();
  const node = await join(
    "a",
    "--healthcheck.leader.interval=2s",
    "--healthcheck.leader.timeout=1s",
  );
  await clock.advance(2000);
  assert.deepEqual(eventKinds(node), ["campaigning", "elected"]);
  etcd.clients[0]?.setLink("silent");
  await clock.runUntil(() => eventKinds(node).includes("resigning"), 60_000);
  await clock.advance(4999);
  assert.equal(getExit(node), undefined);
  await clock.advance(1);
  assert.deepEqual(eventKinds(node).slice(2), ["leadershipLost", "resigning", "exited"]);
  assert.deepEqual(getExit(node), { code: 15 });
  assertLogged(node, [
    "INF SRVR Sending request for shutdown",
    "INF LTND Received shutdown request.",
    "ERR LTND Leader elector failed to resign",
  ]);
});

test("a wrong password for etcd ends the node, with one error in its log", async () => {
  const { closed, join } = createCluster(async () => {
    throw new EtcdClientError("INVALID_ARGUMENT", "authentication failed");
  });
  const node = await join("a", "--db.etcd.user=root");
  assertHas(getExit(node), { code: 1 });
  assert.equal(node.log.filter((line) => line.startsWith("ERR")).length, 1);
  assertLogged(node, ["ERR CLUS Unable to connect to etcd"]);
  assert.deepEqual(closed, ["a"]);
});

test("a node keeps its database in etcd under its namespace, and creates its wallet in one transaction", async () => {
  const { etcd, closed, join } = createCluster();
  const node = await join("a", "--db.backend=etcd", "--db.etcd.host=one,two");
  assertLogged(node, ["INF LTND Using remote etcd database!"]);
  assert.ok(etcd.keyNames().filter((name) => name.startsWith("ns/walletdb")).length > 763);
  assert.ok(etcd.requests("get").length < 100, "the addresses are read with one request");
  await node.process.kill();
  assert.deepEqual([...new Set(closed)], ["a"]);
});

test("a node whose first transaction fails closes its database and exits, and sqlite is not simulated", async () => {
  const node = new MemoryNode({ clock, seed: 1 });
  let isClosed = false;
  Object.assign(node.store, {
    update: () => Promise.reject(new DatabaseError("no")),
    close: async () => {
      isClosed = true;
    },
  });
  await run(node);
  assert.equal(isClosed, true);
  assert.match(getExit(node)?.message ?? "", /^unable to open databases: .*channeldb: no$/);
  assert.match(getExit(await start("--db.backend=sqlite"))?.message ?? "", /does not simulate/);
});

test("the WalletUnlocker checks a new wallet's password, seed and root key", async () => {
  const node = await start();
  const seed = await node.call(GenSeed, { aezeed_passphrase: password });
  await node.assertRejects(GenSeed, {}, [[{ seed_entropy: bytes(15) }, "instead got 15 bytes"]]);
  await node.assertRejects(InitWallet, { ...seed, wallet_password: password }, [
    [{ wallet_password: bytes(7) }, "at least 8 characters"],
    [{ recovery_window: -1 }, "recovery window -1 must be non-negative"],
    [{ macaroon_root_key: bytes(31) }, "exactly 32 bytes, is instead 31"],
    [{ extended_master_key: "x" }, "cannot specify both"],
    [{ cipher_seed_mnemonic: [], extended_master_key: "x" }, "is not simulated"],
    [{ cipher_seed_mnemonic: [] }, "must either specify"],
    [{ cipher_seed_mnemonic: ["x"] }, "word x"],
    [{}, "invalid passphrase"],
  ]);
  await node.assertRejects(UnlockWallet, {}, [[{}, "wallet not found"]]);
  await node.assertRejects(ChangePassword, {}, [[{}, "wallet not found"]]);
});

test("a password file opens the wallet, without its line end; a missing wallet needs another flag", async () => {
  const flag = "--wallet-unlock-password-file=/password";
  assert.match(getExit(await start(flag))?.message ?? "", /wallet does not exist/);
  const creating = await start(flag, "--wallet-unlock-allow-create");
  assert.deepEqual([creating.process.state, getExit(creating)], ["NON_EXISTING", undefined]);
  const node = await start();
  await createWallet(node);
  node.files.set("/password", Buffer.from("12345678\r\n"));
  assert.equal((await run(node, flag)).process.state, "SERVER_ACTIVE");
  assertLogged(node, ["INF LTND Attempting automatic wallet unlock"]);
  node.files.set("/password", Buffer.from("12345678 "));
  assert.match(getExit(await run(node, flag))?.message ?? "", /from file: invalid passphrase/);
});

test("a database that fails to close is logged, and the leader still resigns and exits", async () => {
  const node = await createCluster().join("a");
  Object.assign(node.store, { close: () => Promise.reject(new Error("input/output error")) });
  const exited = node.process.stop();
  await clock.advance(1000);
  assert.deepEqual(eventKinds(node).slice(2), ["resigning", "resigned", "exited"]);
  assert.deepEqual(await exited, { code: 0 });
  assertLogged(node, ["ERR LTND Unable to close the database: input/output error"]);
});

test("a shutdown waits for as long as Postgres does not answer", async () => {
  const unanswered = new Deferred<void>();
  const node: MemoryNode = new MemoryNode({
    clock,
    seed: 1,
    machine: {
      async openLocalStore(_config, { signal }) {
        signal.addEventListener("abort", () => unanswered.resolve());
        return node.store;
      },
    },
    createServer: () => ({
      createEndpoints: (builtIn) => builtIn,
      open: async () => ({ onStopping: () => unanswered.promise }),
    }),
  });
  await run(node, "--noseedbackup", "--db.backend=postgres", "--db.postgres.dsn=postgres://db");
  void node.process.stop();
  await clock.advance(600_000);
  assert.equal(getExit(node), undefined);
  unanswered.resolve();
  await clock.advance(1);
  assert.deepEqual(getExit(node), { code: 0 });
});

test("a node whose wallet or root key was overwritten says that its database is corrupt", async () => {
  for (const name of ["cpriv", "mhdpriv", "0"]) {
    const node = await start("--noseedbackup");
    const key = [...node.store.entries.keys()].find(
      (key) => key.endsWith(`${name}\0`) && key.length < 50,
    );
    node.store.entries.set(key ?? assert.fail(name), Buffer.from("junk"));
    assert.match(getExit(await run(node, "--noseedbackup"))?.message ?? "", /^corrupt wallet data/);
  }
});

test("before 0.19 the election's log lines have the ID in the sentence", async () => {
  const node = await createCluster().join("old", "--sim.version=0.18");
  assertLogged(node, ["INF LTND Using etcd leader elector", "INF LTND Elected as leader (old)"]);
});

test("before 0.18.3 a shutdown waits until the server has started", async () => {
  const statesOf = async (version: string) => {
    const node = new MemoryNode({ clock, seed: 1 });
    await node.launch(["--noseedbackup", `--sim.version=${version}`]);
    const states = () =>
      node.events.flatMap((event) => (event.kind === "state" ? event.state : []));
    while (!states().includes("RPC_ACTIVE")) await clock.advance(10);
    void node.process.stop();
    await clock.advance(1000);
    return states().at(-1);
  };
  assert.deepEqual(
    [await statesOf("0.18.2"), await statesOf("0.18.3")],
    ["SERVER_ACTIVE", "RPC_ACTIVE"],
  );
});
