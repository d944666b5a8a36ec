import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:net";
import type { Duplex } from "node:stream";
import { type TestContext, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { etcd } from "@leaderlab/proto";
import { framed, openHttp2 } from "../harness/raw-grpc.ts";
import { callHeaders, frame, frameTypes, preface } from "./frames.ts";
import { maxKeptBytes, type ServedEtcd, serveEtcd } from "./serve-etcd.ts";

/** The number of bytes to send, unless the server stops reading or closes the connection. */
const floodBytes = 128 * 1024 * 1024;
/** A server that reads nothing for this long is applying backpressure. */
const patienceMs = 3000;
const clock = createRealClock();

const { headers, reset, settings, ping, continuation } = frameTypes;
const endHeaders = 4;
const none = Buffer.alloc(0);
const http2 = Buffer.concat([preface, frame(settings, 0, 0, none)]);
/** A stream of bytes that ignores the protocol's rules, including flow control. */
interface Flood {
  /** The bytes to send before the flood. */
  readonly start: Buffer;
  /** Returns the chunk to send at this index. */
  piece(index: number): Buffer;
}

const repeated = (start: Buffer, bytes: Buffer): Flood => ({ start, piece: () => bytes });
/** Repeats the bytes to form one large chunk. */
const many = (bytes: Buffer) => Buffer.concat(Array.from({ length: 200 }, () => bytes));
const { Watch } = etcd.watch.methods;
const { LeaseKeepAlive } = etcd.lease.methods;
const refusedWatcher = { key: Buffer.from("k"), start_revision: "-1" };

const floods: Readonly<Record<string, Flood>> = {
  "calls that are cancelled at once": {
    start: http2,
    piece: (index) => {
      const call = (place: number) => {
        const stream = 1 + 2 * (index * 200 + place);
        const opening = frame(headers, endHeaders, stream, callHeaders("/etcdserverpb.KV/Range"));
        return Buffer.concat([opening, frame(reset, 0, stream, Buffer.from([0, 0, 0, 8]))]);
      };
      return Buffer.concat(Array.from({ length: 200 }, (_, place) => call(place)));
    },
  },
  "headers without an end": repeated(
    Buffer.concat([http2, frame(headers, 0, 1, callHeaders("/etcdserverpb.KV/Range"))]),
    frame(continuation, 0, 1, Buffer.alloc(16_000, 0x20)),
  ),
  "pings whose answers are not read": repeated(http2, many(frame(ping, 0, 0, Buffer.alloc(8)))),
  "settings whose answers are not read": repeated(http2, many(frame(settings, 0, 0, none))),
  "a header line of HTTP/1.1 that never ends": repeated(
    Buffer.from("GET /health HTTP/1.1\r\nX: "),
    Buffer.alloc(16_000, 0x61),
  ),
  "a body for a path that is not served": repeated(
    Buffer.from("POST /nothing HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n"),
    Buffer.concat([Buffer.from("3e80\r\n"), Buffer.alloc(16_000), Buffer.from("\r\n")]),
  ),
};

/** Floods from a client that follows HTTP/2 but never reads responses. */
const calls: Readonly<Record<string, { readonly path: string; readonly body: Flood }>> = {
  "a message that never ends": {
    path: etcd.kv.methods.Put.path,
    body: repeated(Buffer.from([0, 0xff, 0xff, 0xff, 0xff]), Buffer.alloc(16_000)),
  },
  "requests on a watch stream whose answers are not read": {
    path: Watch.path,
    // Each request is rejected with a response, so the server has no watchers to retain.
    body: repeated(none, many(framed(Watch.encodeRequest({ create_request: refusedWatcher })))),
  },
  "keep-alives whose answers are not read": {
    path: LeaseKeepAlive.path,
    body: repeated(none, many(framed(LeaseKeepAlive.encodeRequest({ ID: "7" })))),
  },
};

for (const [name, flood] of Object.entries(floods)) {
  test(`${name} do not exhaust the server's memory`, { timeout: 240_000 }, async (t) => {
    await using server = await serveEtcd();
    const [host = "", port] = server.address.split(":");
    const socket = connect(Number(port), host);
    socket.on("error", () => {});
    socket.pause();
    await endure(t, server, () => pour(socket, flood));
    socket.destroy();
  });
}

for (const [name, { path, body }] of Object.entries(calls)) {
  test(`${name} do not exhaust the server's memory`, { timeout: 240_000 }, async (t) => {
    await using server = await serveEtcd();
    const session = openHttp2(`http://${server.address}`);
    const stream = session.request({
      ":method": "POST",
      ":path": path,
      "content-type": "application/grpc",
      te: "trailers",
    });
    stream.on("error", () => {});
    stream.pause();
    await endure(t, server, () => pour(stream, body));
    session.destroy();
  });
}

/** Checks that the server buffers little of a flood and keeps serving other clients. */
async function endure(
  t: TestContext,
  server: ServedEtcd,
  flood: () => Promise<number>,
): Promise<void> {
  const before = await server.bytesInUse();
  const sent = await flood();
  const kept = (await server.bytesInUse()) - before;
  await server.requireService();
  t.diagnostic(`${Math.round(sent / 1024)} KiB were taken, ${Math.round(kept / 1024)} KiB kept`);
  assert.ok(kept < maxKeptBytes, `${kept} bytes of ${sent} are kept`);
  assert.deepEqual(server.faults, []);
}

/** Sends a flood until it ends or the server stops reading. Returns the number of bytes sent. */
async function pour(to: Duplex, { start, piece }: Flood): Promise<number> {
  if (start.length > 0) to.write(start);
  let sent = 0;
  for (let index = 0; sent < floodBytes && to.writable; index++) {
    const bytes = piece(index);
    sent += bytes.length;
    if (to.write(bytes)) continue;
    const patience = new AbortController();
    const { signal } = patience;
    const drained = Promise.race([once(to, "drain", { signal }), once(to, "close", { signal })]);
    const waited = clock.sleep(patienceMs, signal).then(() => false);
    const isTaken = await Promise.race([drained.then(() => true), waited]).catch(() => false);
    patience.abort();
    await Promise.allSettled([drained, waited]);
    if (!isTaken) break;
  }
  return sent;
}
