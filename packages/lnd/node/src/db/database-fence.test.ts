import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { Deferred } from "../async/deferred.ts";
import { DatabaseFence } from "./database-fence.ts";
import type { KeyValueStore } from "./key-value-store.ts";
import { createMemoryStore } from "./memory-store.ts";

const key = Buffer.from("key");
const write = (store: KeyValueStore, value: string) =>
  store.update(async (tx) => tx.put(key, Buffer.from(value)));
const read = (store: KeyValueStore) =>
  store.view(async (view) => (await view.get(key))?.toString());

/** Creates a fenced database. Each process that opens it records what happens to it in `events`. */
function createDatabase(options?: { readonly graceMs: number }) {
  const clock = createVirtualClock();
  const fence = new DatabaseFence(options);
  const shared = createMemoryStore();
  const events: string[] = [];
  const logs: string[] = [];
  const open = (name: string, signal = new AbortController().signal) => {
    const record = (event: string) => void events.push(`${name} ${event}`);
    const connection: KeyValueStore = {
      update: (work) => shared.update(work),
      view: (work) => shared.view(work),
      close: async () => record("disconnected"),
    };
    const deps = {
      clock,
      log: (_level: string, _subsystem: string, message: string) => void logs.push(message),
      onFenced: () => record("fenced"),
      requestShutdown: () => record("shut down"),
    };
    return fence.takeOver(connection, deps, signal);
  };
  return { clock, events, logs, open };
}

test("the database serves only the process that opened it last", async () => {
  const { events, open } = createDatabase();
  const old = await open("old");
  await write(old, "before");
  const successor = await open("successor");
  assert.deepEqual(events, ["old disconnected"]);
  await assert.rejects(write(old, "late"), /SQLSTATE 42501/);
  await assert.rejects(read(old), /SQLSTATE 42501/);
  assert.equal(await read(successor), "before");
});

test("a transaction that is open at the takeover is rolled back", async () => {
  const { open } = createDatabase();
  const old = await open("old");
  const [hasWritten, mayCommit] = [new Deferred<void>(), new Deferred<void>()];
  const transaction = old.update(async (tx) => {
    tx.put(key, Buffer.from("late"));
    hasWritten.resolve();
    await mayCommit.promise;
  });
  await hasWritten.promise;
  const successor = await open("successor");
  mayCommit.resolve();
  await assert.rejects(transaction, /SQLSTATE 57P01/);
  assert.equal(await read(successor), undefined);
});

test("a refused process logs the error, and shuts down once, 100 ms after the first", async () => {
  const { clock, events, logs, open } = createDatabase();
  const old = await open("old");
  await open("successor");
  events.length = 0;
  await assert.rejects(read(old));
  await clock.advance(99);
  await assert.rejects(read(old));
  assert.deepEqual(events.splice(0), ["old fenced"]);
  assert.match(logs.join(), /SQLSTATE 42501/);
  await clock.advance(1);
  assert.deepEqual(events.splice(0), ["old shut down"]);
  await clock.advance(1000);
  assert.deepEqual(events, []);
});

test("the holder's own errors pass through, and do not stop it", async () => {
  const { events, open } = createDatabase();
  const store = await open("holder");
  const error = new Error("conflict");
  await assert.rejects(
    store.update(() => Promise.reject(error)),
    error,
  );
  assert.deepEqual(events, []);
});

test("a takeover waits for the grace period, during which the old process keeps its access", async () => {
  const { clock, open } = createDatabase({ graceMs: 3000 });
  const old = await open("old");
  const opening = open("successor");
  await clock.advance(2999);
  await write(old, "in time");
  await clock.advance(1);
  assert.equal(await read(await opening), "in time");
  await assert.rejects(write(old, "late"), /SQLSTATE 42501/);
});

test("the wait ends as soon as the old process has closed the database", async () => {
  const { open } = createDatabase({ graceMs: 3000 });
  const old = await open("old");
  await write(old, "kept");
  const opening = open("successor");
  await old.close();
  assert.equal(await read(await opening), "kept");
});

test("a process that ends during the wait does not take over", async () => {
  const { events, open } = createDatabase({ graceMs: 3000 });
  const old = await open("old");
  const killed = new AbortController();
  const opening = open("successor", killed.signal);
  killed.abort(new Error("killed"));
  await assert.rejects(opening, /killed/);
  await write(old, "kept");
  assert.deepEqual(events, ["successor disconnected"]);
});
