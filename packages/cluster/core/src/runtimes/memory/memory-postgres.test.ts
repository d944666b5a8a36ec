import assert from "node:assert/strict";
import { test } from "node:test";
import { createHostClock, createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import type { KeyValueStore, LndConfig } from "@leaderlab/lnd-node";
import { openPostgresBackend, selectPaymentsStore } from "@leaderlab/lnd-node/postgres";
import { getRelease, latestRelease } from "@leaderlab/lnd-node/release";
import { MemoryNetwork } from "./memory-network.ts";
import { MemoryPostgres } from "./memory-postgres.ts";
import { createMemoryPostgresClient } from "./memory-postgres-client.ts";
import { VirtualTime } from "./virtual-time.ts";

const hourMs = 3_600_000;
const valueKey = Buffer.from("channeldb-value\x00", "latin1");
const bucketKey = Buffer.from("channeldb-bucket\xff", "latin1");
const shutdownMessage =
  "FATAL: terminating connection due to administrator command (SQLSTATE 57P01)";

const read = (store: KeyValueStore, key = valueKey) => store.view((view) => view.get(key));
const write = (store: KeyValueStore, text = "1") =>
  store.update(async (tx) => tx.put(valueKey, Buffer.from(text)));

/** Returns an object whose `result` becomes "ok" or the error's message. */
function track(work: Promise<unknown>): { result: string } {
  const state = { result: "pending" };
  work.then(
    () => Object.assign(state, { result: "ok" }),
    (error: Error) => Object.assign(state, { result: error.message }),
  );
  return state;
}

async function setUp(settings: Partial<LndConfig["db"]["postgres"]> = {}) {
  const clock = createVirtualClock();
  const time = new VirtualTime(clock);
  const network = new MemoryNetwork({ clock, seed: 1 });
  const server = new MemoryPostgres(network, clock);
  const connect = createMemoryPostgresClient(network, {
    name: "lnd-1",
    clock: createHostClock(clock),
  });
  const log: string[] = [];
  const open = (
    overrides: typeof settings = {},
    node: Partial<Pick<LndConfig, "network" | "release">> = {},
  ) =>
    openPostgresBackend(
      {
        network: "regtest",
        release: latestRelease,
        ...node,
        db: {
          postgres: {
            dsn: server.dsn,
            timeoutMs: 0,
            maxConnections: 50,
            usesNativeSql: false,
            skipsMigrations: false,
            channelSampleIntervalMs: 60_000,
            ...settings,
            ...overrides,
          },
        },
      },
      {
        clock,
        random: createSeededRandom(1),
        signal: new AbortController().signal,
        log: (level, _subsystem, text) => level !== "INF" && log.push(`${level} ${text}`),
      },
      connect,
    );
  const store = await time.finish(open());
  await time.advance(10);
  return { time, server, log, open, store };
}

test("a read that times out is critical, while a write or a bucket's creation only fails", async () => {
  const { time, server, store, log } = await setUp({ timeoutMs: 3000 });
  server.lockTable("channeldb_kv");
  const timeout = { code: "DEADLINE_EXCEEDED", message: "timeout: context deadline exceeded" };
  await assert.rejects(time.finish(write(store)), timeout);
  await assert.rejects(time.finish(store.update((tx) => tx.get(bucketKey))), timeout);
  assert.equal(await time.finish(read(store, Buffer.from("macaroondb"))), undefined);
  assert.deepEqual(log, []);
  await assert.rejects(time.finish(read(store)), timeout);
  assert.deepEqual(log, [`CRT Caught unhandled error: ${timeout.message}`]);
});

for (const [how, cause, prefix] of [
  ["stop", shutdownMessage, "unknown postgres error: "],
  ["kill", "unexpected EOF", ""],
] as const) {
  test(`a ${how} of Postgres during a read is critical, and releases the lock`, async () => {
    const { time, server, store, log } = await setUp();
    await time.finish(write(store, "kept"));
    server.lockTable("channeldb_kv");
    const reading = track(read(store));
    await time.advance(hourMs);
    await server[how]();
    await time.advance(10);
    assert.equal(reading.result, `${prefix}${cause}`);
    assert.deepEqual(log, [`CRT Caught unhandled error: ${cause}`]);
    await server.start();
    assert.equal(String(await time.finish(read(store))), "kept");
  });
}

test("while Postgres is down, transactions fail to begin, which is not critical", async () => {
  const { time, server, store, log } = await setUp();
  await server.stop();
  await time.advance(10);
  // Connections that were used in the last second are not checked first.
  await assert.rejects(time.finish(read(store)), {
    message: `unknown postgres error: ${shutdownMessage}`,
  });
  await time.advance(1000);
  await assert.rejects(time.finish(read(store)), /^DatabaseError: failed to connect.*refused$/);
  assert.deepEqual(log, []);
});

test("the timeout covers neither a paused server's BEGIN nor opening the database", async () => {
  const { time, server, store, open } = await setUp({ timeoutMs: 3000 });
  const unlock = server.lockTable("channeldb_kv");
  const opening = track(open());
  await time.advance(hourMs);
  server.pause();
  const reading = track(read(store));
  await unlock();
  await time.advance(hourMs);
  assert.deepEqual([opening.result, reading.result], ["pending", "pending"]);
  server.resume();
  await time.advance(100);
  assert.deepEqual([opening.result, reading.result], ["ok", "ok"]);
});

test("a blocked query that holds the only connection blocks other tables too", async () => {
  const { time, server, store } = await setUp({ maxConnections: 1 });
  const unlock = server.lockTable("channeldb_kv");
  const reads = [read(store), read(store, Buffer.from("macaroondb"))].map(track);
  await time.advance(hourMs);
  assert.deepEqual(reads, [{ result: "pending" }, { result: "pending" }]);
  await unlock();
  await time.advance(100);
  assert.deepEqual(reads, [{ result: "ok" }, { result: "ok" }]);
});

test("conflicting transactions are retried, so no increment is lost", async () => {
  const { time, store, open, log } = await setUp();
  const stores = [store, store, await time.finish(open())];
  const increment = (target: KeyValueStore) =>
    target.update(async (tx) => {
      tx.put(valueKey, Buffer.from(String(Number((await tx.get(valueKey)) ?? 0) + 1)));
    });
  await time.finish(Promise.all(stores.map(increment)));
  assert.deepEqual([String(await time.finish(read(store))), log], ["3", []]);
});

test("a view does not see what is committed after it began", async () => {
  const { time, store } = await setUp();
  const seen = store.view(async (view) => {
    await write(store);
    return [await view.get(valueKey), await view.scan(bucketKey, Buffer.of(255), { limit: 9 })];
  });
  assert.deepEqual(await time.finish(seen), [undefined, []]);
});

test("after a wipe, the tables are missing until a node opens the database", async () => {
  const { time, server, store, open } = await setUp();
  await time.finish(write(store));
  await server.kill();
  await server.wipe();
  await server.start();
  await time.advance(2000);
  await assert.rejects(time.finish(read(store)), /relation "channeldb_kv" does not exist/);
  assert.throws(() => server.lockTable("channeldb_kv"), /^FaultError: Postgres has no table/);
  await time.finish(open());
  assert.equal(await time.finish(read(store)), undefined);
});

for (const [maxConnections, expected] of [
  [20, ["ok"]],
  [19, ["pending", "ok"]],
  [8, ["pending", "pending", "ok"]],
] as const) {
  test(`before 0.22, native SQL with ${maxConnections} connections opens at start ${expected.length}`, async () => {
    const { time, open, log } = await setUp();
    for (const result of expected) {
      const opening = track(
        open({ maxConnections, usesNativeSql: true }, { release: getRelease("0.21") }),
      );
      await time.advance(hourMs);
      assert.equal(opening.result, result);
    }
    assert.equal(log.length, expected.length - 1);
    if (log[0] !== undefined) assert.match(log[0], /^WRN .*maxconnections=20 or more/);
  });
}

test("the migrations of native SQL need only a few connections", async () => {
  const { time, open, log } = await setUp();
  const opening = track(open({ maxConnections: 3, usesNativeSql: true }));
  await time.advance(hourMs);
  assert.deepEqual([opening.result, log], ["ok", []]);
});

test("native SQL refuses another network since 0.21, unless the migrations are skipped", async () => {
  const { time, open } = await setUp({ usesNativeSql: true });
  const network = "testnet";
  await assert.rejects(time.finish(open({}, { network })), {
    message:
      /^unable to open databases: database network mismatch: .* used with network 'regtest', .* for network 'testnet'\./,
  });
  await time.finish(open({ skipsMigrations: true }, { network }));
  await time.finish(open({}, { network, release: getRelease("0.20") }));
  await time.finish(open());
});

test("native SQL takes the data along, ignores channeldb's lock, and cannot be turned off", async () => {
  const { time, server, store, open } = await setUp();
  await time.finish(write(store, "older"));
  const db = { backend: "postgres", postgres: { usesNativeSql: true } } as LndConfig["db"];
  const native = selectPaymentsStore(await time.finish(open(db.postgres)), db);
  await assert.rejects(time.finish(open()), /tombstoned, please switch back to native SQL/);
  server.lockTable("channeldb_kv");
  assert.equal(String(await time.finish(read(native))), "older");
});
