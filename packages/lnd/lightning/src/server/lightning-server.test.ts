import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { Deferred } from "@leaderlab/lnd-node";
import { addCaveat, parseMacaroon, serialiseMacaroon } from "@leaderlab/lnd-node/macaroon";
import { assertHas } from "@leaderlab/lnd-node/testing";
import * as lnd from "@leaderlab/proto/lnd";
import { bytes, createChainLab, createMemoryLab, hex, ln } from "../testing/memory-lab.ts";
import { MemoryNode } from "../testing/memory-node.ts";

const { GenSeed, InitWallet, UnlockWallet, ChangePassword } = lnd.walletUnlocker.methods;
const folder = "/lnd/data/chain/bitcoin/regtest";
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

function assertLogged({ log }: MemoryNode, lines: readonly string[]): void {
  const found = log.flatMap((line) => lines.filter((item) => line.startsWith(item)));
  assert.deepEqual(found, lines);
}

test("a graceful shutdown rewrites channel.backup", async () => {
  const node = await start("--noseedbackup");
  const before = node.files.get(`${folder}/channel.backup`) ?? assert.fail("no backup");
  void node.process.stop();
  await clock.advance(1000);
  assert.notDeepEqual(node.files.get(`${folder}/channel.backup`) ?? before, before);
});

test("a migration delays the start, and a node without peers for neutrino never serves", async () => {
  const migrating = await start("--sim.migration-time=1500ms");
  assert.equal(migrating.process.state, "WAITING_TO_START");
  await clock.advance(1000);
  assertLogged(migrating, [
    "INF CHDB Performing database schema migration",
    "INF LTND Waiting for wallet encryption password",
  ]);
  void migrating.process.stop();
  await clock.advance(1000);
  assert.match(getExit(migrating)?.message ?? "", /wallet password listeners: shutting down$/);

  const node = await start("--noseedbackup", "--bitcoin.node=neutrino", "--alias=ann");
  assertHas(await node.call(ln.GetInfo), {
    block_height: 0,
    best_header_timestamp: "1296688602",
    wallet_synced: false,
    alias: "ann",
    graph_cache_status: "GRAPH_CACHE_STATUS_LOADING",
  });
  node.process.overrides.update({ blockHeight: 7, syncedToChain: true });
  assertHas(await node.call(ln.GetInfo), { block_height: 7, synced_to_chain: true });
  await node.assertRejects(ln.ConnectPeer, {}, [[{}, "still in the process of starting"]]);
  await node.assertRejects(ln.DisconnectPeer, {}, [[{}, "still in the process of starting"]]);
  await node.call(ln.StopDaemon);
  await clock.advance(1000);
  assert.deepEqual(getExit(node), { code: 0 });
  assert.equal(node.files.has(`${folder}/channel.backup`), false);
});

async function startWithWallet(request: lnd.InitWalletRequestInput = {}) {
  const node = await start();
  const { cipher_seed_mnemonic } = await node.call(GenSeed, { seed_entropy: bytes(16) });
  const complete = { cipher_seed_mnemonic, wallet_password: password, ...request };
  const { admin_macaroon } = await node.call(InitWallet, complete);
  await clock.advance(1000);
  return { node, admin: admin_macaroon.toString("hex"), complete };
}

test("two wallets with the same entropy and root key are the same node and accept each other's macaroons", async () => {
  const macaroon_root_key = bytes(32, 9);
  const first = await startWithWallet({ macaroon_root_key });
  const second = await startWithWallet({ macaroon_root_key, stateless_init: true });
  assert.equal(second.node.files.has(`${folder}/admin.macaroon`), false);
  second.node.macaroon = first.admin;
  const [one, other] = [await first.node.call(ln.GetInfo), await second.node.call(ln.GetInfo)];
  assert.equal(one.identity_pubkey, other.identity_pubkey);

  const node = await run(second.node);
  await node.assertRejects(GenSeed, {}, [[{}, "wallet already exists"]]);
  await node.assertRejects(InitWallet, first.complete, [
    [{ cipher_seed_mnemonic: [] }, "already exists"],
  ]);
  await node.assertRejects(ChangePassword, { current_password: password, new_password: password }, [
    [{ new_password: bytes(7) }, "at least 8 characters"],
    [{ current_password: bytes(8) }, "invalid passphrase"],
    [{ new_macaroon_root_key: true }, "add the --stateless_init flag"],
  ]);
  const change = { current_password: password, new_password: bytes(8), stateless_init: true };
  await node.call(ChangePassword, change);
  await (await run(node)).call(UnlockWallet, { wallet_password: bytes(8), stateless_init: true });
  await clock.advance(1000);
  await node.call(ln.GetInfo);
  assert.equal(node.files.has(`${folder}/admin.macaroon`), false);
});

