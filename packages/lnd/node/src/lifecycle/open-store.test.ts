import assert from "node:assert/strict";
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { parseLndConfig } from "../config/config.ts";
import { createFakeEnvironment } from "../config/fake-environment.ts";
import { viewBuckets } from "../db/buckets.ts";
import { openLocalStore } from "../db/open-local-store.ts";
import { openStore } from "./open-store.ts";

type OpenLocalStore = typeof openLocalStore;

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "leaderlab-open-store-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

function open(...flags: readonly string[]) {
  return openWith(openLocalStore, new AbortController().signal, flags);
}

function openWith(
  openLocalStore: OpenLocalStore,
  signal: AbortSignal,
  flags: readonly string[] = [],
) {
  const argv = [`--lnddir=${folder}`, "--bitcoin.regtest", "--db.backend=bolt", ...flags];
  const outcome = parseLndConfig(argv, createFakeEnvironment());
  assert.ok(outcome.outcome === "config");
  const connectEtcd = () => assert.fail("no etcd is needed");
  const [clock, random] = [createVirtualClock(), createSeededRandom(1)];
  return openStore(
    outcome.config,
    { clock, random, machine: { connectEtcd, openLocalStore } },
    signal,
  );
}

const lndSays =
  "unable to open databases: unable to obtain database backends: error opening bolt DB: ";

test("a second node on one folder ends after --db.bolt.dbtimeout, as lnd does", async () => {
  const store = await open();
  const second = open("--db.bolt.dbtimeout=1ms");
  await assert.rejects(second, { name: "DatabaseError", message: `${lndSays}timeout` });
  await store.close();
  await (await open("--db.bolt.dbtimeout=1ms")).close();
});

test("a node whose wallet.db is damaged names the file and the offset", async () => {
  await (await open()).close();
  const path = join(folder, "data/chain/bitcoin/regtest/wallet.db");
  truncateSync(path, 10);
  await assert.rejects(open(), ({ message }: Error) =>
    message.startsWith(`${lndSays}${path} is damaged at byte 0: `),
  );
  writeFileSync(path, "");
  await assert.rejects(open(), /is damaged at byte 0: /);
});

test("a new database gets lnd's schema version", async () => {
  const store = await open();
  const version = await viewBuckets(store, (view) => view.get(["channeldb", "metadata"], "dbp"));
  await store.close();
  assert.equal(version?.readUInt32BE(), 35);
});

test("a stop while the database opens is no database error", async () => {
  const stop = new AbortController();
  const openAndStop: OpenLocalStore = async (...args) => {
    const store = await openLocalStore(...args);
    await store.close();
    stop.abort(new Error("context canceled"));
    return store;
  };
  await assert.rejects(openWith(openAndStop, stop.signal), {
    name: "Error",
    message: "context canceled",
  });
});
