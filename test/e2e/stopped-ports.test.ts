import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { startHeldLab } from "@leaderlab/check-held-nodes";
import { startCluster } from "@leaderlab/cluster-core";
import { startLnd } from "@leaderlab/cluster-core/standalone";
import { startEtcd } from "@leaderlab/etcd-server";
import { PortReservations, tryListen } from "@leaderlab/rpc/ports";
import { contentOf } from "../harness/await-file.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

/** Linux picks from about 7,000 ports, so this many requests miss an unreserved one in 1 run of 1,000. */
const requests = 50_000;

/** Asks the system for a free port again and again, and asserts that it never gets one of these. */
async function assertReserved(addresses: readonly unknown[]): Promise<void> {
  const ports = addresses.map((address) => Number(/(?:^|:)(\d+)(?:\/|$)/.exec(`${address}`)?.[1]));
  assert.ok(ports.length > 0 && ports.every((port) => port > 0), addresses.join());
  for (let request = 0; request < requests; request++) {
    const server = createServer().listen(0, "127.0.0.1");
    await once(server, "listening");
    const { port } = server.address() as AddressInfo;
    await once(server.close(), "close");
    assert.ok(!ports.includes(port), `port ${port} was given to another listener`);
    // The calls above never reach the event loop, which the servers under test share.
    if (request % 500 === 0) await setImmediate();
  }
}

test("a port that is reserved on all interfaces is kept from listeners on 127.0.0.1", async (t) => {
  const reservations = new PortReservations();
  t.after(() => reservations.release());
  await assertReserved([
    await reservations.reserve(undefined),
    await reservations.reserve("0.0.0.0"),
  ]);
});

test("a link that opens while its lab stops leaves no port open", async () => {
  const cluster = await startCluster({ nodes: 0, etcdMembers: 3 });
  const [{ endpoints }] = await Promise.all([cluster.openProgramLink("app"), cluster.stop()]);
  const codes = await Promise.all(
    endpoints.map((address) => tryListen(Number(address.split(":")[1]))),
  );
  assert.deepEqual(codes, [undefined, undefined, undefined]);
});

for (const etcdMembers of [1, 3]) {
  test(`a lab's stopped etcd (members: ${etcdMembers}) keeps its ports, and so do the links to it`, async () => {
    await using cluster = await startCluster({ nodes: 0, etcdMembers });
    const link = await cluster.openProgramLink("app");
    const addresses = [...cluster.etcdEndpoints, ...link.endpoints];
    await cluster.etcd.stop();
    await assertReserved(addresses);
    await cluster.etcd.start();
    assert.deepEqual([...cluster.etcdEndpoints, ...link.endpoints], addresses);
  });
}

test("a lab's stopped Postgres and its killed node keep their ports", async () => {
  await using cluster = await startCluster({ nodes: 1, db: "postgres" });
  const node = cluster.node("lnd-1");
  const { postgres, nodes } = cluster.snapshot();
  await node.kill();
  await cluster.process("postgres").stop();
  await assertReserved([postgres, nodes[0]?.rpcAddress, nodes[0]?.restAddress]);
  await cluster.process("postgres").start();
  await node.start();
  assert.equal(cluster.snapshot().nodes[0]?.rpcAddress, nodes[0]?.rpcAddress);
});

test("a killed member of startEtcd keeps its port", async () => {
  await using etcd = await startEtcd({ members: 3, clock: "virtual" });
  const member = etcd.member(2);
  const { endpoint } = member;
  await member.kill();
  await assertReserved([endpoint]);
  await member.start();
  assert.equal(member.endpoint, endpoint);
});

test("leaderlab etcd keeps its port while its control API has stopped it", async () => {
  using folder = temporaryFolder();
  const path = join(folder.path, "ready.json");
  const urls = ["listen", "advertise"].map((flag) => `--${flag}-client-urls=http://127.0.0.1:0`);
  await using _etcd = leaderlab(["etcd", "--control=0", `--ready-file=${path}`, ...urls]);
  const { control, endpoint } = JSON.parse(await contentOf(path));
  const run = async (action: string) => {
    await using command = leaderlab([action, "etcd", "--api", control]);
    assert.equal((await command.ended).code, 0, command.output);
  };
  await run("stop");
  await assertReserved([endpoint]);
  await run("start");
  assert.equal((await fetch(`${endpoint}/health`)).status, 200);
});

test("a killed node of startLnd keeps its ports", async () => {
  await using lnd = await startLnd();
  await lnd.kill();
  await assertReserved([lnd.rpcAddress, lnd.restUrl]);
  await lnd.restart();
  assert.equal(lnd.state, "SERVER_ACTIVE");
});

test("a held node keeps its ports while nothing listens", async () => {
  await using lab = await startHeldLab();
  const slot = await lab.hold("hanging");
  const { ports } = slot;
  await slot.moveTo("nothing-listening");
  await assertReserved([ports.rest, ports.rpc]);
  await slot.moveTo("hanging");
  assert.deepEqual(slot.ports, ports);
});

for (const etcdMembers of [1, 3]) {
  test(`a link that opens while etcd (members: ${etcdMembers}) is down refuses connections until it is back`, async () => {
    await using cluster = await startCluster({ nodes: 0, etcdMembers });
    await cluster.etcd.stop();
    const { endpoints } = await cluster.openProgramLink("app");
    const tryConnect = (address: string) =>
      new Promise((resolve) => {
        const socket = connect(Number(address.split(":")[1]), "127.0.0.1", () => {
          socket.destroy();
          resolve("accepted");
        });
        socket.on("error", ({ code }: NodeJS.ErrnoException) => resolve(code));
      });
    for (const address of endpoints) assert.equal(await tryConnect(address), "ECONNREFUSED");
    await cluster.etcd.start();
    for (const address of endpoints) assert.equal(await tryConnect(address), "accepted");
  });
}