test("a password change with a new root key replaces the macaroons, and --noseedbackup needs no old password", async () => {
  const node = await start("--noseedbackup");
  const old = Buffer.from(node.files.get(`${folder}/admin.macaroon`) ?? []).toString("hex");
  await run(node);
  await node.call(ChangePassword, { new_password: password, new_macaroon_root_key: true });
  await clock.advance(1000);
  await node.call(ln.GetInfo);
  node.macaroon = old;
  await node.assertRejects(ln.GetInfo, {}, [[{}, "signature mismatch"]]);
});

const lab = createMemoryLab(clock);
const running = await lab.start();
const infoRead = { entity: "info", action: "read" };

test("a baked macaroon works until its root key is deleted", async (context) => {
  await running.assertRejects(ln.BakeMacaroon, {}, [
    [{}, "permission list cannot be empty"],
    [{ permissions: [{ entity: "x", action: "read" }] }, "invalid permission entity"],
    [{ permissions: [{ entity: "info", action: "x" }] }, "invalid permission action. supported"],
    [{ permissions: [{ entity: "uri", action: "/x/y" }] }, "must be an existing URI"],
    [{ permissions: [{ entity: "uri", action: ln.SendPaymentSync.path }] }, "an existing URI"],
  ]);
  const foreign = [{ entity: "x", action: "y" }];
  await running.call(ln.BakeMacaroon, { permissions: foreign, allow_external_permissions: true });
  const permissions = [infoRead, { entity: "uri", action: ln.ListPeers.path }];
  const { macaroon } = await running.call(ln.BakeMacaroon, { permissions, root_key_id: 9 });
  assert.deepEqual((await running.call(ln.ListMacaroonIDs)).root_key_ids, ["0", "9"]);

  const check = { macaroon: hex(macaroon), check_default_perms_from_full_method: true };
  const local = serialiseMacaroon(addCaveat(parseMacaroon(check.macaroon), "ipaddr ::1"));
  for (const request of [
    { ...check, fullMethod: ln.GetInfo.path },
    { macaroon: local, permissions: [infoRead] },
  ]) {
    assert.deepEqual(await running.call(ln.CheckMacaroonPermissions, request), { valid: true });
  }
  await running.assertRejects(ln.CheckMacaroonPermissions, check, [
    [{ permissions: [infoRead] }, "at the same time"],
    [{}, "without providing the full method name"],
    [{ fullMethod: "/x/y" }, "no permissions found for full method /x/y"],
    [{ fullMethod: ln.SendPaymentSync.path }, "no permissions found"],
  ]);
  await assert.rejects(
    running.call(ln.CheckMacaroonPermissions, { ...check, fullMethod: ln.SendCoins.path }),
    { code: "INVALID_ARGUMENT", message: "permission denied" },
  );
  await running.assertRejects(ln.DeleteMacaroonID, {}, [[{}, "cannot be deleted"]]);
  for (const deleted of [true, false]) {
    assert.deepEqual(await running.call(ln.DeleteMacaroonID, { root_key_id: 9 }), { deleted });
  }
  running.macaroon = macaroon;
  context.after(() => Object.assign(running, { macaroon: undefined }));
  await running.assertRejects(ln.GetInfo, {}, [[{}, "root key with id 9 doesn't exist"]]);
});

test("with --no-macaroons calls need none, and none is written or baked", async () => {
  const node = await lab.start("--no-macaroons");
  assert.deepEqual([...node.files.keys()], [`${folder}/channel.backup`]);
  await node.assertRejects(ln.ListMacaroonIDs, {}, [[{}, "macaroon authentication disabled"]]);
});

