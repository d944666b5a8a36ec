import assert from "node:assert/strict";
import dns from "node:dns";
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { test } from "node:test";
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
