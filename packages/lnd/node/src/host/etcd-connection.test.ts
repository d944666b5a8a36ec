import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http2";
import type { AddressInfo } from "node:net";
import { type TestContext, test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { toBytes } from "@leaderlab/election-core";
import type { EtcdBackendConfig } from "../config/lnd-config.ts";
import { connectEtcd } from "./etcd-connection.ts";

const config = { user: "", disableTls: true } as EtcdBackendConfig;

/** Calls an etcd that never responds, and cancels the call after `waitMs`. */
async function callSilentEtcd(t: TestContext, waitMs: number, purpose?: "election") {
  const server = createServer().listen(0, "127.0.0.1");
  server.on("stream", (stream) => stream.on("error", () => {}));
  await once(server, "listening");
  const clock = createVirtualClock();
  const { port } = server.address() as AddressInfo;
  const client = connectEtcd(config, [`127.0.0.1:${port}`], clock, purpose);
  t.after(() => {
    client.close();
    server.close();
  });

  const caller = new AbortController();
  const error = client.get({ key: toBytes("k") }, caller.signal).catch((reason) => reason);
  await once(server, "stream");
  await clock.advance(waitMs);
  caller.abort(new Error("canceled by the caller"));
  return error;
}

test("a call of the database times out after 30 s", async (t) => {
  assert.equal((await callSilentEtcd(t, 29_999)).message, "canceled by the caller");
  assert.equal((await callSilentEtcd(t, 30_000)).code, "DEADLINE_EXCEEDED");
});

test("a call of the elector waits until its caller cancels it", async (t) => {
  assert.equal((await callSilentEtcd(t, 3_600_000, "election")).message, "canceled by the caller");
});
