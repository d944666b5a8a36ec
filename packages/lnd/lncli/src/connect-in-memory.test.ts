import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import * as lnd from "@leaderlab/proto/lnd";
import type { Call, Router } from "@leaderlab/rpc";
import { RpcError } from "@leaderlab/rpc/client";
import { connectInMemory, type NodeInMemory, type PortInMemory } from "./connect-in-memory.ts";
import type { ConnectionOptions } from "./core/connection.ts";
import { parseRpcServer } from "./core/rpc-server.ts";

const { GetState, SubscribeState } = lnd.state.methods;
const ca = Buffer.from("the node's certificate");
const ports: readonly PortInMemory[] = ["grpc", "rest", "closed", "silent", "garbage"];

/** A connection to a node that has only the State service; its ports are the indexes of `ports`. */
function connection(address: string, options: Partial<ConnectionOptions> = {}) {
  const clock = createVirtualClock();
  const calls: Call[] = [];
  const router: Partial<Router> = {
    endpoints: [{ method: GetState }, { method: SubscribeState }] as unknown as Router["endpoints"],
    answerUnary: (_endpoint, _request, call) => calls.push(call) && { state: "LOCKED" },
    async *answerServerStream() {
      yield* [{ state: "LOCKED" }, { state: "UNLOCKED" }];
    },
    refuseUnknown: (path) => new RpcError("UNIMPLEMENTED", path),
  };
  const node: NodeInMemory = {
    router: router as Router,
    name: "alice",
    isTrustedBy: (pem) => pem.equals(ca),
    portAt: (port) => ports[port] ?? "closed",
    during: (work) => clock.step().then(() => work),
  };
  const given = { server: parseRpcServer(address), tls: { ca }, metadata: {}, ...options };
  return { ...connectInMemory(given, node, clock), clock, calls };
}

test("a node in memory answers calls and streams, with their metadata, until the connection closes", async () => {
  const { unary, serverStream, close, calls, clock } = connection("any:0", {
    metadata: { macaroon: "01" },
  });
  assert.deepEqual(await unary(GetState, {}), { state: "LOCKED" });
  assert.deepEqual([calls[0]?.metadata("macaroon"), calls[0]?.metadata("other")], [["01"], []]);
  const states: string[] = [];
  for await (const { state } of serverStream(SubscribeState, {})) states.push(state);
  assert.deepEqual([states, clock.now()], [["LOCKED", "UNLOCKED"], 0]);
  await assert.rejects(unary(lnd.lightning.methods.GetInfo, {}), { code: "UNIMPLEMENTED" });
  assert.equal(calls[0]?.signal.aborted, false);
  close();
  assert.equal(calls[0]?.signal.aborted, true);
});

test("a connection in memory fails as grpc-go's does, at a silent port after 20 s", async () => {
  const cases: readonly (readonly [string, Partial<ConnectionOptions>, RegExp, number?])[] = [
    ["any:1", {}, /looked like an HTTP\/1\.1 header"$/],
    ["any:2", {}, /dial tcp 127\.0\.0\.1:2: connect: connection refused"$/],
    ["any:3", {}, /handshake failed: context deadline exceeded"$/, 20_000],
    ["any:4", {}, /first record does not look like a TLS handshake"$/],
    ["unix:/lnd", {}, /dial unix \/lnd: connect: connection refused"$/],
    ["any:99999", {}, /while dialing: address 99999: invalid port"$/],
    ["any:0", { tls: undefined }, /http2: frame too large"$/],
    ["any:0", { tls: {} }, /signed by unknown authority"$/],
    ["any:0", { tls: { ca: Buffer.from("other") } }, /authority certificate \\"alice\\"\)"$/],
  ];
  for (const [address, options, message, waitedMs = 0] of cases) {
    const { unary, clock } = connection(address, options);
    await assert.rejects(unary(GetState, {}), { code: "UNAVAILABLE", message });
    assert.equal(clock.now(), waitedMs);
  }
});