test("DebugLevel lists the subsystems, and changes their levels", async () => {
  assert.match(
    (await running.call(ln.DebugLevel, { show: true })).sub_systems,
    /^ACSM ARPC .* CHST /,
  );
  const { sub_systems } = await running.call(ln.DebugLevel, { level_spec: "warn,ARPC=trace" });
  assert.match(sub_systems, /^ACSM=WRN, ARPC=TRC, /);
  await running.assertRejects(ln.DebugLevel, {}, [
    [{ level_spec: "loud" }, "the specified debug level [loud] is invalid"],
  ]);
});

test("a middleware must register in time, with a name and exactly one mode", async () => {
  const node = await lab.start("--rpcmiddleware.enable");
  const register = (registration: lnd.MiddlewareRegistrationInput) => {
    const stream = node.bidi(ln.RegisterRPCMiddleware);
    stream.send({ register: { middleware_name: "other", ...registration } });
    return stream;
  };
  const guard = register({ middleware_name: "guard", custom_macaroon_caveat_name: "fives" });
  assertHas(await guard.one(), { reg_complete: true });
  for (const [registration, text] of [
    [{ middleware_name: "four", read_only_mode: true }, /invalid middleware name/],
    [{ read_only_mode: true, custom_macaroon_caveat_name: "a" }, /at the same time/],
    [{ custom_macaroon_caveat_name: "four" }, /need to set either/],
    [{ custom_macaroon_caveat_name: "fives" }, /caveat name 'fives': guard/],
  ] as const) {
    assert.match(await register(registration).finalStatus(), text);
  }
  const connect = () => node.bidi(ln.RegisterRPCMiddleware);
  const [silent, closed, confused] = [connect(), connect(), connect()];
  closed.close();
  confused.send({ feedback: {} });
  assert.match(await closed.finalStatus(), /initial middleware registration message: EOF/);
  assert.match(await confused.finalStatus(), /invalid initial middleware/);
  await clock.advance(2000);
  assert.equal(await silent.finalStatus(), "context deadline exceeded");

  // What a read-only middleware offers as a replacement is ignored.
  const watcher = register({ read_only_mode: true });
  await watcher.one();
  const info = node.call(ln.GetInfo);
  for (const [index, direction] of (["request", "response"] as const).entries()) {
    const request = await watcher.one();
    assertHas(request, { request_id: "1", msg_id: String(index + 1) });
    assertHas(request[direction], { stream_rpc: false, is_error: false });
    watcher.send({ ref_msg_id: 99 });
    watcher.send({ ref_msg_id: request.msg_id, feedback: { replace_response: true } });
  }
  assert.equal((await info).identity_pubkey, node.key);
  assert.deepEqual(await guard.take(), []);
  const failing = assert.rejects(node.call(ln.GetInfo), /interceptor RPC client quit/);
  watcher.send({ ref_msg_id: (await watcher.one()).msg_id });
  assert.match(await watcher.finalStatus(), /unknown middleware message/);
  await failing;
  guard.close();
  assert.equal(await guard.finalStatus(), "EOF");
});

test("a node that finishes its start after SIGTERM leaves its successor online", async () => {
  const { clock, lightning, ledger, serve } = await createChainLab();
  const successor = await serve(new MemoryNode({ clock, lightning, seed: 1 }), []);
  const opened = new Deferred<void>();
  const openLocalStore = () => opened.promise.then(() => successor.store);
  const node = new MemoryNode({ clock, lightning, seed: 2, machine: { openLocalStore } });
  await node.launch(["--noseedbackup", "--db.backend=postgres", "--db.postgres.dsn=postgres://db"]);
  void node.process.stop();
  await clock.advance(1000);
  opened.resolve();
  await clock.advance(1000);
  assert.ok(node.events.some((event) => event.kind === "state" && event.state === "UNLOCKED"));
  assert.notEqual(getExit(node), undefined);
  assert.notEqual(await lightning.find(successor.key), undefined);
  assert.equal(ledger.isOnline(successor.key), true);
});
