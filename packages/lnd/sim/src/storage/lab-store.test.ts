import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { copyFileSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createSystemRandom, createVirtualClock } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { parseLndConfig, silentLog } from "@leaderlab/lnd-node";
import { lightning } from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { startLndNode } from "../node/start-lnd-node.ts";
import { LabStore } from "./lab-store.ts";

const key = Buffer.from("key");

function createFolder(context: TestContext) {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
  const clock = createVirtualClock();
  const stores: LabStore[] = [];
  context.after(async () => {
    for (const store of stores) await store.close();
    rmSync(folder, { recursive: true });
  });
  const path = join(folder, "lab.db");
  const open = async (file = path, beforeWrite = () => {}) => {
    const store = await LabStore.open(file, { clock, realClock: clock, beforeWrite });
    stores.push(store);
    return store;
  };
  /** Opens the file as a crash would leave it now, after `damage` has changed its bytes. */
  const openCopy = (damage = (_bytes: Buffer) => {}) => {
    const copy = join(folder, `copy-${stores.length}.db`);
    copyFileSync(path, copy);
    const bytes = readFileSync(copy);
    damage(bytes);
    writeFileSync(copy, bytes);
    return open(copy);
  };
  return { path, clock, open, openCopy };
}

const put = (store: LabStore, name: string, value: string) =>
  store.openDatabase(name).update(async (tx) => tx.put(key, Buffer.from(value)));
const get = async (store: LabStore, name: string) =>
  (await store.openDatabase(name).view((view) => view.get(key)))?.toString();
const height = (store: LabStore) => store.lightning.ledger.chain.tip.height;

test("a node's transaction carries the ledger's changes, and each wallet has its own keys", async (context) => {
  const { open, openCopy } = createFolder(context);
  const store = await open();
  store.lightning.ledger.mine(2);
  await put(store, "alice", "a");
  assert.equal(store.save(), undefined);
  const copy = await openCopy();
  assert.deepEqual(
    [height(copy), await get(copy, "alice"), await get(copy, "bob")],
    [102, "a", undefined],
  );
});

test("a rejected transaction neither loses the ledger's changes nor fails the store", async (context) => {
  const { open, openCopy } = createFolder(context);
  const store = await open();
  store.lightning.ledger.mine(1);
  await assert.rejects(
    store.openDatabase("alice").update(() => Promise.reject(new Error("refused"))),
    /refused/,
  );
  await store.save();
  assert.equal(height(await openCopy()), 101);
});

test("after a failed write nothing is written or acknowledged, even if the disk recovers", async (context) => {
  const { path, open, openCopy } = createFolder(context);
  let isFull = false;
  const store = await open(path, () => assert.ok(!isFull, "the disk is full"));
  const parsed = parseLndConfig([
    ...["--bitcoin.regtest", "--bitcoin.node=nochainbackend", "--noseedbackup", "--no-macaroons"],
    ...[`--lnddir=${path}-lnd`, "--rpclisten=127.0.0.1:0", "--norest"],
  ]);
  assert.equal(parsed.outcome, "config");
  const events = new EventEmitter();
  const serving = once(events, "SERVER_ACTIVE");
  await using node = await startLndNode(parsed.config, {
    clock: createRealClock(),
    random: createSystemRandom(),
    log: silentLog,
    lightning: store.lightning,
    onEvent: (event) => event.kind === "state" && events.emit(event.state),
  });
  await serving;
  const ca = readFileSync(parsed.config.tls.certPath);
  const client = createRpcClient(node.rpcAddresses[0] ?? "", { ca });
  context.after(() => client.close());
  const getInfo = () => client.unary(lightning.methods.GetInfo, {});
  store.lightning.ledger.mine(1);
  assert.equal((await getInfo()).block_height, 101);
  isFull = true;
  store.lightning.ledger.mine(1);
  await assert.rejects(getInfo());
  assert.match((await store.failed).message, /the disk is full/);
  isFull = false;
  await assert.rejects(put(store, "alice", "a"), /the disk is full/);
  assert.equal(height(await openCopy()), 101);
});

for (const [name, enqueue] of Object.entries({
  save: async (store: LabStore) => store.save(),
  transaction: (store: LabStore) => put(store, "bob", "b"),
})) {
  test(`a ${name} that is queued behind a failing write fails too`, async (context) => {
    const { path, open, openCopy } = createFolder(context);
    let writes = 0;
    const store = await open(path, () => assert.ok(++writes > 1, "the disk is full"));
    store.lightning.ledger.mine(1);
    await Promise.all([
      assert.rejects(put(store, "alice", "a"), /the disk is full/),
      assert.rejects(enqueue(store), /the disk is full/),
    ]);
    assert.equal(await get(await openCopy(), "bob"), undefined);
  });
}

test("a power failure can lose only what was not synced, and damage before that is refused", async (context) => {
  const { path, clock, open, openCopy } = createFolder(context);
  const store = await open();
  await put(store, "alice", "synced");
  const syncedBytes = statSync(path).size;
  await clock.advance(1000);
  for (const value of ["lost", "lost too"]) await put(store, "alice", value);
  const punchHole = (offset: number) => (bytes: Buffer) => void bytes.fill(0, offset, offset + 8);
  assert.equal(await get(await openCopy(punchHole(syncedBytes + 20)), "alice"), "synced");
  await assert.rejects(openCopy(punchHole(syncedBytes - 20)), /is damaged at byte/);
});
