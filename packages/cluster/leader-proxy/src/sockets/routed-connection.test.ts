import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { Duplex } from "node:stream";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { createGateCounters } from "./proxy-counters.ts";
import { refusalReply } from "./refusal.ts";
import { defaultGateTimings, RoutedConnection } from "./routed-connection.ts";

/** A client's socket without a kernel: the test decides when written data is accepted. */
class SlowClient extends Duplex {
  /** The number of accepted bytes. */
  taken = 0;
  #takeOffered: (() => void) | undefined;

  setNoDelay(): void {}
  setKeepAlive(): void {}
  resetAndDestroy(): void {
    this.destroy();
  }
  override _read(): void {}
  override _write(bytes: Buffer, _encoding: string, done: () => void): void {
    this.#takeOffered = () => {
      this.#takeOffered = undefined;
      this.taken += bytes.length;
      done();
    };
    this.emit("offered");
  }
  /** Accepts the oldest pending write. */
  async takeOne(): Promise<void> {
    if (this.#takeOffered === undefined) await once(this, "offered");
    this.#takeOffered?.();
  }
}

test("a client that reads slowly slows the leader down: only a few chunks wait in the proxy, however much is sent", async (t) => {
  const total = 8 * 1024 * 1024;
  const flood = createServer((socket) => {
    socket.on("error", () => {});
    socket.end(Buffer.alloc(total));
  }).listen(0, "127.0.0.1");
  t.after(() => flood.close());
  await once(flood, "listening");
  const client = new SlowClient();
  const counters = createGateCounters();
  const connection = new RoutedConnection({
    client: client as unknown as Socket,
    clock: createVirtualClock(),
    counters,
    timings: defaultGateTimings,
    onClose: () => {},
  });
  t.after(() => connection.reset());
  const { port } = flood.address() as AddressInfo;
  assert.ok(await connection.dial({ host: "127.0.0.1", port }));
  connection.startForwarding();
  let most = 0;
  while (client.taken < total) {
    // Turns in which the leader's bytes could arrive, if the proxy read them.
    for (let turn = 0; turn < 4; turn++) await new Promise(setImmediate);
    most = Math.max(most, counters.bytesToClients - client.taken);
    await client.takeOne();
  }
  assert.equal(counters.bytesToClients, total);
  assert.ok(most <= 4 * 64 * 1024, `${most} bytes waited in the proxy`);
});

test("a refused client that keeps sending gets one whole reply", async () => {
  const client = new SlowClient();
  const connection = new RoutedConnection({
    client: client as unknown as Socket,
    clock: createVirtualClock(),
    counters: createGateCounters(),
    timings: defaultGateTimings,
    onClose: () => {},
  });
  connection.refuse("noLeader");
  for (const chunk of ["PO", "ST /v1/invoices HTTP/1.1\r\n\r\n", "a body"]) {
    client.push(chunk);
    await new Promise(setImmediate);
  }
  assert.equal(client.destroyed, false);
  await client.takeOne();
  assert.equal(client.taken, refusalReply(Buffer.from("POST"), "noLeader").length);
  assert.equal(client.writableLength, 0);
});
