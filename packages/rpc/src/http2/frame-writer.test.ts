import assert from "node:assert/strict";
import { PassThrough } from "node:stream";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { FrameWriter } from "./frame-writer.ts";
import { flags, frameOf, frameTypes } from "./frames.ts";

/** What grpc-go sends to measure a connection. */
const measuring = Buffer.from([2, 4, 16, 16, 9, 14, 7, 7]);
const pong = (payload: Buffer) =>
  frameOf({ type: frameTypes.ping, flag: flags.ack, stream: 0 }, payload);

function openWriter() {
  const clock = createVirtualClock();
  const transport = new PassThrough();
  const writer = new FrameWriter(transport, clock, { onSend() {}, onWritten() {} });
  const stream = { id: 1, sendWindow: 100, send() {} };
  return { clock, transport, writer, stream };
}

test("the ACK of a BDP ping goes after the next reply, in the same write", () => {
  const { transport, writer, stream } = openWriter();
  writer.batch(() => writer.pong(measuring));
  assert.equal(transport.read(), null);
  writer.batch(() => writer.data(stream, Buffer.from("reply")));
  const reply = frameOf({ type: frameTypes.data, stream: 1 }, Buffer.from("reply"));
  assert.deepEqual(transport.read(), Buffer.concat([reply, pong(measuring)]));
});

test("the ACK of a BDP ping waits no longer than 50 ms for a reply", async () => {
  const { clock, transport, writer } = openWriter();
  writer.batch(() => writer.pong(measuring));
  await clock.advance(49);
  assert.equal(transport.read(), null);
  await clock.advance(1);
  assert.deepEqual(transport.read(), pong(measuring));
});

test("any other ping is answered without waiting for a reply", async () => {
  const { transport, writer } = openWriter();
  writer.batch(() => writer.pong(Buffer.alloc(8)));
  await new Promise((resolve) => transport.once("readable", resolve));
  assert.deepEqual(transport.read(), pong(Buffer.alloc(8)));
});
