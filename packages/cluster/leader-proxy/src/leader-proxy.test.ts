import assert from "node:assert/strict";
import dns from "node:dns";
import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import { type AddressInfo, connect, createServer, Server } from "node:net";
import { text } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { startLeaderProxy } from "./leader-proxy.ts";
import { startGate } from "./sockets/gate.ts";
import { requireAddress } from "./sockets/parse-address.ts";
import { FakeNode, fakeStateSource } from "./testing/fake-cluster.ts";
import { LeaderTracker } from "./tracker/leader-tracker.ts";

const listen = { host: "127.0.0.1", port: 0 };
const onFault = (error: unknown) => assert.fail(String(error));

test("a malformed backend address is rejected at startup", async () => {
  const clock = createVirtualClock();
  for (const addresses of [
    { grpcAddress: "no-port", restAddress: undefined },
    { grpcAddress: "127.0.0.1:0", restAddress: "no-port" },
  ]) {
    const backends = [{ name: "lnd-1", ...addresses }];
    await assert.rejects(startLeaderProxy({ backends, clock, rest: listen, onFault }), {
      name: "TypeError",
      message: '"no-port" is not a valid HOST:PORT address',
    });
  }
});

test("a backend whose host is not valid in a URL is reported as unreachable", async (t) => {
  t.mock.method(dns, "lookup", (_host: string, _options: unknown, done: (error: Error) => void) =>
    process.nextTick(done, new Error("no such host")),
  );
  const backends = [{ name: "lnd-1", grpcAddress: "1.2.3.4.5:10009", restAddress: undefined }];
  await using proxy = await startLeaderProxy({ backends, clock: createVirtualClock(), onFault });
  await new Promise<void>((resolve) => proxy.tracker.onObservation(resolve));
  assert.match(proxy.tracker.leadership.why, /lnd-1: unreachable/);
});

test("an onRoute callback that throws only closes that connection", async (t) => {
  const upstream = createServer((socket) => socket.on("error", () => {})).listen(listen);
  t.after(() => upstream.close());
  await once(upstream, "listening");
  const clock = createVirtualClock();
  const node = new FakeNode("lnd-1", clock);
  node.state = "SERVER_ACTIVE";
  const source = fakeStateSource([node]);
  const tracker = new LeaderTracker({ backends: [node.backend], source, clock });
  t.after(() => tracker.stop());
  tracker.start();
  await clock.runUntil(() => tracker.leader !== undefined, 1000);
  const faults: unknown[] = [];
  const gate = await startGate({
    name: "grpc",
    listen,
    tracker,
    clock,
    getAddress: () => `127.0.0.1:${(upstream.address() as AddressInfo).port}`,
    onRoute: () => assert.fail("bug in the callback"),
    onFault: (error) => faults.push(error),
  });
  t.after(() => gate.stop());
  const client = connect(requireAddress(gate.address)).on("error", () => {});
  await new Promise((resolve) => client.resume().once("close", resolve));
  assert.match(String(faults), /bug in the callback/);
  assert.equal(gate.connections, 0);
});

/**
 * Returns the options of a proxy with all three ports, and a function that counts the ports that it
 * has open. Its only backend never responds, so there is no leader.
 */
async function prepareProxy(t: TestContext) {
  const backend = createServer((socket) => socket.on("error", () => {}).resume()).listen(listen);
  t.after(() => backend.close());
  await once(backend, "listening");
  const backendPort = (backend.address() as AddressInfo).port;
  const address = `127.0.0.1:${backendPort}`;
  const backends = [{ name: "lnd-1", grpcAddress: address, restAddress: address }];
  const ports = { grpc: listen, rest: listen, admin: listen };
  const { mock } = t.mock.method(Server.prototype, "listen");
  const countOpenPorts = () => mock.calls.filter((call) => (call.this as Server).listening).length;
  const options = { backends, clock: createVirtualClock(), ...ports, onFault };
  return { options, backendPort, countOpenPorts };
}

async function httpGet(address: string | undefined, path: string) {
  const request = get({ ...requireAddress(address ?? ""), path, agent: false });
  const [response] = (await once(request, "response")) as [IncomingMessage];
  return { status: response.statusCode, body: await text(response) };
}

test("a proxy lists its gRPC and REST ports, and its metrics count each one's clients", async (t) => {
  await using proxy = await startLeaderProxy((await prepareProxy(t)).options);
  assert.deepEqual(
    proxy.gates.map(({ name, address }) => [name, address]),
    [
      ["grpc", proxy.grpcAddress],
      ["rest", proxy.restAddress],
    ],
  );
  assert.equal((await httpGet(proxy.restAddress, "/v1/state")).status, 503);
  const { body } = await httpGet(proxy.adminAddress, "/metrics");
  assert.deepEqual(body.match(/^.*refused_no_leader.*$/gm), [
    'leaderlab_proxy_connections_total{gate="grpc",outcome="refused_no_leader"} 0',
    'leaderlab_proxy_connections_total{gate="rest",outcome="refused_no_leader"} 1',
  ]);
});

test("a proxy that stops closes all its ports", async (t) => {
  const { options, countOpenPorts } = await prepareProxy(t);
  const proxy = await startLeaderProxy(options);
  const whileRunning = countOpenPorts();
  await proxy.stop();
  assert.deepEqual([whileRunning, countOpenPorts()], [3, 0]);
});

test("a proxy that finds one of its ports in use leaves none of the others open", async (t) => {
  const { options, backendPort, countOpenPorts } = await prepareProxy(t);
  for (const name of ["grpc", "rest", "admin"]) {
    const starting = startLeaderProxy({ ...options, [name]: { ...listen, port: backendPort } });
    await assert.rejects(starting, { code: "EADDRINUSE" });
    assert.equal(countOpenPorts(), 0, name);
  }
});
