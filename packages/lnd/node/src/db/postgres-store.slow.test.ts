import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { after, before, type TestContext, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { LndError } from "../errors/index.ts";
import { openPostgres } from "../testing/open-postgres.ts";
import { startTestPostgres, type TestPostgres } from "../testing/test-postgres.ts";
import { DatabaseError, type KeyValueStore } from "./key-value-store.ts";

let postgres: TestPostgres;
const stores: KeyValueStore[] = [];

before(async () => {
  postgres = await startTestPostgres();
});
after(async () => {
  await Promise.all(stores.map((store) => store.close()));
  await postgres[Symbol.asyncDispose]();
});

async function open(
  dsn = postgres.dsn,
  signal = new AbortController().signal,
): Promise<KeyValueStore> {
  const store = await openPostgres(dsn, { clock: createRealClock(), signal });
  stores.push(store);
  return store;
}

/** Returns a unique key, so that a persistent Postgres can be reused across runs. */
const newKey = () => Buffer.concat([Buffer.from("walletdb"), randomBytes(16), Buffer.from([0])]);
const read = (store: KeyValueStore, key: Buffer) => store.update((tx) => tx.get(key));

test("another store reads exactly what one has committed", async () => {
  const [one, other] = [await open(), await open()];
  const [key, gone] = [newKey(), newKey()];
  const value = Buffer.from(Array.from({ length: 256 }, (_value, byte) => byte));
  await one.update(async (tx) => {
    tx.put(key, value);
    tx.put(gone, Buffer.alloc(0));
  });
  assert.deepEqual(await read(other, key), value);
  assert.deepEqual(await read(other, gone), Buffer.alloc(0));
  await other.update(async (tx) => tx.delete(gone));
  assert.equal(await read(one, gone), undefined);
});

test("a transaction sees its own writes, and none of them stays when its work fails", async () => {
  const store = await open();
  const key = newKey();
  const failure = new Error("the work failed");
  await assert.rejects(
    store.update(async (tx) => {
      tx.put(key, Buffer.from("1"));
      assert.deepEqual(await tx.get(key), Buffer.from("1"));
      throw failure;
    }),
    failure,
  );
  assert.equal(await read(store, key), undefined);
});

test("an error of the work itself reaches the caller unchanged", async () => {
  const store = await open();
  const refusal = new LndError("duplicateInvoice");
  const refused = store.update(async () => {
    throw refusal;
  });
  await assert.rejects(refused, (error) => error === refusal);
});

test("a view scans a range of keys in the order of their bytes, from either end", async () => {
  const store = await open();
  const prefix = newKey();
  const at = (byte: number) => Buffer.concat([prefix, Buffer.from([byte])]);
  await store.update(async (tx) => {
    for (const byte of [0x80, 0x01, 0xff, 0x7f]) tx.put(at(byte), Buffer.from([byte]));
  });
  const scan = (limit: number, isReversed: boolean) =>
    store.view(async (view) => {
      const found = await view.scan(at(0x01), at(0xff), { limit, isReversed });
      return found.map(({ value }) => value[0]);
    });
  assert.deepEqual(await scan(10, false), [0x01, 0x7f, 0x80]);
  assert.deepEqual(await scan(2, true), [0x80, 0x7f]);
});

test("two stores that increase the same counter lose no increment", async () => {
  const both = [await open(), await open()];
  const key = newKey();
  const rounds = 10;
  const count = (store: KeyValueStore) =>
    store.update(async (tx) => {
      const before = Number((await tx.get(key)) ?? 0);
      tx.put(key, Buffer.from(String(before + 1)));
    });
  for (let round = 0; round < rounds; round++) await Promise.all(both.map(count));
  assert.equal(String(await read(both[0] ?? assert.fail(), key)), String(2 * rounds));
});

test("a closed store reports that in Go's words", async () => {
  const store = await open();
  await store.close();
  await assert.rejects(read(store, newKey()), new DatabaseError("sql: database is closed"));
});

test("an unreachable Postgres is reported in the driver's words", async () => {
  await assert.rejects(
    open("postgres://bob:secret@127.0.0.1:1/lnd?sslmode=disable"),
    new DatabaseError(
      "unable to open databases: unable to obtain database backends: error opening postgres graph DB: " +
        "failed to connect to `user=bob database=lnd`: 127.0.0.1:1 (127.0.0.1): dial error: " +
        "dial tcp 127.0.0.1:1: connect: connection refused",
    ),
  );
});

/** Starts a proxy for Postgres that calls `onInsert` instead of forwarding the first INSERT. */
async function startProxy(t: TestContext, onInsert: (client: Socket) => void): Promise<string> {
  const url = new URL(postgres.dsn);
  const [host, port] = [url.hostname, Number(url.port || 5432)];
  let isArmed = true;
  const server = createServer((client) => {
    const upstream = connect(port, host);
    for (const socket of [client, upstream]) socket.on("error", () => {});
    client.on("close", () => upstream.destroy());
    upstream.pipe(client);
    client.on("data", (bytes) => {
      if (!isArmed || !bytes.includes("INSERT INTO")) return void upstream.write(bytes);
      isArmed = false;
      onInsert(client);
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => void server.close());
  url.host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  return String(url);
}

for (const how of ["end", "resetAndDestroy"] as const) {
  test(`a connection lost in a transaction (${how}) fails only that transaction`, async (t) => {
    const store = await open(await startProxy(t, (client) => client[how]()));
    const key = newKey();
    const write = (text: string) => store.update(async (tx) => tx.put(key, Buffer.from(text)));
    await assert.rejects(write("lost"), { name: "DatabaseError" });
    assert.equal(await read(store, key), undefined);
    await write("kept");
    assert.equal(String(await read(store, key)), "kept");
  });
}

test("a shutdown cancels a transaction that Postgres does not answer", async (t) => {
  const shutdown = new AbortController();
  const dsn = await startProxy(t, () => shutdown.abort(new Error("context canceled")));
  const store = await open(dsn, shutdown.signal);
  await assert.rejects(
    store.update(async (tx) => tx.put(newKey(), Buffer.alloc(1))),
    { name: "DatabaseError", message: "context canceled" },
  );
  await store.close();
});
