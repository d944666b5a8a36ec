import assert from "node:assert/strict";
import { existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import * as etcd from "@leaderlab/proto/etcd";
import { createRpcClient } from "@leaderlab/rpc/client";
import type { TestProcess } from "../harness/child-process.ts";
import { freePort } from "../harness/free-port.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const timeout = 240_000;
const key = Buffer.from("key");

/** Starts our etcd on a free port, with its state in `folder`. */
async function start(folder: string, signal: AbortSignal, heapMegabytes?: number) {
  const address = `127.0.0.1:${await freePort()}`;
  const flags = [
    "etcd",
    `--data-dir=${join(folder, "data")}`,
    "--snapshot-on-exit",
    `--listen-client-urls=http://${address}`,
    `--advertise-client-urls=http://${address}`,
  ];
  const env = heapMegabytes && { NODE_OPTIONS: `--max-old-space-size=${heapMegabytes}` };
  return { address, process: leaderlab(flags, { cwd: folder, signal, ...(env && { env }) }) };
}

const fileOf = (folder: string) => join(folder, "data", "leaderlab-snapshot.db");

async function withClient<T>(
  { address, process }: { readonly address: string; readonly process: TestProcess },
  work: (client: ReturnType<typeof createRpcClient>) => Promise<T>,
): Promise<T> {
  await process.line(/ready to serve client requests/);
  const client = createRpcClient(address);
  try {
    return await work(client);
  } finally {
    client.close();
  }
}

const put =
  (value: string, lease = "0") =>
  (client: ReturnType<typeof createRpcClient>) =>
    client.unary(etcd.kv.methods.Put, { key, value: Buffer.from(value), lease });
const read = (client: ReturnType<typeof createRpcClient>) =>
  client.unary(etcd.kv.methods.Range, { key });

test("written data survives a graceful stop, and leases get their full TTL again", {
  timeout,
}, async ({ signal }) => {
  using folder = temporaryFolder();
  const first = await start(folder.path, signal);
  await using one = first.process;
  await withClient(first, async (client) => {
    await client.unary(etcd.lease.methods.LeaseGrant, { ID: "7", TTL: "1000" });
    await put("1", "7")(client);
  });
  assert.equal(existsSync(fileOf(folder.path)), false, "written at the end alone");
  assert.deepEqual(await one.kill("SIGTERM"), { code: null, signal: "SIGTERM" });
  assert.match(one.output, /the state is saved on a graceful stop/);
  assert.match(one.output, /"wrote the snapshot for the next run"/);
  assert.equal(statSync(fileOf(folder.path)).mode & 0o777, 0o600);

  const second = await start(folder.path, signal);
  await using _ = second.process;
  await withClient(second, async (client) => {
    const { header, kvs } = await read(client);
    assert.equal(header?.revision, "2");
    assert.deepEqual([String(kvs[0]?.value), kvs[0]?.lease], ["1", "7"]);
    const left = await client.unary(etcd.lease.methods.LeaseTimeToLive, { ID: "7", keys: true });
    assert.deepEqual([left.grantedTTL, left.keys.map(String)], ["1000", ["key"]]);
    assert.ok(Number(left.TTL) > 900 && Number(left.TTL) <= 1000);
  });
});

test("a killed server leaves the last good file", { timeout }, async ({ signal }) => {
  using folder = temporaryFolder();
  const first = await start(folder.path, signal);
  await withClient(first, put("kept"));
  await first.process.kill("SIGTERM");
  const second = await start(folder.path, signal);
  await withClient(second, put("lost"));
  const before = readFileSync(fileOf(folder.path));
  await second.process.kill("SIGKILL");
  assert.deepEqual(readFileSync(fileOf(folder.path)), before);
  const third = await start(folder.path, signal);
  await using _ = third.process;
  assert.equal(String((await withClient(third, read)).kvs[0]?.value), "kept");
});

test("a corrupt file fails startup with code 1, and is neither used nor overwritten", {
  timeout,
}, async ({ signal }) => {
  using folder = temporaryFolder();
  const first = await start(folder.path, signal);
  await withClient(first, put("1"));
  await first.process.kill("SIGTERM");
  const path = fileOf(folder.path);
  const damaged = readFileSync(path);
  damaged.writeUInt8(damaged.readUInt8(13_000) ^ 1, 13_000);
  writeFileSync(path, damaged);
  const { process } = await start(folder.path, signal);
  assert.deepEqual(await process.ended, { code: 1, signal: null });
  const said = /"error":"([^"]*) is damaged: ([^"]*)"/.exec(process.output);
  assert.equal(said?.[1], path);
  assert.match(said?.[2] ?? "", /put a good snapshot in its place, or move it away to start empty/);
  assert.deepEqual(readFileSync(path), damaged);
});

test("an unusable folder is rejected at startup, not at shutdown", {
  timeout,
}, async ({ signal }) => {
  using folder = temporaryFolder();
  writeFileSync(join(folder.path, "data"), "a file, no folder");
  const { process } = await start(folder.path, signal);
  assert.deepEqual(await process.ended, { code: 1, signal: null });
  assert.match(process.output, /no snapshot can be written into/);
});

test("a second server on the same folder waits, then starts with the first server's data", {
  timeout,
}, async ({ signal }) => {
  using folder = temporaryFolder();
  const first = await start(folder.path, signal);
  await using one = first.process;
  await withClient(first, put("1"));
  const stopped = await start(folder.path, signal);
  await stopped.process.line(/another etcd uses this data directory/);
  assert.deepEqual(await stopped.process.kill("SIGTERM"), { code: null, signal: "SIGTERM" });
  const second = await start(folder.path, signal);
  await using two = second.process;
  await two.line(/another etcd uses this data directory/);
  await withClient(first, put("2"));
  await one.kill("SIGTERM");
  assert.equal(String((await withClient(second, read)).kvs[0]?.value), "2");
});

test("a server whose heap is full rejects writes, serves other requests, and keeps its data", {
  timeout,
}, async ({ signal }) => {
  using folder = temporaryFolder();
  const first = await start(folder.path, signal, 96);
  await using one = first.process;
  const value = Buffer.alloc(1e6, "x");
  let puts = 0;
  const fill = async (client: ReturnType<typeof createRpcClient>) => {
    for (; puts < 200; puts++) {
      await client.unary(etcd.kv.methods.Put, { key: Buffer.from(`${puts}`), value });
    }
  };
  const message = "etcdserver: mvcc: database space exceeded";
  await assert.rejects(withClient(first, fill), { message });
  assert.ok(puts > 40 && puts < 70, `${puts} MB`);
  const everything = { key: "AA==", range_end: "AA==" };
  const response = await fetch(`http://${first.address}/v3/kv/range`, {
    method: "POST",
    body: JSON.stringify(everything),
  });
  const { kvs } = (await response.json()) as { readonly kvs: readonly unknown[] };
  assert.equal(kvs.length, puts);
  assert.deepEqual(await one.kill("SIGTERM"), { code: null, signal: "SIGTERM" });

  const small = await start(folder.path, signal, 64);
  assert.deepEqual(await small.process.ended, { code: 1, signal: null });
  assert.match(small.process.output, /start with NODE_OPTIONS=--max-old-space-size=\d+ or more/);
  const second = await start(folder.path, signal, 96);
  await using _ = second.process;
  const { count } = await withClient(second, (client) =>
    client.unary(etcd.kv.methods.Range, {
      key: Buffer.from([0]),
      range_end: Buffer.from([0]),
      count_only: true,
    }),
  );
  assert.equal(Number(count), puts);
});
