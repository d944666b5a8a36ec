import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { type IncomingMessage, type OutgoingHttpHeaders, request } from "node:http";
import { connect } from "node:http2";
import { createConnection } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { createSeededRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { toBytes } from "@leaderlab/election-core";
import { startCluster } from "../../cluster/cluster.ts";
import { SocketsEtcd } from "./sockets-etcd.ts";

const folder = mkdtempSync(join(tmpdir(), "leaderlab-etcd-"));
let etcd: SocketsEtcd;

before(async () => {
  etcd = await SocketsEtcd.start({
    clock: createRealClock(),
    random: createSeededRandom(1),
    folder,
    port: 0,
    onStop: () => {},
    onStart: async () => {},
    wrapCore: (core) => core,
  });
});
after(async () => {
  await etcd.close();
  rmSync(folder, { recursive: true });
});

/** The status of an HTTP request, as a page or a program sends it. */
async function statusOf(method: string, path: string, headers: OutgoingHttpHeaders) {
  const asked = request(`http://${etcd.endpoint.address}${path}`, { method, headers });
  asked.end(method === "POST" ? '{"key":"AA==","range_end":"AA=="}' : undefined);
  const [response]: IncomingMessage[] = await once(asked, "response");
  response?.resume();
  return response?.statusCode;
}

test("the lab's etcd refuses web pages of other sites, whatever they ask for", async () => {
  const upgrade = {
    connection: "upgrade",
    upgrade: "websocket",
    "sec-websocket-version": "13",
    "sec-websocket-key": "AAAAAAAAAAAAAAAAAAAAAA==",
  };
  for (const foreign of [{ origin: "http://example.com" }, { host: "example.com:2379" }]) {
    const text = { ...foreign, "content-type": "text/plain" };
    assert.equal(await statusOf("POST", "/v3/kv/deleterange", text), 403);
    assert.equal(await statusOf("OPTIONS", "/v3/kv/deleterange", foreign), 403);
    assert.equal(await statusOf("GET", "/metrics", foreign), 403);
    assert.equal(await statusOf("GET", "/v3/watch", { ...foreign, ...upgrade }), 403);
  }
});

test("the lab's etcd answers programs on this machine, by each of its names", async () => {
  for (const host of ["127.0.0.1:2379", "localhost:2379", "[::1]:2379"]) {
    assert.equal(await statusOf("POST", "/v3/kv/range", { host }), 200, host);
  }
});

test("gRPC's clients, which are not web pages, may call the lab's etcd by any name", async () => {
  const session = connect(`http://${etcd.endpoint.address}`);
  for (const authority of ["localhost", "etcd:2379", "#initially=[http://127.0.0.1:2379]"]) {
    const stream = session.request({
      ":method": "POST",
      ":authority": authority,
      ":path": "/etcdserverpb.Maintenance/Status",
      "content-type": "application/grpc",
    });
    stream.end(Buffer.alloc(5)).resume();
    const [trailers] = await once(stream, "trailers");
    assert.equal(trailers["grpc-status"], "0", authority);
  }
  session.close();
});

const timeout = 120_000;

/** Whether one of the lab's own addresses accepts a connection. */
async function accepts(address = ""): Promise<boolean> {
  const socket = createConnection(Number(address.split(":")[1]), "127.0.0.1");
  const isOpen = await once(socket, "connect").then(
    () => true,
    () => false,
  );
  socket.destroy();
  return isOpen;
}

test("etcd keeps its port and its faults over a restart, and loads a dump only once", {
  timeout,
}, async () => {
  await using cluster = await startCluster({ nodes: 0 });
  const { etcd } = cluster;
  const program = await cluster.openProgramLink("app");
  assert.deepEqual(cluster.snapshot().links, ["app:etcd"]);
  await cluster.link("app", "etcd").dropKeepAlives();
  const empty = etcd.store.dump();
  const refusal = { kind: "rpcError", method: "LeaseGrant", code: "INTERNAL" } as const;
  const fault = await cluster.fault(refusal);
  await assert.rejects(cluster.fault({ ...refusal, method: "Nothing" }), { name: "FaultError" });
  await assert.rejects(etcd.load("no dump"), { name: "FaultError" });
  await etcd.load(empty);
  const client = cluster.connectEtcd("app", { member: "etcd" });
  await assert.rejects(client.grant(600), { code: "INTERNAL" });
  await fault.undo();
  const { id } = await client.grant(600);
  client.close();
  await etcd.stop();
  await assert.rejects(cluster.fault(refusal), /etcd is stopped/);
  assert.equal(await accepts(program.endpoints[0]), false);
  await etcd.start();
  assert.equal(await accepts(program.endpoints[0]), true);
  assert.deepEqual(
    etcd.store.leases().map((lease) => lease.id),
    [id],
  );
  await program.close();
  assert.deepEqual([cluster.snapshot().links, await accepts(program.endpoints[0])], [[], false]);
});

test("members on sockets agree on a write, and a program's address of a member closes with it", {
  timeout,
}, async () => {
  await using cluster = await startCluster({ nodes: 0, etcdMembers: 3 });
  const { etcd } = cluster;
  const { endpoints } = await cluster.openProgramLink("app");
  const leader = etcd.members.find(({ name, leader }) => name === leader);
  const follower = etcd.members.find((member) => member !== leader);
  assert.ok(leader && follower);
  const client = cluster.connectEtcd("app", { member: leader.name });
  const request = { key: toBytes("k"), value: toBytes("v") };
  await client.txn({ compare: [], success: [{ kind: "put", request }], failure: [] });
  const fault = await cluster.fault({ kind: "rpcError", method: "LeaseGrant", code: "INTERNAL" });
  await assert.rejects(client.grant(600), { code: "INTERNAL" });
  await fault.undo();
  await client.grant(600);
  client.close();
  assert.deepEqual([etcd.store.list("k").length, etcd.store.leases().length], [1, 1]);
  assert.throws(() => etcd.store.put("k", "w"), /can only be changed by a client/);
  await assert.rejects(cluster.link("etcd-1", "etcd-4").reset(), /the members of etcd are/);
  const address = endpoints[etcd.members.indexOf(follower)];
  follower.pause();
  assert.equal(follower.isPaused, true);
  follower.resume();
  assert.equal(follower.isPaused, false);
  for (const end of ["kill", "stop"] as const) {
    await follower[end]();
    assert.deepEqual(
      [follower.isRunning, follower.leader, await accepts(address)],
      [false, null, false],
    );
    assert.equal(await accepts(endpoints[etcd.members.indexOf(leader)]), true);
    await follower.start();
    assert.deepEqual([follower.isRunning, await accepts(address)], [true, true]);
  }
  const stops = cluster.timeline.events.filter(({ kind }) => kind === "memberStopped");
  assert.equal(stops.length, 2);
});
